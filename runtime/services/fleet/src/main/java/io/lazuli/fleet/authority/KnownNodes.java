package io.lazuli.fleet.authority;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.ports.Port;
import io.lazuli.service.Hooks;
import io.lazuli.service.ServiceContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The nodes that the status lists. */
record KnownNodes(List<StatusApi.Node> all) {

    /** Blocks. */
    static KnownNodes of(ServiceContext node) {
        return new KnownNodes(Blocking.await(node.require(Hooks.CloudNodes.class).list()));
    }

    Set<String> names() {
        return all.stream().map(StatusApi.Node::id).collect(Collectors.toSet());
    }

    KnownNodes running() {
        return new KnownNodes(all.stream().filter(node -> node.state().equals("up")).toList());
    }

    /** Empty if the node has no such port, or has not told it yet. */
    static Optional<HostPort> addressOf(StatusApi.Node node, Port port) {
        return Optional.ofNullable(node.endpoints().get(port.name()))
                .map(address -> HostPort.parse(address.replaceFirst("^\\w+://", "")));
    }
}
