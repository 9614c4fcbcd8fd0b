package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.Set;

/**
 * Which workflows are listed or purged.
 *
 * @param phases not empty
 * @param fromMillis the first time that counts; that of the creation unless the method says otherwise
 * @param toMillis the last one
 * @param idPrefix empty for all. With one, a list is in the order of the ids
 */
public record Selection(Set<Phase> phases, long fromMillis, long toMillis, String idPrefix) {

    /** Later than any time of the protocol. */
    public static final long END_OF_TIME = Long.MAX_VALUE - 1;
    public static final Selection ALL = new Selection(Set.of(Phase.values()), 0, END_OF_TIME, "");

    boolean covers(Head head) {
        return phases.contains(Phase.of(head)) && head.getCreatedMillis() >= fromMillis && head.getCreatedMillis() <= toMillis
                && head.getId().startsWith(idPrefix);
    }
}
