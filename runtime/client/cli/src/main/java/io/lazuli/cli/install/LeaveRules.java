package io.lazuli.cli.install;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.ports.PortTable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the other nodes must be able to do before one leaves. The cloud itself decides about copies of data. It is pure. */
record LeaveRules(String name, List<StatusApi.Node> nodes) {

    Optional<StatusApi.Node> own() {
        return nodes.stream().filter(node -> node.id().equals(name)).findFirst();
    }

    /** Whether another machine has the name by now. */
    boolean isSucceeded(HostPort clusterAddress) {
        return own().map(node -> node.endpoints().get(PortTable.CLUSTER.name()))
                .filter(address -> !address.equals(clusterAddress.toString())).isPresent();
    }

    Optional<String> refusal(boolean runsInstances) {
        if (others(NodeSpec.STORAGE).isEmpty()) {
            return Optional.of("no other storage node is up, so data would be lost with " + name
                    + (nodes.size() > 1 ? "" : ". Let another machine join first, or delete the whole cloud with --force"));
        }
        if (others(NodeSpec.EDGE).isEmpty()) {
            return Optional.of("no other edge node is up, so nobody could reach the cloud without " + name);
        }
        return runsInstances && others(NodeSpec.COMPUTE).isEmpty()
                ? Optional.of("no other compute node is up to take the instances of " + name + "; add one, or stop them")
                : Optional.empty();
    }

    boolean isOwnUp() {
        return own().filter(LeaveRules::isUp).isPresent();
    }

    /** The cloud refuses to drain its last compute node. */
    boolean drains() {
        return isOwnUp() && !others(NodeSpec.COMPUTE).isEmpty();
    }

    List<String> otherEndpoints() {
        return others(NodeSpec.EDGE).stream().flatMap(node -> Stream.ofNullable(node.endpoints().get(PortTable.ADMIN.name())))
                .map(url -> url.replaceFirst("^http:", "https:")).toList();
    }

    /** The nodes whose files may name this one as the edge of their roles. */
    List<String> dependents() {
        return own().filter(node -> node.roles().contains(NodeSpec.EDGE)).isEmpty() ? List.of() : nodes.stream()
                .filter(node -> node.roles().contains(NodeSpec.COMPUTE) && !node.roles().contains(NodeSpec.EDGE))
                .map(StatusApi.Node::id).toList();
    }

    private List<StatusApi.Node> others(String duty) {
        return nodes.stream().filter(node -> !node.id().equals(name) && isUp(node) && node.roles().contains(duty)).toList();
    }

    private static boolean isUp(StatusApi.Node node) {
        return node.state().equals("up");
    }
}
