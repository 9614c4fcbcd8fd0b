package io.lazuli.cli.local;

import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Refuses to start a node whose ports somebody else has, and says who. */
final class PortCheck {

    private static final long PORT_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long PORT_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int CONNECT_TIMEOUT_MILLIS = 500;

    private PortCheck() {}

    /** False also if that cannot be told. */
    static boolean refusesConnections(String url) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            URI address = URI.create(url);
            socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), CONNECT_TIMEOUT_MILLIS);
            return false;
        } catch (IOException | IllegalArgumentException e) {
            return e instanceof ConnectException;
        }
    }

    /**
     * @param sharedPort 0 if there is none; only nodes of this cloud may listen on it
     * @throws CliException if a port is taken
     */
    static void require(String id, String host, Map<String, Integer> ports, int sharedPort, List<LocalNode> cloud) {
        Set<Long> ownPids = cloud.stream().flatMap(node -> node.process().stream()).map(ProcessHandle::pid)
                .collect(Collectors.toSet());
        Map<String, Integer> exclusive = new LinkedHashMap<>(ports);
        if (sharedPort != 0 && !ownPids.isEmpty()) {
            exclusive.remove("gateway", sharedPort);
            SharedPort.stranger(host, sharedPort, ownPids).ifPresent(stranger -> {
                throw new CliException("port " + sharedPort + " (the gateway that all nodes share) is in use by " + stranger
                        + "; stop that, or change lazuli.ports.shared-gateway of all nodes");
            });
        } else if (sharedPort != 0) {
            exclusive.put("shared gateway", sharedPort);
        }
        requireFree(id, host, exclusive);
    }

    /** A process that was just killed may hold its ports for a moment after it is seen to have ended. */
    private static void requireFree(String id, String host, Map<String, Integer> ports) {
        long deadlineNanos = System.nanoTime() + PORT_WAIT_NANOS;
        Optional<String> taken = PortPlan.taken(host, ports);
        while (taken.isPresent() && System.nanoTime() - deadlineNanos < 0) {
            LockSupport.parkNanos(PORT_POLL_NANOS);
            taken = PortPlan.taken(host, ports);
        }
        taken.ifPresent(name -> {
            String port = "port " + ports.get(name) + " (" + name + " of " + id + ") is in use by ";
            NodeProcesses.holderOf(host, ports.get(name)).ifPresent(other -> {
                throw new CliException(port + CloudDirectory.describe(other) + ". Clouds with the same ports, such as a copy and "
                        + "its original, cannot run at the same time; 'lazuli down --data " + other.cloud()
                        + "' stops that one");
            });
            throw new CliException(port + "another program; stop that, or choose other ports with --port-offset");
        });
    }
}
