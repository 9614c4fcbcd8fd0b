package io.lazuli.monitor.charts;

import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.fabric.api.FabricService.RoleInfo;
import io.lazuli.kernel.Clock;
import io.lazuli.monitor.load.LoadCounters;
import io.lazuli.monitor.load.RequestTally;
import io.lazuli.monitor.load.RoleTally;
import io.lazuli.spec.role.RoleKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Edge nodes with counters, a list of deployments, and the clock that they share. */
final class SimulatedCloud implements Clock {

    static final long START_MILLIS = 1_800_000_000_000L;
    static final RoleKey WEB = new RoleKey("shop", "web");

    long epochMillis = START_MILLIS;
    List<DeploymentInfo> deployments = List.of(deployment("shop", 1));
    final Map<RoleKey, CloudReading.QueueLength> queues = new HashMap<>();
    final Set<String> silent = new HashSet<>();
    private final Map<String, RequestTally> tallies = new TreeMap<>();
    private final Map<String, Integer> runs = new HashMap<>();
    private long nanos;

    SimulatedCloud(String... nodes) {
        Stream.of(nodes).forEach(this::restart);
    }

    static DeploymentInfo deployment(String name, long createdAtMillis) {
        return new DeploymentInfo(name, "", createdAtMillis, false, List.of(new RoleInfo("web", RoleKind.WEB, 2, 2)));
    }

    static RequestTally tally(long requests, int bucket) {
        return new RequestTally(0, IntStream.range(0, RequestTally.BUCKETS).mapToObj(i -> i == bucket ? requests : 0L).toList());
    }

    void restart(String node) {
        runs.merge(node, 1, Integer::sum);
        tallies.put(node, RequestTally.NONE);
    }

    void serve(String node, RequestTally requests) {
        tallies.merge(node, requests, RequestTally::plus);
    }

    /** Lets one interval of the recorder pass. Each node has an instance that uses 100 millicores and 1 MiB. */
    CloudReading next() {
        nanos += ChartRecorder.INTERVAL.toNanos();
        epochMillis += ChartRecorder.INTERVAL.toMillis();
        Map<String, NodeReading> nodes = new HashMap<>();
        tallies.forEach((node, tally) -> nodes.put(node, new NodeReading(true,
                new LoadCounters("run-" + runs.get(node), nanos, nanos / 2, 2, 1, 1, 1, 1, RequestTally.NONE, tally),
                List.of(new RoleTally(WEB.deployment(), WEB.role(), 1, tally)),
                List.of(new NodeReading.RoleUse(WEB.deployment(), WEB.role(), 100, 1 << 20)))));
        nodes.keySet().removeAll(silent);
        return new CloudReading(nanos, nodes, Optional.of(deployments), Map.copyOf(queues));
    }

    @Override
    public long epochMillis() {
        return epochMillis;
    }

    @Override
    public long nanos() {
        return nanos;
    }
}
