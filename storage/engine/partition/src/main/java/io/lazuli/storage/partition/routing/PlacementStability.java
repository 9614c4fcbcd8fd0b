package io.lazuli.storage.partition.routing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.cluster.UniqueAddress;

/**
 * Tracks whether the partitions of a group may be moving. They follow the group's leader with a short delay. Their placement is
 * <em>unsettled</em> while the leader is not a reachable member, and for {@value #SETTLING_MILLIS} ms after the leader changes
 * or any storage node is lost or removed. That node may have hosted or allocated the partitions. Pure and thread-safe.
 */
final class PlacementStability {

    /** Longer than partitions need to follow their group's leader. */
    static final long SETTLING_MILLIS = 10_000;

    /** @param changes how often something has happened that may have moved the group's partitions */
    record Status(long changes, boolean unsettled) {}

    /** A group's last reported leader, and since when it leads. */
    private record LeaderSince(UniqueAddress leader, long changes, long atNanos) {}

    private final Map<Integer, LeaderSince> groups = new HashMap<>();
    private final Set<Integer> ledFromNowhere = new HashSet<>();
    private StorageNodes nodes = StorageNodes.NONE;
    private long losses;
    private long lostAtNanos;

    /**
     * Records the current leaders and members.
     *
     * @param leaders of the groups that have one
     */
    synchronized void observe(Map<Integer, UniqueAddress> leaders, StorageNodes storageNodes, long nowNanos) {
        if (!storageNodes.reachable().containsAll(nodes.reachable()) || !storageNodes.members().containsAll(nodes.members())) {
            losses++;
            lostAtNanos = nowNanos;
        }
        nodes = storageNodes;
        ledFromNowhere.clear();
        leaders.forEach((group, leader) -> {
            if (!isReachable(leader)) {
                ledFromNowhere.add(group);
            }
            LeaderSince before = groups.get(group);
            if (before == null) {
                groups.put(group, new LeaderSince(leader, 0, nowNanos - TimeUnit.MILLISECONDS.toNanos(SETTLING_MILLIS)));
            } else if (!before.leader.equals(leader)) {
                groups.put(group, new LeaderSince(leader, before.changes + 1, nowNanos));
            }
        });
    }

    synchronized Status of(int group, long nowNanos) {
        LeaderSince led = groups.get(group);
        boolean unsettled = losses > 0 && isRecent(lostAtNanos, nowNanos)
                || led != null && isRecent(led.atNanos, nowNanos)
                || ledFromNowhere.contains(group);
        return new Status(losses + (led == null ? 0 : led.changes), unsettled);
    }

    private boolean isReachable(UniqueAddress leader) {
        return nodes.reachable().stream().anyMatch(node -> node.address().equals(leader.address()));
    }

    private static boolean isRecent(long atNanos, long nowNanos) {
        return nowNanos - atNanos < TimeUnit.MILLISECONDS.toNanos(SETTLING_MILLIS);
    }
}
