package io.lazuli.database.proxy;

import io.lazuli.database.model.Topology;
import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.service.PortBinder;
import io.lazuli.service.PortBinder.Binding;
import io.lazuli.service.PortOwner;
import io.lazuli.service.Samples;
import io.lazuli.service.ServiceContext;
import io.netty.buffer.ByteBufUtil;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Makes the proxy of an edge node when it is first needed, and hands its ports to a {@link PortBinder}. */
final class EdgePorts implements AutoCloseable {

    private static final List<AddressRange> EVERYBODY = List.of(AddressRange.parse("0.0.0.0/0").orElseThrow());
    private static final int PROBE_TIMEOUT_MILLIS = 2_000;

    private final ServiceContext node;
    private final ProxySettings settings;
    private final Cancels cancels;
    private final PortBinder binder;
    private DatabaseProxy proxy;
    private boolean stopped;

    /** @throws SettingsException if a setting is wrong */
    EdgePorts(ServiceContext node, Cancels cancels) {
        this.node = node;
        this.settings = ProxySettings.of(node.config());
        this.cancels = cancels;
        this.binder = new PortBinder(node.warnings(), "database", "databases", PortBinder.WhenNotShareable.WARN);
        Stream.of(PortTable.DATABASE, PortTable.DATABASE_READ).forEach(port -> port.shared(node.config()));
    }

    /** Blocks. False if a port is to be tried again. */
    boolean open() {
        start();
        return binder.bindPending();
    }

    private synchronized void start() {
        if (proxy == null && !stopped) {
            proxy = new DatabaseProxy(settings, node.require(Topology.class), cancels, node.place().id().value(),
                    node.require(CloudTls.class).nodes());
            // The shared ports come last, because their probe may take long.
            Stream.of(PortTable.DATABASE, PortTable.DATABASE_READ).flatMap(this::bindings)
                    .sorted(Comparator.comparing(Binding::shared)).forEach(binder::add);
        }
    }

    private Stream<Binding> bindings(Port port) {
        String identity = PortOwner.identity(node, port.name());
        PortSecurity security = node.require(ClientPorts.class).of(port.name());
        Entrance entrance = Entrance.of(port, identity, security, settings.maxConnections(), List.of());
        int shared = port.shared(node.config());
        Stream<Binding> forRoles = security.loopback().stream().map(loopback -> binding(
                Entrance.of(port, identity,
                        security.withOptionalTls(node.require(CloudTls.class).loopbackAuthority().certificates()),
                        settings.maxConnections(), EVERYBODY),
                new HostPort(LoopbackPort.HOST, loopback.release()), false));
        return Stream.concat(forRoles, Stream.of(port.number(node.config()), shared).distinct().filter(number -> number != 0)
                .map(number -> binding(entrance, new HostPort(node.place().bindHost(), number), number == shared)));
    }

    private Binding binding(Entrance entrance, HostPort address, boolean shared) {
        boolean reserved = entrance.port().isOfAnotherService(node.config(), address.port());
        return new Binding(entrance.port().name(), address, shared, reserved, () -> probe(address, entrance.identity()),
                () -> listen(entrance, address, shared));
    }

    /** Blocks. */
    static PortOwner probe(HostPort address, String ownIdentity) {
        byte[] request = ByteBufUtil.getBytes(new Packet(Packet.IDENTITY_REQUEST, "").encode());
        return PortOwner.probe(address, request, PROBE_TIMEOUT_MILLIS, ownIdentity::equals);
    }

    private synchronized void listen(Entrance entrance, HostPort address, boolean shared) {
        if (!stopped) {
            proxy.listen(entrance, address, shared);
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
