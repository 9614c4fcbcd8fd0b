package io.lazuli.testing.process;

import io.lazuli.cli.local.PortPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * The loopback ports of a cloud of processes. One unused port of each node is kept bound. That claims the others against all
 * tests on this machine, also while the node does not run.
 */
public final class PortClaim implements AutoCloseable {

    static final String HOST = "127.0.0.1";
    /** Away from the ports of the demo, and of a cloud that a developer may have running. */
    public static final int FIRST_OFFSET = 900;
    /** From here on the highest port of a node is one that Linux takes for outgoing connections. */
    private static final int END_OFFSET = 6_800;
    /** The clouds of former releases can run only at these three offsets. */
    private static final List<Integer> RELEASED_OFFSETS = List.of(5_000, 5_100, 5_200);
    private static final int NODE_DISTANCE = 100;
    private static final int UNUSED_PORT = 10_099;

    private final int offset;
    private final List<Socket> bound = new ArrayList<>();

    private PortClaim(int offset) {
        this.offset = offset;
    }

    /** Claims the first offset from {@code fromOffset} on at which so many nodes have free ports. */
    public static synchronized PortClaim of(int nodes, int fromOffset) {
        for (int offset = fromOffset; offset + nodes * NODE_DISTANCE <= END_OFFSET; offset += NODE_DISTANCE) {
            PortClaim claim = new PortClaim(offset);
            if (claim.extendTo(nodes)) {
                return claim;
            }
            claim.close();
        }
        throw new AssertionError("there are no free ports for " + nodes + " nodes from offset " + fromOffset + " on");
    }

    public int offset() {
        return offset;
    }

    private boolean extendTo(int nodes) {
        for (int node = 0; node < nodes; node++) {
            int ofNode = offset + node * NODE_DISTANCE;
            if (RELEASED_OFFSETS.contains(ofNode) || !bind(UNUSED_PORT + ofNode)
                    || PortPlan.taken(HOST, PortPlan.ports(1, ofNode)).isPresent()) {
                return false;
            }
        }
        return true;
    }

    private boolean bind(int port) {
        Socket socket = new Socket();
        bound.add(socket);
        try {
            socket.setReuseAddress(false);
            socket.bind(new InetSocketAddress(HOST, port));
            return true;
        } catch (BindException taken) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            for (Socket socket : bound) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
