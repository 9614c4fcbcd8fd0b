package io.lazuli.cli.local;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether a cloud that starts is waited for any longer. It is up when every node is ready; while a majority
 * serves, it is up without the others too, after a moment in which they may still come. Nodes that this start adds are
 * waited for to the end.
 */
final class StartProgress {

    /** How long a node may take to join a majority that serves. */
    static final long STRAGGLER_MILLIS = 60_000;
    /** How long is waited for missing copies of the data once every node serves. */
    static final long COPIES_MILLIS = 10_000;
    /** For so long a start is taken for a usual one, in which every node lacks something for a moment. */
    static final long CALM_MILLIS = 40_000;

    enum State { READY, SERVES, WAITS, ENDED }

    /** @param reason why it is not ready */
    record NodeState(State state, String reason) {

        boolean serves() {
            return state == State.READY || state == State.SERVES;
        }
    }

    sealed interface Verdict {}

    record Wait() implements Verdict {}

    /** @param warnings what is missing, one line each */
    record Up(List<String> warnings) implements Verdict {}

    record Failed(String cause) implements Verdict {}

    private StartProgress() {}

    /**
     * @param nodes by id, in their order
     * @param added ids of the nodes that this start adds to the cloud
     * @param servedMillis for how long a majority has served without a break
     */
    static Verdict judge(
            Map<String, NodeState> nodes, Set<String> added, long servedMillis, long waitedMillis, long timeoutMillis) {
        if (nodes.values().stream().allMatch(node -> node.state() == State.READY)) {
            return new Up(List.of());
        }
        for (Map.Entry<String, NodeState> node : nodes.entrySet()) {
            if (node.getValue().state() == State.ENDED && added.contains(node.getKey())) {
                return new Failed(node.getValue().reason());
            }
        }
        long ended = nodes.values().stream().filter(node -> node.state() == State.ENDED).count();
        if (2 * (nodes.size() - ended) <= nodes.size()) {
            return new Failed(String.join("\n", nodes.values().stream()
                    .filter(node -> node.state() == State.ENDED).map(NodeState::reason).toList()));
        }
        boolean late = waitedMillis > timeoutMillis;
        if (majorityServes(nodes) && added.stream().allMatch(id -> nodes.get(id).serves())) {
            boolean allServe = nodes.values().stream().allMatch(node -> node.serves() || node.state() == State.ENDED);
            long patienceMillis = !added.isEmpty() ? timeoutMillis : allServe ? COPIES_MILLIS : STRAGGLER_MILLIS;
            boolean onlyEndedAreMissing = nodes.values().stream()
                    .allMatch(node -> node.state() == State.READY || node.state() == State.ENDED);
            return late || onlyEndedAreMissing || servedMillis >= patienceMillis ? new Up(warnings(nodes)) : new Wait();
        }
        return late ? new Failed("not ready after " + timeoutMillis / 1000 + " s: " + describe(nodes)) : new Wait();
    }

    static boolean majorityServes(Map<String, NodeState> nodes) {
        return 2 * nodes.values().stream().filter(NodeState::serves).count() > nodes.size();
    }

    /** The line of progress. */
    static String line(Map<String, NodeState> nodes, long waitedMillis) {
        return waitedMillis < CALM_MILLIS ? "starting " + nodes.size() + (nodes.size() == 1 ? " node" : " nodes")
                : "waiting for " + describe(nodes);
    }

    /** What is being waited for; nodes that wait for the same thing are named together. */
    static String describe(Map<String, NodeState> nodes) {
        return String.join("; ", byReason(nodes).entrySet().stream()
                .map(entry -> String.join(", ", entry.getValue()) + " (" + entry.getKey() + ")").toList());
    }

    private static List<String> warnings(Map<String, NodeState> nodes) {
        List<String> warnings = new ArrayList<>();
        nodes.forEach((id, node) -> {
            if (node.state() == State.ENDED) {
                warnings.add(node.reason());
            }
        });
        byReason(nodes).forEach((reason, ids) -> {
            boolean copiesOnly = ids.stream().allMatch(id -> nodes.get(id).serves());
            String late = String.join(", ", ids) + (ids.size() == 1 ? " is" : " are") + " not ready: ";
            warnings.add(copiesOnly ? reason : late + reason);
        });
        return warnings;
    }

    private static Map<String, TreeSet<String>> byReason(Map<String, NodeState> nodes) {
        Map<String, TreeSet<String>> idsByReason = new LinkedHashMap<>();
        nodes.forEach((id, node) -> {
            if (node.state() == State.SERVES || node.state() == State.WAITS) {
                idsByReason.computeIfAbsent(node.reason(), reason -> new TreeSet<>()).add(id);
            }
        });
        return idsByReason;
    }
}
