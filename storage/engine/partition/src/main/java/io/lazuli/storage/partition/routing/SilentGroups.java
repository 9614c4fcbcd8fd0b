package io.lazuli.storage.partition.routing;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Keeps requests to groups that do not answer from taking all places of a front end. A group is silent when many requests have
 * waited for {@value #SILENCE_MILLIS} ms without any answer. Once {@value #MAX_WAITING} wait for silent groups, further ones to
 * these are to be refused at once. A group that answers, however slowly, has no such limit here. Pure; thread-safe.
 */
final class SilentGroups {

    /** Reads and changes are counted apart. Together they leave a quarter of a front end's places to the other groups. */
    static final int MAX_WAITING = 768;
    static final long SILENCE_MILLIS = 1_000;
    /** With fewer that wait, silence means nothing. Each silent group may take so many, also beyond the shared limit. */
    private static final int MANY = MAX_WAITING / 8;

    private static final class Group {
        private int waiting;
        private long silentSinceNanos;

        private boolean isSilent(long nowNanos) {
            return waiting >= MANY && nowNanos - silentSinceNanos >= TimeUnit.MILLISECONDS.toNanos(SILENCE_MILLIS);
        }
    }

    private final Map<Integer, Group> groups = new HashMap<>();

    /** Whether one more request may wait for the group; if so, it must {@linkplain #ended end}. */
    synchronized boolean begins(int group, long nowNanos) {
        Group asked = groups.computeIfAbsent(group, number -> new Group());
        if (asked.waiting < MANY) {
            asked.silentSinceNanos = nowNanos;
        }
        if (asked.isSilent(nowNanos)
                && groups.values().stream().mapToInt(one -> one.isSilent(nowNanos) ? one.waiting : 0).sum() >= MAX_WAITING) {
            return false;
        }
        asked.waiting++;
        return true;
    }

    /** @param answered whether the group has said anything */
    synchronized void ended(int group, boolean answered, long nowNanos) {
        Group asked = groups.get(group);
        asked.waiting--;
        if (answered) {
            asked.silentSinceNanos = nowNanos;
        }
    }
}
