package io.lazuli.storage.partition.routing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.cluster.UniqueAddress;

/**
 * Whether the partitions of a group may be moving just now. They are where the group is led, soon after it is led there. So
 * their place is <em>unsettled</em> while the leader is no reachable member, and for {@value #SETTLING_MILLIS} ms after
 * another one leads, or any storage node was lost or removed, which may have been the one that had the partitions or that
 * places them.
 * Pure; safe for use by any thread.
 */
final class PlacementStability {

    /** Longer than partitions need to follow their group's leader. */
    static final long SETTLING_MILLIS = 10_000;

    /** @param changes how often something has happened that may have moved the group's partitions */
    record Place(long changes, boolean unsettled) {}

    /** A group's leader as last told, and since when. */
    private record Led(UniqueAddress leader, long changes, long atNanos) {}

    private final Map<Integer, Led> groups = new HashMap<>();
    private final Set<Integer> ledFromNowhere = new HashSet<>();
    private StorageNodes nodes = StorageNodes.NONE;
    private long losses;
    private long lostAtNanos;

    /**
     * Takes note of what is known now.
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
            Led before = groups.get(group);
            if (before == null) {
                groups.put(group, new Led(leader, 0, nowNanos - TimeUnit.MILLISECONDS.toNanos(SETTLING_MILLIS)));
            } else if (!before.leader.equals(leader)) {
                groups.put(group, new Led(leader, before.changes + 1, nowNanos));
            }
        });
    }

    synchronized Place of(int group, long nowNanos) {
        Led led = groups.get(group);
        boolean unsettled = losses > 0 && isRecent(lostAtNanos, nowNanos)
                || led != null && isRecent(led.atNanos, nowNanos)
                || ledFromNowhere.contains(group);
        return new Place(losses + (led == null ? 0 : led.changes), unsettled);
    }

    private boolean isReachable(UniqueAddress leader) {
        return nodes.reachable().stream().anyMatch(node -> node.address().equals(leader.address()));
    }

    private static boolean isRecent(long atNanos, long nowNanos) {
        return nowNanos - atNanos < TimeUnit.MILLISECONDS.toNanos(SETTLING_MILLIS);
    }
}
