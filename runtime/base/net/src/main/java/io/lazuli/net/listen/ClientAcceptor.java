package io.lazuli.net.listen;

import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.config.FileDescriptors;
import io.lazuli.net.tls.NetLimits;
import io.lazuli.net.tls.ServerCertificates;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SniHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLException;

/** The entrance of one port for clients: it limits connections and handshakes, and serves TLS beside plain text. Any thread. */
public final class ClientAcceptor implements Acceptor {

    /** The first byte of every TLS handshake. No HTTP request begins with it. */
    private static final byte HANDSHAKE_RECORD = 0x16;
    private static final AttributeKey<RequestPace> PACE = AttributeKey.valueOf(RequestPace.class, "pace");

    private static final AttributeKey<Place> PLACE = AttributeKey.valueOf(Place.class, "place");
    private static final AttributeKey<String> SERVER_NAME = AttributeKey.valueOf(ClientAcceptor.class, "serverName");

    /** The place of one connection among those of its port. For the connection's event loop only. */
    public final class Place {

        private final InetAddress client;
        private boolean taken = true;

        private Place(InetAddress client) {
            this.client = client;
        }

        /** Frees it for others. The caller must then count the connection against a limit of its own. */
        public void leave() {
            if (taken) {
                taken = false;
                connections.release(client);
            }
        }

        /** Returns whether the connection, which must be open, has its place again. The last places are for new ones. */
        public boolean tryReturn() {
            taken = taken || (!connections.isNearlyFull() && connections.tryAcquire(client));
            return taken;
        }

        /** For a further stream of the connection. Returns what frees its place, or nothing if it is refused. */
        public Optional<Runnable> tryTakeAnother() {
            if (connections.tryAcquire(client)) {
                if (security.descriptors().tryAcquireOne(client, connections::isProxy)) {
                    return Optional.of(() -> {
                        connections.release(client);
                        security.descriptors().releaseOne(client);
                    });
                }
                connections.release(client);
            }
            log.refused(new InetSocketAddress(client, 0), "no connection or file descriptor is left for a further stream");
            return Optional.empty();
        }

        public boolean isPortNearlyFull() {
            return connections.isNearlyFull();
        }

        /** Whether a request that has sent so little within one interval must make way for others. */
        public boolean isTooSlow(long receivedBytes) {
            NetLimits limits = security.limits();
            return receivedBytes < limits.minBodyBytesPerSecond() * limits.bodyRateIntervalMillis() / 1_000
                    && (connections.isNearlyFull() || security.descriptors().isNearlySpent() || busy.getAsBoolean())
                    && !connections.isProxy(client);
        }
    }

    private final PortSecurity security;
    private final AddressShares connections;
    private final HandshakeSlots handshakes;
    private final BooleanSupplier busy;
    private final RefusalLog log;
    private volatile List<String> protocols = List.of();
    private volatile DescriptorBudget.Use use = DescriptorBudget.Use.DIRECT;

    /**
     * @param port its name, for the log
     * @param proxies that are trusted; no limit for one address holds for them
     * @param busy whether the server is nearly full of something else than connections
     */
    public ClientAcceptor(String port, PortSecurity security, int maxConnections, List<AddressRange> proxies,
            BooleanSupplier busy) {
        this.security = security;
        this.connections = new AddressShares(maxConnections, proxies);
        this.handshakes = new HandshakeSlots(security.limits().maxHandshakes());
        this.busy = busy;
        this.log = new RefusalLog(port);
    }

    /** For the {@link PortSecurity#loopback} of a port. All its clients have one address, and may use all of it. */
    public static ClientAcceptor ofLoopback(PortSecurity security, int maxConnections) {
        return new ClientAcceptor("loopback", security.withoutTls(), maxConnections,
                List.of(AddressRange.parse("0.0.0.0/0").orElseThrow()), () -> false);
    }

    /** Its handshakes agree on HTTP/2 from now on. Clients of gRPC hang up otherwise. */
    public ClientAcceptor withHttp2() {
        return withProtocol(ApplicationProtocolNames.HTTP_2);
    }

    /** Its handshakes agree on this name of ALPN from now on. */
    public ClientAcceptor withProtocol(String name) {
        return withProtocols(List.of(name));
    }

    /** The same for the first of these names that a client offers. */
    public ClientAcceptor withProtocols(List<String> names) {
        protocols = List.copyOf(names);
        return this;
    }

    /** Its connections count so against the node's file descriptors from now on. */
    public ClientAcceptor withUse(DescriptorBudget.Use other) {
        use = other;
        return this;
    }

    /** For a protocol that asks for TLS in plain text. All further bytes pass TLS. The port must have certificates. */
    public void startTls(Channel channel) {
        new Handshake(channel).handlers().reversed().forEach(channel.pipeline()::addFirst);
    }

    public PortSecurity security() {
        return security;
    }

    @Override
    public boolean admit(Channel channel) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress remote)) {
            return false;
        }
        InetAddress client = remote.getAddress();
        if (!connections.tryAcquire(client)) {
            log.refused(remote, "the port is full, or this address has its share");
            return false;
        }
        Optional<Runnable> release = security.descriptors().tryAcquire(client, use, connections::isProxy);
        if (release.isEmpty()) {
            connections.release(client);
            log.refused(remote, "the node has " + FileDescriptors.SHORTAGE + " for more clients");
            return false;
        }
        Place place = new Place(client);
        channel.attr(PLACE).set(place);
        channel.closeFuture().addListener(closed -> {
            place.leave();
            release.get().run();
        });
        RequestPace pace = new RequestPace(security.limits(), place::isTooSlow,
                () -> log.refused(remote, "its request is too slow while the port is nearly full"));
        channel.attr(PACE).set(pace);
        channel.pipeline().addLast(new FirstByte(pace));
        return true;
    }

    /** Of a connection that an acceptor has admitted. */
    public static Place placeOf(Channel channel) {
        return channel.attr(PLACE).get();
    }

    /** What the client has asked for in its handshake (SNI), in lower case. */
    public static Optional<String> serverNameOf(Channel channel) {
        return Optional.ofNullable(channel.attr(SERVER_NAME).get());
    }

    /**
     * Begins to measure the requests of a connection that an acceptor has admitted. Does nothing for other connections.
     *
     * @param consumer of the decoded requests
     */
    public static void watchRequests(ChannelHandlerContext consumer) {
        RequestPace pace = consumer.channel().attr(PACE).getAndSet(null);
        if (pace != null) {
            consumer.pipeline().addBefore(consumer.name(), null, pace);
        }
    }

    /** For a connection whose owner measures each of its streams from now on. */
    public static void unwatchRequests(Channel channel) {
        if (channel.pipeline().get(RequestPace.class) != null) {
            channel.pipeline().remove(RequestPace.class);
        }
    }

    /** Tells TLS from plain text, and steps aside. */
    private final class FirstByte extends ChannelInboundHandlerAdapter {

        private final RequestPace pace;

        FirstByte(RequestPace pace) {
            this.pace = pace;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            pace.begin(context.channel());
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (security.certificates().isPresent() && bytes.isReadable()
                    && bytes.getByte(bytes.readerIndex()) == HANDSHAKE_RECORD) {
                // Each is put right behind this handler, so the guard comes last.
                new Handshake(context.channel()).handlers().reversed()
                        .forEach(handler -> context.pipeline().addAfter(context.name(), null, handler));
            }
            context.fireChannelRead(message);
            if (!context.isRemoved()) {
                context.pipeline().remove(this);
            }
        }
    }

    private final class Handshake implements HandshakeGuard.Steps {

        private final Channel channel;
        private final HandshakeSlots.Slot slot;

        Handshake(Channel channel) {
            this.channel = channel;
            this.slot = handshakes.take(placeOf(channel).client, () -> {
                log.refused(channel.remoteAddress(), "too many handshakes are in progress");
                TlsChannels.abort(channel);
            });
        }

        List<ChannelHandler> handlers() {
            return List.of(new NamedTls(channel, security.certificates().orElseThrow(), protocols),
                    new HandshakeGuard(security.limits().handshakeTimeoutMillis(), this));
        }

        @Override
        public void ended() {
            slot.close();
        }

        @Override
        public void failed(ChannelHandlerContext context, String reason) {
            log.refused(context.channel().remoteAddress(), reason);
        }
    }

    /** Chooses the certificate by the name that the client asks for. */
    private static final class NamedTls extends SniHandler {

        private static final int MAX_HELLO_BYTES = 16 << 10;
        /** The guard has one deadline for all steps. */
        private static final long NO_TIMEOUT = 0;

        private final Executor threads;

        NamedTls(Channel channel, ServerCertificates certificates, List<String> protocols) {
            super((String name, Promise<SslContext> chosen) -> {
                String host = name != null ? name : ((InetSocketAddress) channel.localAddress()).getAddress().getHostAddress();
                // Meanwhile nothing is read, so nothing piles up.
                channel.config().setAutoRead(false);
                certificates.handshakeThreads().execute(() -> {
                    try {
                        chosen.setSuccess(certificates.contextFor(host, protocols));
                    } catch (SSLException | RuntimeException e) {
                        // The handler looks again when the channel closes, and would then fail where nobody listens.
                        if (channel.isActive()) {
                            chosen.setFailure(e);
                        } else {
                            chosen.setSuccess(null);
                        }
                    }
                });
                return chosen;
            }, MAX_HELLO_BYTES, NO_TIMEOUT);
            threads = certificates.handshakeThreads();
        }

        @Override
        protected void replaceHandler(ChannelHandlerContext context, String name, SslContext chosen) throws Exception {
            if (context.channel().isActive()) {
                context.channel().attr(SERVER_NAME).set(name);
                super.replaceHandler(context, name, chosen);
                context.channel().config().setAutoRead(true);
            }
        }

        @Override
        protected SslHandler newSslHandler(SslContext chosen, ByteBufAllocator allocator) {
            SslHandler tls = chosen.newHandler(allocator, threads);
            tls.setHandshakeTimeoutMillis(NO_TIMEOUT);
            return tls;
        }
    }
}
