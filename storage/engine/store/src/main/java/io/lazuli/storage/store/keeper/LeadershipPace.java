package io.lazuli.storage.store.keeper;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Lets one leadership at a time move away from this node, and only if they have been uneven for a while. */
final class LeadershipPace {

    private static final long UNEVEN_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final long MOVE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    private Optional<Long> unevenSinceNanos = Optional.empty();
    private long lastMoveNanos;

    /** The first move, too, waits as if there had been one now. */
    LeadershipPace(long nowNanos) {
        lastMoveNanos = nowNanos;
    }

    /** @param uneven whether some other node should have a leadership of this one */
    boolean isDue(boolean uneven, long nowNanos) {
        if (!uneven) {
            reset();
            return false;
        }
        if (unevenSinceNanos.isEmpty()) {
            unevenSinceNanos = Optional.of(nowNanos);
        }
        return nowNanos - unevenSinceNanos.get() >= UNEVEN_NANOS && nowNanos - lastMoveNanos >= MOVE_INTERVAL_NANOS;
    }

    void moved(long nowNanos) {
        lastMoveNanos = nowNanos;
    }

    void reset() {
        unevenSinceNanos = Optional.empty();
    }
}
