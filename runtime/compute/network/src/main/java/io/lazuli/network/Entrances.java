package io.lazuli.network;

import io.lazuli.kernel.ports.StandardPorts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where visitors enter a cloud with standard ports. The code of projects may enter there too. Pure.
 *
 * @param edges the addresses of the edge nodes' hosts
 * @param clientPorts those that all code reaches, without the standard ports
 * @param ownEdge this node's host, if it is an edge node
 */
record Entrances(Set<InetAddress> edges, Optional<InetAddress> virtualIp, Set<Integer> clientPorts,
        Optional<InetAddress> ownEdge, int ingressPort) {

    static final Entrances NONE = new Entrances(Set.of(), Optional.empty(), Set.of(), Optional.empty(), 0);

    /** None is on loopback, because the code must keep its own ports 80 and 443. */
    Stream<InetSocketAddress> all() {
        return Stream.concat(edges.stream(), virtualIp.stream()).filter(address -> !address.isLoopbackAddress())
                .flatMap(address -> Stream.concat(Stream.of(StandardPorts.HTTP, StandardPorts.HTTPS), clientPorts.stream())
                        .map(port -> new InetSocketAddress(address, port)));
    }

    /**
     * Where the node passes a connection on to. An edge node serves all entrances itself, because only its own ports can tell a
     * sandbox from the node.
     *
     * @param named whether the code's variables name this destination, which may then be one certain node
     */
    InetSocketAddress targetOf(InetSocketAddress destination, boolean named) {
        int port = destination.getPort();
        boolean standard = port == StandardPorts.HTTP || port == StandardPorts.HTTPS;
        boolean anyNode = standard || !named || virtualIp.equals(Optional.of(destination.getAddress()));
        return ownEdge.filter(own -> anyNode && all().anyMatch(destination::equals))
                .map(own -> new InetSocketAddress(own, standard ? ingressPort : port)).orElse(destination);
    }
}
