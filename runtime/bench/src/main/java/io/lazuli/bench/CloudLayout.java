package io.lazuli.bench;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Where a cloud has its replicas, leaders and slots. */
record CloudLayout(List<Group> groups, long slotTableVersion) {

    private static final Duration SETTLE_TIMEOUT = Duration.ofMinutes(8);
    /** It is longer than an election, and than the pauses between moves of replicas and leaders. */
    private static final Duration QUIET_TIME = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    record Group(Optional<String> leader, long term, List<String> replicas) {}

    static CloudLayout of(StatusApi.Status status) {
        return new CloudLayout(status.groups().stream().map(group -> new Group(Optional.ofNullable(group.leader()), group.term(),
                group.replicas().stream().map(StatusApi.Replica::node).sorted().toList())).toList(),
                placement(status).tableVersion());
    }

    /** Waits for rest, and not for balance: an uneven layout is a result. A refusal of the management API counts as "not yet". */
    static CloudLayout awaitSettled(LaunchedCloud cloud) throws IOException, InterruptedException {
        AdminClient admin = cloud.adminClient();
        long startNanos = System.nanoTime();
        long changedNanos = startNanos;
        CloudLayout last = new CloudLayout(List.of(), 0);
        String state = "";
        while (System.nanoTime() - startNanos < SETTLE_TIMEOUT.toNanos()) {
            try {
                StatusApi.Status status = admin.call(StatusApi.STATUS);
                if (!isComplete(status, cloud.nodes()) || !of(status).equals(last)) {
                    changedNanos = System.nanoTime();
                } else if (System.nanoTime() - changedNanos >= QUIET_TIME.toNanos()) {
                    return last;
                }
                last = of(status);
                state = status.toString();
            } catch (AdminException | CliException e) {
                state = e.getMessage();
            }
            Thread.sleep(POLL_INTERVAL);
        }
        throw new IOException("the cloud has not settled: " + state);
    }

    long groupsLedBy(String node) {
        return groups.stream().filter(group -> group.leader.equals(Optional.of(node))).count();
    }

    long replicasOn(String node) {
        return groups.stream().filter(group -> group.replicas.contains(node)).count();
    }

    private static boolean isComplete(StatusApi.Status status, int nodes) {
        Placement placement = placement(status);
        return status.ready() && placement.complete() && placement.moves().isEmpty()
                && placement.members().stream().filter(member -> member.slots() > 0).count() == nodes;
    }

    private static Placement placement(StatusApi.Status status) {
        return Optional.ofNullable(status.placement()).orElse(Placement.UNKNOWN);
    }
}
