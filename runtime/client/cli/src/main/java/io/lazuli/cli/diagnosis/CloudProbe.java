package io.lazuli.cli.diagnosis;

import io.lazuli.cli.admin.AdminClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a {@link ServiceCheck} gathers its facts from. At least one node has answered. */
public interface CloudProbe {

    /** @param settings the node's values of the settings that all nodes must agree on */
    record ProbedNode(Map<String, String> endpoints, List<String> warnings, Map<String, String> settings) {}

    /** The client of the node that sees most of the cloud. */
    AdminClient admin();

    /** Asks one node for a topic of the diagnosis API. */
    <T> T ask(String topic, Class<T> answer);

    /** The same for a topic that only edge nodes have. Empty if none of them has answered. */
    <T> Optional<T> askEdge(String topic, Class<T> answer);

    /** All nodes, also those that have not answered. */
    List<ProbedNode> nodes();

    /** Whether all nodes that have answered understand this format level. */
    boolean allUnderstand(int formatLevel);

    long nowMillis();

    /** The facts of an earlier check. They are empty if it was skipped or has failed. */
    <F> Optional<F> factsOf(Class<F> type);
}
