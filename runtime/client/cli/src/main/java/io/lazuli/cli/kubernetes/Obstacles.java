package io.lazuli.cli.kubernetes;

import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.storage.PlacementApi.Placement;
import java.util.ArrayList;
import java.util.List;

/** Decides from the pods and the cloud's status what a rollout must wait for. Each obstacle is one sentence. Pure. */
final class Obstacles {

    /** Under steady writes no replica is ever quite level. The store hands a leadership to one that is this close. */
    static final long MAX_LAG_ENTRIES = 64;

    private Obstacles() {}

    /** Empty if the pod may stop: it serves nothing anyway, or all others are there and keep every majority without it. */
    static List<String> toStop(String pod, Pods pods, StatusApi.Status status, List<DatabaseApi.Database> databases) {
        List<String> obstacles = withoutLeader(status);
        if (obstacles.isEmpty() && !pods.isReady(pod) && !takesPart(pod, status)) {
            return obstacles;
        }
        obstacles.addAll(missingBeside(pod, pods, status));
        for (StatusApi.Group group : status.groups()) {
            int replicas = group.replicas().size();
            if (replicas - 1 <= replicas / 2 && group.replicas().stream().anyMatch(replica -> replica.node().equals(pod))) {
                obstacles.add("group " + group.group() + " has no majority without " + pod);
            }
        }
        databases.stream().filter(database -> mayNeed(database, pod)).forEach(database -> obstacles.add(
                "the database " + database.name() + " is " + database.state() + " and may need " + pod));
        return obstacles;
    }

    /** A pod whose own copy is broken may stop, because a new image may mend that. */
    private static boolean mayNeed(DatabaseApi.Database database, String pod) {
        return database.state().equals(DatabaseApi.Database.UNKNOWN) || (!database.state().equals("ready") && database.copies()
                .stream().anyMatch(copy -> copy.node().equals(pod) && !List.of("failed", "away").contains(copy.role())));
    }

    /** Empty if all pods are ready and all replicas have caught up. */
    static List<String> toEnd(Pods pods, StatusApi.Status status) {
        List<String> obstacles = withoutLeader(status);
        obstacles.addAll(missingBeside(null, pods, status));
        return obstacles;
    }

    /** Without a leader nothing is known of a group's replicas. */
    private static List<String> withoutLeader(StatusApi.Status status) {
        List<String> obstacles = new ArrayList<>();
        if (status.groups().isEmpty()) {
            obstacles.add("the store has not started");
        }
        status.groups().stream().filter(group -> group.leader() == null)
                .forEach(group -> obstacles.add("group " + group.group() + " has no leader"));
        return obstacles;
    }

    /** A living replica whose node has no name yet may be this pod's. */
    private static boolean takesPart(String pod, StatusApi.Status status) {
        return isUp(pod, status) || status.groups().stream().flatMap(group -> group.replicas().stream())
                .anyMatch(replica -> replica.alive() && List.of(pod, "").contains(replica.node()));
    }

    private static boolean isUp(String pod, StatusApi.Status status) {
        return status.nodes().stream().anyMatch(node -> node.id().equals(pod) && node.state().equals("up"));
    }

    /** @param pod null if no pod is left out */
    private static List<String> missingBeside(String pod, Pods pods, StatusApi.Status status) {
        List<String> obstacles = new ArrayList<>();
        pods.wanted().stream().filter(other -> !other.equals(pod) && !(pods.isReady(other) && isUp(other, status)))
                .forEach(other -> obstacles.add(other + " is not ready"));
        for (StatusApi.Group group : status.groups()) {
            group.replicas().stream().filter(replica -> !replica.node().equals(pod))
                    .filter(replica -> !hasCaughtUp(replica))
                    .forEach(replica -> obstacles.add("the replica of group " + group.group() + " at "
                            + replica.address() + " has not caught up"));
        }
        obstacles.addAll(status.problems());
        if (status.placement() != null) {
            obstacles.addAll(missingChunksBeside(pod, status.placement()));
        }
        if (obstacles.isEmpty() && !status.ready()) {
            obstacles.add("the cloud is not ready");
        }
        return obstacles;
    }

    /** Replicas catch up without waiting for chunks. What the pod itself lacks gets no rarer when it stops. */
    private static List<String> missingChunksBeside(String pod, Placement placement) {
        return !placement.known() ? List.of("the copies of blobs are not known yet") : placement.members().stream()
                .filter(member -> !member.node().equals(pod)).flatMap(member -> member.whyIncomplete().stream()).toList();
    }

    private static boolean hasCaughtUp(StatusApi.Replica replica) {
        long lagEntries = replica.lagEntries();
        return replica.alive() && lagEntries >= 0 && lagEntries <= MAX_LAG_ENTRIES;
    }
}
