package io.lazuli.fabric.volume;

import java.util.List;
import java.util.stream.Stream;

/**
 * What keeps a volume available without a person. The names of the components are stored.
 *
 * @param durable whether a role holds its answers for the volume's snapshots
 * @param automatic whether it shall fail over by itself
 * @param standby the node that follows its snapshots; empty if none does
 * @param warm whether that node has had a whole copy
 * @param leased whether holders freeze their programs unless they keep reading this record without a revocation. Only a holder
 *     sets it, after it has begun to do so
 * @param announced whether the holder has said that it stops by plan
 * @param revocation unique for each attempt to end the holder's lease; empty if there is none
 * @param failovers the last automatic ones, the oldest first
 */
public record Protection(boolean durable, boolean automatic, String standby, boolean warm, boolean leased, boolean announced,
        String revocation, List<Failover> failovers) {

    public static final Protection NONE = new Protection(false, false, "", false, false, false, "", List.of());

    private static final int MAX_FAILOVERS = 5;

    /** @param snapshotAtMillis the time of the snapshot from which the volume went on */
    public record Failover(long atMillis, String from, String to, long snapshotAtMillis) {}

    public Protection {
        failovers = List.copyOf(failovers);
    }

    /** Whether the holder's loss needs no person. The snapshot must be sound too. */
    public boolean isReady() {
        return automatic && leased && warm;
    }

    /** As the roles want it. */
    public Protection withKeys(boolean isDurable, boolean isAutomatic) {
        return isAutomatic ? new Protection(isDurable, true, standby, warm, leased, announced, revocation, failovers)
                : new Protection(isDurable, false, "", false, false, false, "", List.of());
    }

    /** @param node empty for none */
    public Protection withStandby(String node) {
        return !automatic || node.equals(standby) ? this
                : new Protection(durable, true, node, false, leased, announced, revocation, failovers);
    }

    public Protection warmOn(String node) {
        return !node.equals(standby) ? this
                : new Protection(durable, automatic, standby, true, leased, announced, revocation, failovers);
    }

    public Protection withLease() {
        return new Protection(durable, automatic, standby, warm, automatic, announced, revocation, failovers);
    }

    public Protection withAnnouncement(boolean stopsByPlan) {
        return new Protection(durable, automatic, standby, warm, leased, automatic && stopsByPlan, revocation, failovers);
    }

    /** @param other empty to call it off */
    public Protection withRevocation(String other) {
        return new Protection(durable, automatic, standby, warm, leased, announced, other, failovers);
    }

    public Protection after(Failover failover) {
        return new Protection(durable, automatic, standby, warm, leased, false, "", Stream.concat(
                failovers.stream().skip(Math.max(0, failovers.size() - MAX_FAILOVERS + 1)), Stream.of(failover)).toList());
    }

    /** What was said of the former holder does not hold for the new one. */
    public Protection claimedBy(String holder) {
        return withStandby(standby.equals(holder) ? "" : standby).withAnnouncement(false).withRevocation("");
    }
}
