package io.lazuli.storage.partition.routing;

import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.routing.PlacementStability.Status;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Decides when one request to a partition is sent again. Pure and not thread-safe; its owner does the sending.
 *
 * <pre>
 * sent --no answer: at once after each change of the placement, and while it is unsettled after a silence--> sent
 *   |--refused for a reason that passes: after a pause-------------------------------------------------> sent
 *   +--any other answer--> over
 * </pre>
 *
 * <p>Pauses double from {@value #MIN_PAUSE_MILLIS} to {@value #MAX_PAUSE_MILLIS} ms, silences from
 * {@value #MIN_SILENCE_MILLIS} ms on; both begin anew when the placement changes. Each copy takes memory of a receiver that may
 * only be slow: silence is broken {@value #MAX_COPIES} times, until the placement changes again. All is bounded by
 * {@value #MAX_SENDS}, and by the request's timeout, which its owner watches.
 */
final class ResendPolicy {

    static final long MIN_PAUSE_MILLIS = 50;
    static final long MAX_PAUSE_MILLIS = 400;
    static final long MIN_SILENCE_MILLIS = 400;
    static final int MAX_COPIES = 3;
    static final int MAX_SENDS = 64;
    /** An overloaded partition is asked for so long whether a former copy was done. */
    static final long MAX_OVERLOAD_MILLIS = 1_000;
    private static final Backoff PAUSES = Backoff.exponential(MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);

    private final boolean repeatable;
    private final boolean waits;
    private final boolean changes;
    private int sends;
    private int sendsHere;
    private int copiesHere;
    private long sentAtNanos;
    private long changesSeen;
    private boolean maybeDone;
    private boolean timedOut;
    private OptionalLong overloadedAtNanos = OptionalLong.empty();

    /**
     * @param repeatable whether it may be sent again though it may have been done
     * @param waits whether silence is no sign that something is wrong
     * @param changes whether it matters that it may have been done
     */
    ResendPolicy(boolean repeatable, boolean waits, boolean changes) {
        this.repeatable = repeatable;
        this.waits = waits;
        this.changes = changes;
    }

    void sent(Status placement, long nowNanos) {
        if (placement.changes() != changesSeen) {
            sendsHere = 0;
            copiesHere = 0;
        }
        sendsHere++;
        sends++;
        sentAtNanos = nowNanos;
        changesSeen = placement.changes();
    }

    /** It was sent again because it was overdue. */
    void sentAgain(Status placement, long nowNanos) {
        maybeDone = changes;
        copiesHere++;
        sent(placement, nowNanos);
    }

    /** Whether to send it again now, though no answer has come. */
    boolean isOverdue(Status placement, long nowNanos) {
        if (!repeatable || sends >= MAX_SENDS) {
            return false;
        }
        boolean silent = nowNanos - sentAtNanos >= TimeUnit.MILLISECONDS.toNanos(MIN_SILENCE_MILLIS << copiesHere);
        return placement.changes() != changesSeen || placement.unsettled() && !waits && copiesHere < MAX_COPIES && silent;
    }

    /** Whether to send it again after a pause, because it was refused. */
    boolean refused(StorageErrorCode error, boolean askAgain, long nowNanos) {
        if (error == StorageErrorCode.OPERATION_TIMED_OUT) {
            maybeDone = changes;
            timedOut = changes;
            return askAgain && repeatable && sends < MAX_SENDS;
        }
        if (error != StorageErrorCode.SERVER_BUSY || sends >= MAX_SENDS) {
            return false;
        }
        return askAgain || maybeDone && isOverloadedOnlyNow(nowNanos);
    }

    private boolean isOverloadedOnlyNow(long nowNanos) {
        if (overloadedAtNanos.isEmpty()) {
            overloadedAtNanos = OptionalLong.of(nowNanos);
        }
        return nowNanos - overloadedAtNanos.getAsLong() < TimeUnit.MILLISECONDS.toNanos(MAX_OVERLOAD_MILLIS);
    }

    /**
     * Whether a former copy may have been done although the last answer is ServerBusy, which is true of the last copy only.
     * A partition that serves, and is just overloaded, would have recognised a call that was done; but not one that it still
     * works on after its time was over.
     */
    boolean maybeDone(boolean askAgain) {
        return maybeDone && (askAgain || timedOut);
    }

    long pauseMillis() {
        return PAUSES.delayMillis(Math.max(1, sendsHere));
    }
}
