package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.proto.Ancestor;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.rows.Ancestry;
import io.lazuli.storage.workflow.rows.Phase;
import io.lazuli.storage.workflow.rows.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which workflows are listed or purged.
 *
 * @param phases not empty
 * @param fromMillis the first time that counts; that of the creation unless the method says otherwise
 * @param toMillis the last one
 * @param idPrefix empty for all. With one, a list is in the order of the ids
 * @param name in any letter case; empty for all
 * @param tags a workflow must have all of them
 * @param parent only its children
 */
public record Selection(Set<Phase> phases, long fromMillis, long toMillis, String idPrefix, String name, Map<String, String> tags,
        Optional<Ancestor> parent) {

    /** Later than any time of the protocol. */
    public static final long END_OF_TIME = Long.MAX_VALUE - 1;
    public static final Selection ALL = new Selection(Set.of(Phase.values()), 0, END_OF_TIME, "");

    public Selection(Set<Phase> phases, long fromMillis, long toMillis, String idPrefix) {
        this(phases, fromMillis, toMillis, idPrefix, "", Map.of(), Optional.empty());
    }

    /** Of all its rounds. For a workflow from before format level 21 the time shortens the scan of a hub without an index. */
    public static Selection childrenOf(Head parent) {
        return new Selection(ALL.phases, parent.getFirstExecution() == 0 ? parent.getCreatedMillis() : 0, END_OF_TIME, "", "",
                Map.of(), Optional.of(Ancestry.of(parent)));
    }

    Selection onlyFinished() {
        return new Selection(phases.stream().filter(Phase::isFinished).collect(Collectors.toSet()), fromMillis, toMillis,
                idPrefix, name, tags, parent);
    }

    boolean covers(Head head) {
        return phases.contains(Phase.of(head)) && head.getCreatedMillis() >= fromMillis && head.getCreatedMillis() <= toMillis
                && head.getId().startsWith(idPrefix) && (name.isEmpty() || name.equalsIgnoreCase(head.getName()))
                && head.getTagsMap().entrySet().containsAll(tags.entrySet())
                && parent.map(ancestor -> Ancestry.isChildOf(ancestor, head)).orElse(true);
    }

    /** Each workflow that it covers has all of these. */
    List<Term> terms() {
        List<Term> terms = new ArrayList<>();
        if (!name.isEmpty()) {
            terms.add(Term.ofName(name));
        }
        tags.forEach((key, value) -> terms.add(Term.ofTag(key, value)));
        parent.ifPresent(ancestor -> terms.add(Term.ofParent(ancestor.getId())));
        return terms;
    }
}
