package io.lazuli.service;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.ports.Port;
import io.lazuli.service.periodic.Periodic;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * An HTTP port of an edge node that earlier releases lacked, and the one that the nodes of its machine share beside their shared
 * gateway. A {@link PortBinder} binds them while the service starts.
 */
public final class OptionalPorts {

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final int TIMEOUT_MILLIS = 5_000;

    /** Opens one port of the service's server. */
    public interface Server {
        CompletionStage<?> listen(HostPort address, boolean shared);
    }

    private final ServiceContext node;
    private final Port port;
    private final int shared;
    private final String what;

    /** @param what is served, in the plural */
    public OptionalPorts(ServiceContext node, Port port, String what) {
        this.node = node;
        this.port = port;
        this.shared = port.shared(node.config());
        this.what = what;
    }

    /** What the server must answer at its owner path. */
    public String owner() {
        return PortOwner.identity(node, what) + "\n";
    }

    /** @param ownerPath at which the server answers a plain GET with {@link #owner} */
    public void open(String ownerPath, Server server, Supplier<CompletionStage<?>> stop) {
        PortBinder binder = new PortBinder(node.warnings(), port.name(), what, PortBinder.WhenNotShareable.RETRY);
        Stream.of(port.number(node.config()), shared).distinct().filter(number -> number != 0)
                .forEach(number -> binder.add(binding(server, number, ownerPath)));
        if (!binder.bindPending()) {
            node.repeat(new Periodic.OnEveryNode(port.name() + "-port", RETRY_INTERVAL, binder::bindPending));
        }
        node.onStop(StopStage.UNBIND, () -> {
            binder.stop();
            return stop.get();
        });
    }

    private PortBinder.Binding binding(Server server, int number, String ownerPath) {
        HostPort address = new HostPort(node.place().bindHost(), number);
        Runnable listen = () -> Blocking.await(
                server.listen(address, number == shared).toCompletableFuture().orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
        return new PortBinder.Binding(port.name(), address, number == shared, port.isOfAnotherService(node.config(), number),
                () -> probe(address, ownerPath), listen);
    }

    /** A listener that does not answer counts as a stranger. */
    private PortOwner probe(HostPort address, String ownerPath) {
        byte[] request = ("GET " + ownerPath + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
        PortOwner found = PortOwner.probe(address, request, TIMEOUT_MILLIS, answer -> answer.endsWith("\r\n\r\n" + owner()));
        return found == PortOwner.UNKNOWN ? PortOwner.STRANGER : found;
    }
}
