package io.lazuli.gateway.ingress;

import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.listen.DescriptorBudget;
import io.lazuli.net.listen.HandshakeSlots;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.net.listen.RefusalLog;
import io.lazuli.net.listen.SandboxClients;
import io.lazuli.net.relay.StreamEnd;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Takes the connections of the ports 80 and 443. It pipes TLS for a name of the cloud to that service, and hands all else to the
 * gateway. For the event loop of each connection.
 */
public final class Ingress {

    /** Of connections whose first bytes are awaited. A further one ends the oldest of the address that has the most. */
    private static final int MAX_UNDECIDED = 4_096;
    private static final AttributeKey<Boolean> ARRIVED = AttributeKey.valueOf(Ingress.class, "arrived");

    /** @param numbers tells where this node's services listen */
    public record Settings(StandardPorts ports, int port, ToIntFunction<Port> numbers) {}

    private final Settings settings;
    private final PortSecurity security;
    private final ChannelFactory<? extends Channel> channels;
    private final Consumer<Channel> gateway;
    private final HandshakeSlots undecided = new HandshakeSlots(MAX_UNDECIDED);
    private final RefusalLog log = new RefusalLog("ingress");

    /** @param gateway adds its handlers to a connection, or closes it */
    public Ingress(
            Settings settings, PortSecurity security, ChannelFactory<? extends Channel> channels, Consumer<Channel> gateway) {
        this.settings = settings;
        this.security = security;
        this.channels = channels;
        this.gateway = gateway;
    }

    /** Whether the connection has come by one of the two ports. */
    public static boolean hasAccepted(Channel channel) {
        return channel.hasAttr(ARRIVED);
    }

    public void accept(Channel channel) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress visitor)) {
            channel.close();
            return;
        }
        Optional<Runnable> descriptor = acquire(channel, visitor, DescriptorBudget.Use.DIRECT);
        if (descriptor.isEmpty()) {
            return;
        }
        channel.attr(ARRIVED).set(true);
        HandshakeSlots.Slot slot =
                undecided.take(visitor.getAddress(), () -> refuse(channel, "too many connections have sent nothing yet"));
        ScheduledFuture<?> deadline = channel.eventLoop().schedule(
                () -> refuse(channel, "it has not begun in time"), security.limits().handshakeTimeoutMillis(),
                TimeUnit.MILLISECONDS);
        channel.pipeline().addLast(new ServerNameReader(() -> {
            slot.close();
            deadline.cancel(false);
            descriptor.get().run();
        }, name -> dispatch(channel, visitor, name)));
    }

    private void dispatch(Channel channel, InetSocketAddress visitor, Optional<String> serverName) {
        Optional<Port> service = serverName.map(StandardPorts::normalized).flatMap(settings.ports()::serviceOf);
        if (service.isEmpty()) {
            gateway.accept(channel);
        } else if (SandboxClients.isSandbox(visitor.getAddress()) && isClosedToSandboxes(service.get())) {
            refuse(channel, "a sandbox may not reach " + service.get().name());
        } else {
            acquire(channel, visitor, DescriptorBudget.Use.PROXIED).ifPresent(release -> {
                channel.closeFuture().addListener(closed -> release.run());
                ServicePipe.open(channel, visitor, settings.numbers().applyAsInt(service.get()), channels);
            });
        }
    }

    /** The networks of projects close these ports, but cannot tell the names at port 443 apart. */
    private static boolean isClosedToSandboxes(Port service) {
        return service.equals(PortTable.ADMIN) || service.equals(PortTable.WEBDAV);
    }

    private Optional<Runnable> acquire(Channel channel, InetSocketAddress visitor, DescriptorBudget.Use use) {
        Optional<Runnable> release = security.descriptors().tryAcquire(visitor.getAddress(), use, any -> false);
        if (release.isEmpty()) {
            refuse(channel, "the node has no file descriptor for more clients");
        }
        return release;
    }

    private void refuse(Channel channel, String reason) {
        log.refused(channel.remoteAddress(), reason);
        StreamEnd.reset(channel);
    }
}
