package io.lazuli.cli.local;

import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Which ports a node of this machine gets: the first node the well-known ones, every further node 100 more, all plus the
 * cloud's offset. The ports of all nodes differ, because the first node's differ in their last two digits.
 */
public final class PortPlan {

    /** Enough to try out a large cloud. Each node needs a few hundred MiB of memory. */
    public static final int MAX_NODES = 20;
    /** The highest port of the last node must stay below 65536. */
    public static final int MAX_OFFSET = 30_000;

    private static final int DISTANCE = Port.NODE_DISTANCE;

    private PortPlan() {}

    /** Ports by name for node {@code number} (from 1). */
    public static Map<String, Integer> ports(int number, int offset) {
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (Port port : PortTable.numbered(Port.Numbering.PLANNED)) {
            ports.put(port.name(), port.usualNumber() + DISTANCE * (number - 1) + offset);
        }
        return ports;
    }

    /** The offset of a cloud whose node {@code number} has these ports. */
    static int offset(int number, Map<String, Integer> ports) {
        return ports.get("queue") - ports(number, 0).get("queue");
    }

    /** The name of the first port of these that another program listens on. */
    public static Optional<String> taken(String host, Map<String, Integer> ports) {
        return ports.entrySet().stream().filter(port -> !isFree(host, port.getValue())).map(Map.Entry::getKey).findFirst();
    }

    /**
     * The lowest offset from {@code fromOffset} on at which {@code nodes} nodes find all of their ports free; empty if none.
     * Low offsets keep out of the range from which the system takes ports for outgoing connections.
     */
    public static Optional<Integer> freeOffset(String host, int nodes, int fromOffset) {
        for (int offset = fromOffset; offset <= MAX_OFFSET; offset += DISTANCE * nodes) {
            boolean free = true;
            for (int number = 1; number <= nodes && free; number++) {
                free = taken(host, ports(number, offset)).isEmpty();
            }
            if (free) {
                return Optional.of(offset);
            }
        }
        return Optional.empty();
    }

    private static boolean isFree(String host, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port), 1);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
