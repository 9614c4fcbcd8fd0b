package io.lazuli.service;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.HostPort;
import io.lazuli.service.periodic.Periodic;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP port of an edge node that earlier releases lacked, and the one that the nodes of its machine share beside their shared
 * gateway. A port that is taken stops no start: the node warns.
 */
public final class OptionalPorts {

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final int TIMEOUT_MILLIS = 5_000;
    /** Of the whole answer to a look at a port. */
    private static final int MAX_ANSWER_BYTES = 1_024;
    private static final Logger LOG = LoggerFactory.getLogger(OptionalPorts.class);

    /** Opens one port of the service's server. */
    public interface Server {
        CompletionStage<?> listen(HostPort address, boolean shared);
    }

    private enum Listener { NONE, OWN_CLOUD, STRANGER }

    private final ServiceContext node;
    private final Port port;
    private final int shared;
    private final String what;
    private final IntPredicate isOfAnotherService;
    private final Set<Integer> unbound = ConcurrentHashMap.newKeySet();
    private volatile boolean stopping;

    /**
     * @param shared 0 for none
     * @param what is served, in the plural
     */
    public OptionalPorts(ServiceContext node, Port port, int shared, String what, IntPredicate isOfAnotherService) {
        this.node = node;
        this.port = port;
        this.shared = shared;
        this.what = what;
        this.isOfAnotherService = isOfAnotherService;
    }

    /** What the server must answer at its owner path. Local clouds may have the same name, but no two share a gateway. */
    public String owner() {
        return what + " of " + node.place().cloudName() + " beside port " + node.config().getInt("lazuli.ports.shared-gateway")
                + "\n";
    }

    /** @param ownerPath at which the server answers a plain GET with {@link #owner} */
    public void open(String ownerPath, Server server, Supplier<CompletionStage<?>> stop) {
        Stream.of(port.number(node.config()), shared).filter(number -> number != 0).forEach(unbound::add);
        Runnable bind = () -> unbound.removeIf(number -> stopping || bind(server, number, ownerPath));
        bind.run();
        if (!unbound.isEmpty()) {
            node.repeat(new Periodic.OnEveryNode(port.name() + "-port", RETRY_INTERVAL, bind));
        }
        node.onStop(StopStage.UNBIND, () -> {
            stopping = true;
            return stop.get();
        });
    }

    /**
     * False if it is to be tried again. A port that a stranger has is not: that may be a node of this machine, which would find
     * it taken after its next restart.
     */
    private boolean bind(Server server, int number, String ownerPath) {
        String cause = port.name() + "-port-" + number;
        HostPort address = new HostPort(node.place().bindHost(), number);
        boolean reserved = isOfAnotherService.test(number);
        Listener found = reserved ? Listener.STRANGER : number == shared ? listenerAt(address, ownerPath) : Listener.NONE;
        String obstacle = reserved ? "another service of this node has that port" : "another program or cloud listens there";
        try {
            if (found != Listener.STRANGER) {
                Blocking.await(server.listen(address, number == shared).toCompletableFuture()
                        .orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
                node.warnings().clear(cause);
                return true;
            }
        } catch (RuntimeException e) {
            obstacle = String.valueOf(Failures.cause(e).getMessage());
        }
        // Where the system shares no ports, the nodes take turns.
        if (found == Listener.OWN_CLOUD) {
            node.warnings().clear(cause);
        } else {
            node.warnings().raise(cause, what + " are not served at " + address + ": " + obstacle
                    + "; free the port or set lazuli.ports." + (number == shared ? "shared-" : "") + port.name()
                    + ", and restart the node");
        }
        return found != Listener.OWN_CLOUD;
    }

    private Listener listenerAt(HostPort address, String ownerPath) {
        try (Socket socket = new Socket()) {
            InetAddress host = InetAddress.getByName(address.host());
            socket.connect(
                    new InetSocketAddress(host.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : host, address.port()),
                    TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(("GET " + ownerPath + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readNBytes(MAX_ANSWER_BYTES), StandardCharsets.UTF_8);
            return answer.endsWith("\r\n\r\n" + owner()) ? Listener.OWN_CLOUD : Listener.STRANGER;
        } catch (ConnectException nobody) {
            return Listener.NONE;
        } catch (IOException e) {
            LOG.debug("{} has not said whose it is: {}", address, e.toString());
            return Listener.STRANGER;
        }
    }
}
