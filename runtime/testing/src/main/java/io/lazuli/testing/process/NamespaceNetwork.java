package io.lazuli.testing.process;

import io.lazuli.cli.local.PortPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Each node in a network namespace of its own, joined with the others and the clients by a bridge. A node that is cut off is
 * moved to a second bridge where nobody else is: its packets are dropped, and nothing tells either side.
 *
 * <p>The bridges are made in the namespace that the test runs in. That must have nothing but a loopback interface: the network
 * of a machine is not the test's to change. The addresses are of the range that is reserved for tests of networks (RFC 2544).
 */
public final class NamespaceNetwork implements NodeNetwork {

    private static final String SUBNET = "198.18.77.";
    private static final int FIRST_NODE = 10;

    private final String prefix = "lz" + ProcessHandle.current().pid();
    private final String bridge = prefix + "b";
    private final String nowhere = prefix + "x";
    private final int nodes;
    private final List<String> namespaces = new ArrayList<>();

    private NamespaceNetwork(int nodes) {
        this.nodes = nodes;
    }

    /** @throws IOException if that is not allowed; nothing is left then */
    public static NamespaceNetwork create(int nodes) throws IOException {
        NamespaceNetwork network = new NamespaceNetwork(nodes);
        try {
            network.build();
            return network;
        } catch (IOException e) {
            network.close();
            throw e;
        }
    }

    private void build() throws IOException {
        for (String name : List.of(bridge, nowhere)) {
            SystemCommands.run("ip", "link", "add", name, "type", "bridge");
            SystemCommands.run("ip", "link", "set", name, "up");
        }
        SystemCommands.run("ip", "address", "add", SUBNET + "1/24", "dev", bridge);
        for (int node = 1; node <= nodes; node++) {
            String namespace = namespace(node);
            SystemCommands.run("ip", "netns", "add", namespace);
            namespaces.add(namespace);
            SystemCommands.run("ip", "link", "add", plug(node), "type", "veth", "peer", "name", "eth0", "netns", namespace);
            SystemCommands.run("ip", "link", "set", plug(node), "master", bridge, "up");
            SystemCommands.run("ip", "-n", namespace, "address", "add", host(node) + "/24", "dev", "eth0");
            SystemCommands.run("ip", "-n", namespace, "link", "set", "eth0", "up");
            SystemCommands.run("ip", "-n", namespace, "link", "set", "lo", "up");
        }
    }

    private String namespace(int node) {
        return prefix + "n" + node;
    }

    /** The node's end at the bridge. */
    private String plug(int node) {
        return prefix + "p" + node;
    }

    /** From now on all packets from and to this node are lost. One node at a time: two would see each other. */
    public void cutOff(int node) throws IOException {
        SystemCommands.run("ip", "link", "set", plug(node), "master", nowhere);
    }

    public void joinAgain(int node) throws IOException {
        SystemCommands.run("ip", "link", "set", plug(node), "master", bridge);
    }

    @Override
    public String host(int node) {
        return SUBNET + (FIRST_NODE + node);
    }

    @Override
    public Map<String, Integer> ports(int node) {
        return PortPlan.ports(1, 0);
    }

    @Override
    public List<String> on(int node) {
        return List.of("ip", "netns", "exec", namespace(node));
    }

    /** The processes in the namespaces must have ended. */
    @Override
    public void close() {
        // A deleted namespace keeps its links while its sockets linger, and the next test would find this network in use.
        List<String> links = new ArrayList<>(List.of(bridge, nowhere));
        IntStream.rangeClosed(1, nodes).mapToObj(this::plug).forEach(links::add);
        for (String name : links) {
            if (Files.exists(Path.of("/proc/sys/net/ipv4/conf", name))) {
                SystemCommands.tryTo("ip", "link", "delete", name);
            }
        }
        namespaces.forEach(namespace -> SystemCommands.tryTo("ip", "netns", "delete", namespace));
        namespaces.clear();
    }
}
