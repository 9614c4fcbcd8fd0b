package io.lazuli.node;

import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.files.SystemErrors;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the ports for clients at {@code [::1]} too, while the node listens at {@code 127.0.0.1}. Browsers and curl try that
 * address first for {@code localhost} and the names below it, so a role that listened there would get their requests. The
 * sockets accept nothing, and clients go on to the node's address.
 */
final class NodeLoopbackGuard implements Service {

    private static final Logger LOG = LoggerFactory.getLogger(NodeLoopbackGuard.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    @Override
    public Descriptor describe() {
        return Descriptor.named("loopback-guard").onlyOn(MemberFacts.EDGE);
    }

    @Override
    public void start(ServiceContext node) {
        if (!Set.of("127.0.0.1", "localhost").contains(node.place().bindHost())) {
            return;
        }
        Set<Integer> shared = PortTable.sharedNumbers(node.config());
        Set<Integer> ports = new TreeSet<>(shared);
        node.endpoints().values().stream().filter(address -> address.contains("://"))
                .forEach(address -> ports.add(Integer.valueOf(address.substring(address.lastIndexOf(':') + 1))));
        Runnable holdAll = () -> ports.removeIf(port -> hold(node, port, shared.contains(port)));
        holdAll.run();
        if (!ports.isEmpty()) {
            node.repeat(new Periodic.OnEveryNode("loopback-guard", RETRY_INTERVAL, holdAll));
        }
    }

    /** False while another program has the port. */
    private static boolean hold(ServiceContext node, int port, boolean shared) {
        String cause = "loopback-port-" + port;
        try {
            node.own(bound(port, shared));
        } catch (IOException | UnsupportedOperationException e) {
            if (e instanceof IOException failure && SystemErrors.isAddressInUse(failure)) {
                node.warnings().raise(cause, "another program has [::1]:" + port
                        + ", and may get the requests for localhost at that port; stop it");
                return false;
            }
            LOG.debug("[::1]:{} is not held, because this machine lacks that address", port, e);
        }
        node.warnings().clear(cause);
        return true;
    }

    private static SocketChannel bound(int port, boolean shared) throws IOException {
        SocketChannel socket = SocketChannel.open(StandardProtocolFamily.INET6);
        try {
            // With SO_REUSEADDR, anybody could listen beside a socket that does not listen.
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, false);
            if (shared) {
                socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            }
            return socket.bind(new InetSocketAddress("::1", port));
        } catch (IOException | UnsupportedOperationException e) {
            socket.close();
            throw e;
        }
    }
}
