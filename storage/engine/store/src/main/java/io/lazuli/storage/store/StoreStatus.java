package io.lazuli.storage.store;

import io.lazuli.kernel.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The groups of the cloud as their leaders describe them; a group whose leader does not answer has none.
 *
 * @param leaving Raft addresses of nodes that are to hold no replicas
 * @param maxGroups the limit by which the leader of group 0 creates groups; 0 if it is silent or does not tell
 */
public record StoreStatus(List<GroupStatus> groups, Set<String> leaving, int maxGroups) {

    private static final int REPLICAS = 3;
    private static final int FIRST_GROUP_REPLICAS = 5;

    public StoreStatus {
        groups = List.copyOf(groups);
        leaving = Set.copyOf(leaving);
    }

    /**
     * How many replicas a group should have. Group 0, without which no other can be repaired, has more where there are enough nodes.
     *
     * @param storageNodes of the cloud
     */
    public static int wantedReplicas(int group, int storageNodes) {
        return group == 0 && storageNodes >= FIRST_GROUP_REPLICAS ? FIRST_GROUP_REPLICAS : REPLICAS;
    }

    /**
     * How many groups the cloud should have: one per storage node up to a maximum, and in any case so many that no node is without a replica.
     *
     * @param storageNodes without those that are to hold nothing
     */
    public static int wantedGroups(int maxGroups, int storageNodes) {
        int fewest = Math.min(Math.ceilDiv(storageNodes, REPLICAS), StoreSettings.MAX_GROUPS);
        return Math.min(storageNodes, Math.max(maxGroups, fewest));
    }

    /** @param term and appliedIndex are 0, and the replicas unknown, where there is no leader */
    public record GroupStatus(int group, Optional<NodeId> leader, long term, long appliedIndex, List<ReplicaStatus> replicas) {

        public GroupStatus {
            replicas = List.copyOf(replicas);
        }
    }

    /**
     * @param node empty if no member of the cluster has that Raft address
     * @param address {@code host:port} of the Raft port
     * @param lagEntries entries that the replica is behind its leader
     */
    public record ReplicaStatus(Optional<NodeId> node, String address, boolean alive, long lagEntries) {}
}
