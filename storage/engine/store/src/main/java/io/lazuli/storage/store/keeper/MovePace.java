package io.lazuli.storage.store.keeper;

import io.lazuli.storage.store.keeper.CloudPlan.NewReplica;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Lets one replica move at a time in the whole cloud, with a pause after each. For the leader of group 0, which hears
 * of the other groups late:
 *
 * <pre>
 * restless --complete for the pause, a move is due--> ordered --begun, or not begun in time--> restless
 * </pre>
 */
final class MovePace {

    /** Longer than it takes until all have told of their groups. */
    static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long BEGIN_NANOS = TimeUnit.SECONDS.toNanos(10);

    private Optional<Long> completeSinceNanos = Optional.empty();
    private Optional<NewReplica> ordered = Optional.empty();
    private long orderedAtNanos;

    /**
     * @param complete whether every group has all its replicas and none too many
     * @param next the replica that should be added next
     * @return the one that is to be added now
     */
    Optional<NewReplica> order(boolean complete, Optional<NewReplica> next, long nowNanos) {
        boolean tooLate = ordered.isPresent() && nowNanos - orderedAtNanos >= BEGIN_NANOS;
        if (!complete || tooLate) {
            reset();
            return Optional.empty();
        }
        if (completeSinceNanos.isEmpty()) {
            completeSinceNanos = Optional.of(nowNanos);
        }
        if (ordered.isEmpty() && next.isPresent() && nowNanos - completeSinceNanos.get() >= PAUSE_NANOS) {
            ordered = next;
            orderedAtNanos = nowNanos;
        }
        return ordered;
    }

    void reset() {
        completeSinceNanos = Optional.empty();
        ordered = Optional.empty();
    }
}
