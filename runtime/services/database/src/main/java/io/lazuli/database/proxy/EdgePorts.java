package io.lazuli.database.proxy;

import io.lazuli.database.model.Topology;
import io.lazuli.service.Samples;
import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.DatabasePorts;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.SettingsException;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.service.ServiceContext;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** Makes the proxy of an edge node when it is first needed, and binds its ports. A port that is taken raises a warning. */
final class EdgePorts implements AutoCloseable {

    private static final List<AddressRange> EVERYBODY = List.of(AddressRange.parse("0.0.0.0/0").orElseThrow());

    private record Binding(Entrance entrance, HostPort address, boolean shared) {}

    private final ServiceContext node;
    private final ProxySettings settings;
    private final Cancels cancels;
    private final Queue<Binding> unbound = new ConcurrentLinkedQueue<>();
    private DatabaseProxy proxy;
    private boolean stopped;

    /** @throws SettingsException if a setting is wrong */
    EdgePorts(ServiceContext node, Cancels cancels) {
        this.node = node;
        this.settings = ProxySettings.of(node.config());
        this.cancels = cancels;
        Stream.of(DatabasePorts.values()).forEach(port -> port.shared(node.config()));
    }

    /** Blocks. False if a port is to be tried again. */
    boolean open() {
        start();
        unbound.removeIf(this::bind);
        return unbound.isEmpty();
    }

    private synchronized void start() {
        if (proxy == null && !stopped) {
            proxy = new DatabaseProxy(settings, node.require(Topology.class), cancels, node.place().id().value(),
                    node.require(CloudTls.class).nodes());
            // The shared ports come last, because the look at them may take long.
            Stream.of(DatabasePorts.values()).flatMap(this::bindings).sorted(Comparator.comparing(Binding::shared))
                    .forEach(unbound::add);
        }
    }

    private Stream<Binding> bindings(DatabasePorts port) {
        // Local clouds may have the same name, but no two share a gateway.
        String identity = port.key() + " of " + node.place().cloudName() + " beside port "
                + node.config().getInt("lazuli.ports.shared-gateway");
        PortSecurity security = node.require(ClientPorts.class).of(port.key());
        Entrance entrance = Entrance.of(port, identity, security, settings.maxConnections(), List.of());
        int shared = port.shared(node.config());
        Stream<Binding> forRoles = security.loopback().stream().map(loopback -> new Binding(
                Entrance.of(port, identity,
                        security.withOptionalTls(node.require(CloudTls.class).loopbackAuthority().certificates()),
                        settings.maxConnections(), EVERYBODY),
                new HostPort(LoopbackPort.HOST, loopback.release()), false));
        return Stream.concat(forRoles, Stream.of(port.own(node.config()), shared).distinct().filter(number -> number != 0)
                .map(number -> new Binding(entrance, new HostPort(node.place().bindHost(), number), number == shared)));
    }

    private boolean bind(Binding binding) {
        DatabasePorts port = binding.entrance().port();
        PortOwner owner = PortOwner.NOBODY;
        Optional<String> obstacle = Optional.of("another service of this node has that port");
        if (!port.isOfAnotherService(node.config(), binding.address().port())) {
            owner = binding.shared() ? PortOwner.of(binding.address(), binding.entrance().identity()) : PortOwner.NOBODY;
            obstacle = switch (owner) {
                case NOBODY, OWN_CLOUD -> listen(binding);
                case STRANGER -> Optional.of("another program or cloud listens there");
                case UNKNOWN -> Optional.of("a program listens there that does not answer");
            };
        }
        String cause = "database-port-" + binding.address().port();
        obstacle.ifPresentOrElse(text -> node.warnings().raise(cause, "databases are not served at " + binding.address() + ": "
                + text + "; free the port or set lazuli.ports." + (binding.shared() ? "shared-" : "") + port.key()
                + ", and restart the node"), () -> node.warnings().clear(cause));
        return owner != PortOwner.UNKNOWN;
    }

    /** Gives the obstacle, if there is one. */
    private synchronized Optional<String> listen(Binding binding) {
        try {
            if (!stopped) {
                proxy.listen(binding.entrance(), binding.address(), binding.shared());
            }
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(String.valueOf(Failures.cause(e).getMessage()));
        }
    }

    synchronized void addTo(Samples samples) {
        if (proxy != null) {
            samples.gauge("lazuli.database.held.connections", "New connections that wait at this node for a database server",
                    proxy.heldConnections());
        }
    }

    synchronized CompletionStage<Void> stop() {
        stopped = true;
        return proxy == null ? CompletableFuture.completedStage(null) : proxy.stop();
    }

    @Override
    public synchronized void close() {
        stopped = true;
        if (proxy != null) {
            proxy.close();
        }
    }
}
