package io.lazuli.systemtest.support;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** What can happen to a machine of a cloud, and to which one it happens. */
public enum FaultKind {
    KILL_LEADER("kill-leader", "`kill -9` of the node that leads most groups"),
    KILL_OLDEST("kill-oldest", "`kill -9` of the oldest node, with the fabric's controller and the shard coordinators"),
    KILL_IDLE("kill-idle", "`kill -9` of a storage node that leads nothing"),
    KILL_COMPUTE("kill-compute", "`kill -9` of a node without replicas"),
    PAUSE("pause", "SIGSTOP of the leading node for 10 s"),
    PARTITION("partition", "the leading node without network for 10 s"),
    DISK("disk", "`kill -9` of the leading node, and an empty disk"),
    POWER("power", "power cut of all nodes; what was not synced is gone");

    /** Stands for every kind whose name begins with it. */
    private static final String KILL = "kill";

    private final String option;
    private final String title;

    FaultKind(String option, String title) {
        this.option = option;
        this.title = title;
    }

    public String title() {
        return title;
    }

    public String option() {
        return option;
    }

    /** Whether the others have to serve without the node until somebody starts it again. */
    public boolean leavesDeadNode() {
        return switch (this) {
            case KILL_LEADER, KILL_OLDEST, KILL_IDLE, KILL_COMPUTE, DISK -> true;
            case PAUSE, PARTITION, POWER -> false;
        };
    }

    /** @param text such as {@code kill:20,pause:10}: how often each happens; {@code kill} are all kinds of kills */
    public static Map<FaultKind, Integer> plan(String text) {
        Map<FaultKind, Integer> plan = new EnumMap<>(FaultKind.class);
        for (String entry : text.split(",")) {
            String[] parts = entry.strip().split(":");
            List<FaultKind> kinds = Stream.of(values())
                    .filter(kind -> kind.option.equals(parts[0]) || parts[0].equals(KILL) && kind.option.startsWith(KILL))
                    .toList();
            if (parts.length != 2 || kinds.isEmpty()) {
                throw new IllegalArgumentException("'" + entry + "' is not FAULT:TIMES with a fault of kill, "
                        + String.join(", ", Stream.of(values()).map(FaultKind::option).toList()));
            }
            kinds.forEach(kind -> plan.put(kind, Integer.parseInt(parts[1])));
        }
        return plan;
    }

    /** The id of the node that it happens to; of any if it happens to all. @param status what the cloud's status says, as JSON */
    public String victim(JsonNode status) {
        List<JsonNode> nodes = new ArrayList<>();
        status.path("nodes").forEach(nodes::add);
        ToLongFunction<JsonNode> groupsLed = node ->
                status.path("groups").findValues("leader").stream().filter(leader -> leader.equals(node.path("id"))).count();
        Comparator<JsonNode> byAge = Comparator.comparingLong(node -> node.path("startedAtMillis").asLong());
        Stream<JsonNode> storage = nodes.stream().filter(FaultKind::keepsReplicas);
        return (switch (this) {
            case KILL_LEADER, PAUSE, PARTITION, DISK, POWER -> storage.max(Comparator.comparingLong(groupsLed));
            case KILL_OLDEST -> storage.min(byAge);
            case KILL_IDLE -> storage.sorted(byAge).skip(1).min(Comparator.comparingLong(groupsLed));
            case KILL_COMPUTE -> nodes.stream().filter(node -> !keepsReplicas(node)).findFirst();
        }).orElseThrow(() -> new IllegalStateException("nobody for " + option + " in " + status)).path("id").asText();
    }

    private static boolean keepsReplicas(JsonNode node) {
        for (JsonNode role : node.path("roles")) {
            if (role.asText().equals("storage")) {
                return true;
            }
        }
        return false;
    }
}
