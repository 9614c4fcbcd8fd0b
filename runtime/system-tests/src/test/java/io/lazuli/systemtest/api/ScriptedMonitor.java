package io.lazuli.systemtest.api;

import io.lazuli.api.ApiException;
import io.lazuli.api.monitor.Links;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.cluster.CloudView;
import io.lazuli.cluster.CloudView.GroupStatus;
import io.lazuli.cluster.CloudView.NodeStatus;
import io.lazuli.cluster.CloudView.Readiness;
import io.lazuli.cluster.NodeOperations;
import io.lazuli.monitor.diagnosis.DiagnosisOperations;
import io.lazuli.monitor.events.EventLog;
import io.lazuli.systemtest.api.Script.Reply;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** Two nodes, of which one is too old for a diagnosis, and their events. */
record ScriptedMonitor(Script script) {

    static final TroubleApi.Troubles TROUBLES = new TroubleApi.Troubles(List.of(
            new TroubleApi.Trouble("job", "shop", "report", null, null, 3, 5L, "it fails", "boom", "no report", "mend it"),
            new TroubleApi.Trouble("poison", null, null, "shop", "orders-poison", 1, null, "given up", "", "it lies", "requeue")),
            0, List.of("some queues were not looked at"));

    /** The cloud is ready when it is first asked, then lacks copies, and then serves nothing. */
    CloudView view() {
        Iterator<Readiness> readiness = List.of(new Readiness(true, List.of()), new Readiness(false, true, List.of("a copy")),
                new Readiness(false, List.of("no controller"))).iterator();
        List<NodeStatus> nodes = List.of(
                new NodeStatus("node-1", 42, "up", Set.of("storage", "edge", "compute"), "domain-1", 7,
                        Map.of("queue", "http://127.0.0.1:10001", "cluster", "127.0.0.1:25520", "raft", "127.0.0.1:26000"),
                        List.of("the disk is full")),
                new NodeStatus("old", 0, "unreachable", Set.of("compute"), "", 0, Map.of(), List.of()));
        List<GroupStatus> groups = List.of(
                new GroupStatus(0, Optional.empty(), 3, 99, List.of(new CloudView.ReplicaStatus("node-1", "h:1", true, -1))),
                new GroupStatus(1, Optional.of("node-1"), 4, 5, List.of()));
        return script.fake(CloudView.class, Map.of("readiness", (Reply) given -> readiness.next(), "nodes", nodes,
                "status", new CloudView.CloudStatus("lazuli", "development", true, nodes, groups, List.of("1 of 3 copies"),
                        Links.NONE)));
    }

    NodeOperations nodes() {
        return script.fake(NodeOperations.class, Map.of("remove", (Reply) given -> {
            if (given[0].equals("node-1")) {
                throw new ApiException(409, "NodeNeeded", "because");
            }
            return null;
        }));
    }

    EventLog events() {
        EventLog.Event event =
                new EventLog.Event(5, EventLog.Severity.WARNING, EventLog.Kind.NODE, "left", "old", "old has left");
        return script.fake(EventLog.class, Map.of("read", (Reply) given -> new EventLog.EventPage(
                List.of(new EventLog.Entry(8, event)), given[1].equals(7L) ? OptionalLong.empty() : OptionalLong.of(7))));
    }

    DiagnosisOperations diagnosis() {
        AtomicLong readings = new AtomicLong();
        return script.fake(DiagnosisOperations.class, Map.of(
                "ownNode", "node-1", "formatLevels", new TreeMap<>(Map.of("node-1", 7, "old", 6)), "ask", (Reply) given -> {
                    if (given[0].equals("old")) {
                        throw new ApiException(404, "NodeNotFound", "too old");
                    }
                    return given[1].equals("load") ? load(readings.incrementAndGet()) : "{ \"text\": \"a\", \"next\": null }";
                }));
    }

    /** Each reading is three seconds after the one before, with ten more requests to storage. */
    private static String load(long reading) {
        String zeros = ",0".repeat(38);
        return """
                {"run":"a","nanos":%d,"cpuNanos":%d,"cores":2,"heapBytes":10,"maxHeapBytes":20,"diskFreeBytes":30,
                 "diskTotalBytes":40,"storage":{"errors":%d,"buckets":[0,%d%s]},"web":{"errors":0,"buckets":[0,0%s]}}"""
                .formatted(reading * 3_000_000_000L, reading * 1_000_000_000L, reading, reading * 10, zeros, zeros);
    }
}
