package io.lazuli.testing;

import io.lazuli.cli.local.PortPlan;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The loopback ports of one node: a block of ports in a row. The first one is kept bound, which claims the block against other
 * clouds and JVMs, also while the node is stopped. Nobody listens on it, so it refuses connections.
 */
public final class NodePorts implements AutoCloseable {

    static final String HOST = "127.0.0.1";
    /** Above the ports of clouds of processes, and below those of role instances and of outgoing connections. */
    private static final int FIRST_PORT = 17_000;
    private static final int PORTS_OF_ALL_BLOCKS = 2_880;
    /** The order of the table leaves the two ports behind that of chunks free for those that are derived from it. */
    private static final List<String> NAMES =
            PortTable.all().stream().filter(port -> !port.equals(PortTable.CONSOLE)).map(Port::name).toList();
    private static final int BLOCK_PORTS = 1 + NAMES.size();
    private static final int BLOCKS = PORTS_OF_ALL_BLOCKS / BLOCK_PORTS;

    private final Socket claim;

    private NodePorts(Socket claim) {
        this.claim = claim;
    }

    /** Begins at a random block, so that a new cloud seldom meets what is left of the one before. */
    static NodePorts claim() throws IOException {
        int first = ThreadLocalRandom.current().nextInt(BLOCKS);
        IOException last = null;
        for (int tried = 0; tried < BLOCKS; tried++) {
            NodePorts ports = new NodePorts(new Socket());
            try {
                ports.claim.setReuseAddress(false);
                ports.claim.bind(new InetSocketAddress(HOST, FIRST_PORT + (first + tried) % BLOCKS * BLOCK_PORTS));
                if (PortPlan.taken(HOST, ports.byName()).isEmpty()) {
                    return ports;
                }
            } catch (BindException taken) {
                last = taken;
            }
            ports.close();
        }
        throw new IOException("no block of ports from " + FIRST_PORT + " on is free", last);
    }

    /** By their names in {@code lazuli.ports}. */
    Map<String, Integer> byName() {
        Map<String, Integer> ports = new LinkedHashMap<>();
        PortTable.all().stream().filter(port -> port.numbering() != Port.Numbering.DERIVED)
                .forEach(port -> ports.put(port.name(), of(port.name())));
        return ports;
    }

    int of(String name) {
        return claim.getLocalPort() + 1 + NAMES.indexOf(name);
    }

    boolean contains(int port) {
        return port > claim.getLocalPort() && port < claim.getLocalPort() + BLOCK_PORTS;
    }

    /** An address that refuses every connection. */
    InetSocketAddress refusing() {
        return new InetSocketAddress(HOST, claim.getLocalPort());
    }

    @Override
    public void close() throws IOException {
        claim.close();
    }
}
