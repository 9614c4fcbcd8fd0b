package io.lazuli.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter;

/**
 * The network between the nodes of a {@link TestCloud}. Raft and chunk connections go through {@link Wire}s. The cluster's
 * messages are dropped by Pekko's own stage for tests, at both ends. A node is named by its ports.
 */
public final class TestNetwork implements AutoCloseable {

    private record Way(NodePorts from, NodePorts to, int port) {}

    private final List<NodePorts> nodes = new ArrayList<>();
    private final Map<NodePorts, ActorSystem<?>> systems = new HashMap<>();
    private final Map<Way, Wire> wires = new HashMap<>();
    private final Set<NodePorts> cutOff = new HashSet<>();
    private final Set<Set<NodePorts>> brokenLinks = new HashSet<>();
    /** Nodes that do not run, or that are being killed. */
    private final Set<NodePorts> gone = new HashSet<>();

    synchronized void add(NodePorts node) {
        nodes.add(node);
        gone.add(node);
        update();
    }

    /** The node has a new actor system. Its Raft and chunk ports are open by then. */
    synchronized void attach(NodePorts node, ActorSystem<?> system) {
        systems.put(node, system);
        gone.remove(node);
        update();
    }

    /** From now on the node sends nothing, and its Raft and chunk ports refuse. Returns after its connections are closed. */
    synchronized void detach(NodePorts node) {
        gone.add(node);
        update();
        systems.remove(node);
        wires.forEach((way, wire) -> {
            if ((way.from() == node || way.to() == node) && !isCut(way.from(), way.to())) {
                wire.reset();
            }
        });
    }

    synchronized void setCutOff(NodePorts node, boolean isCutOff) {
        if (isCutOff ? cutOff.add(node) : cutOff.remove(node)) {
            update();
        }
    }

    synchronized void setLinkBroken(NodePorts one, NodePorts other, boolean broken) {
        if (broken ? brokenLinks.add(Set.of(one, other)) : brokenLinks.remove(Set.of(one, other))) {
            update();
        }
    }

    /** Where a connection of a node goes that is meant for this address. */
    synchronized InetSocketAddress route(NodePorts from, InetSocketAddress address) {
        NodePorts to = nodes.stream().filter(node -> node.contains(address.getPort())).findAny().orElse(from);
        if (!isCut(from, to) && (gone.contains(from) || gone.contains(to))) {
            return from.refusing();
        }
        Wire wire = wires.computeIfAbsent(new Way(from, to, address.getPort()), TestNetwork::lay);
        wire.setCut(isCut(from, to));
        return wire.entrance();
    }

    @Override
    public synchronized void close() {
        gone.addAll(nodes);
        cutOff.clear();
        brokenLinks.clear();
        wires.values().forEach(Wire::close);
    }

    private static Wire lay(Way way) {
        try {
            return new Wire(new InetSocketAddress(NodePorts.HOST, way.port()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isCut(NodePorts one, NodePorts other) {
        return one != other && (cutOff.contains(one) || cutOff.contains(other) || brokenLinks.contains(Set.of(one, other)));
    }

    private void update() {
        wires.forEach((way, wire) -> wire.setCut(isCut(way.from(), way.to())));
        systems.forEach((node, system) -> nodes.stream().filter(peer -> peer != node)
                .forEach(peer -> drop(system, peer, isCut(node, peer) || gone.contains(node))));
    }

    /** The command takes effect before it returns. */
    private static void drop(ActorSystem<?> system, NodePorts peer, boolean drops) {
        RemoteActorRefProvider provider = (RemoteActorRefProvider) ((ExtendedActorSystem) system.classicSystem()).provider();
        provider.transport().managementCommand(new ThrottlerTransportAdapter.SetThrottle(
                new Address("pekko", system.name(), NodePorts.HOST, peer.of("cluster")),
                ThrottlerTransportAdapter.bothDirection(),
                drops ? ThrottlerTransportAdapter.blackholeThrottleMode() : ThrottlerTransportAdapter.unthrottledThrottleMode()));
    }
}
