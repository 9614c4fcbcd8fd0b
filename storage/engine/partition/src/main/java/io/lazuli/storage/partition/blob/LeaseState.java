package io.lazuli.storage.partition.blob;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.CloudClock;
import io.lazuli.kernel.wire.WireMessage;

/**
 * A lease as it is kept, of a blob or a container. Source: "Lease Blob", with its table of outcomes.
 *
 * <pre>
 * AVAILABLE --acquire--> LEASED --time--> EXPIRED --acquire, or renew by its id if nobody changed the blob--> LEASED
 *     ^                    |  break
 *     +------release-------+--------> BREAKING --time--> BROKEN --acquire--> LEASED
 * </pre>
 *
 * @param id null if there is none
 * @param durationSeconds {@link BlobLimits#INFINITE_LEASE_SECONDS} for ever
 * @param endsMillis when it ends or, while breaking, is broken; means nothing while it holds for ever
 */
public record LeaseState(String id, int durationSeconds, long endsMillis, boolean breaking) implements WireMessage {

    public static final LeaseState NONE = new LeaseState(null, 0, 0, false);

    /** With this begin the ids of leases that WebDAV locks hold. */
    public static final String LOCK_ID_PREFIX = "da710c4e-";

    public enum Phase { AVAILABLE, LEASED, EXPIRED, BREAKING, BROKEN }

    /** Whether its id is known, though it may have ended. */
    public boolean present() {
        return id != null;
    }

    /** Such a lease is released only when its lock ends. So it must not be restored without it. */
    public boolean isOfLock() {
        return id != null && id.startsWith(LOCK_ID_PREFIX);
    }

    public Phase phase(long nowMillis) {
        if (id == null) {
            return Phase.AVAILABLE;
        }
        if (breaking) {
            return isHeld(nowMillis) ? Phase.BREAKING : Phase.BROKEN;
        }
        return durationSeconds == BlobLimits.INFINITE_LEASE_SECONDS || isHeld(nowMillis) ? Phase.LEASED : Phase.EXPIRED;
    }

    /** The same lease by the date after a step. */
    public LeaseState after(Clock.Step step) {
        return id == null || endsMillis == 0 ? this : new LeaseState(id, durationSeconds, step.moved(endsMillis), breaking);
    }

    /** An end that is further away than any can be was set by a wrong clock, some time ago. */
    private boolean isHeld(long nowMillis) {
        return nowMillis < endsMillis && endsMillis - nowMillis <= BlobLimits.MAX_LEASE_MILLIS + CloudClock.NEAR_MILLIS;
    }
}
