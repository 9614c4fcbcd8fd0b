package io.lazuli.net.relay;

import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.Acceptor;
import io.lazuli.net.listen.ChannelListener;
import io.lazuli.net.listen.HandshakeSlots;
import io.lazuli.net.listen.KeepAlive;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.listen.PeerAcceptor;
import io.lazuli.net.listen.RefusalLog;
import io.lazuli.net.listen.TlsChannels;
import io.lazuli.net.tls.NetLimits;
import io.lazuli.net.tls.NodeTls;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.netty.util.concurrent.ScheduledFuture;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * Lets other nodes reach this node's servers, which listen on loopback. A caller proves itself by mutual TLS
 * and sends a server's port in two bytes. The relay answers with one byte when it has reached the server, and then passes
 * bytes on in both directions. So a request leaves a caller only for a server that is there.
 *
 * <p>For a server in a sandbox's own network the caller sends port 0, the two ports of {@link SandboxConnector#connect},
 * and the name of the deployment, padded with zeros. A relay without TLS takes only this form, followed by its key.
 *
 * <p>A caller may instead ask in its handshake for a {@link Link}, which carries many connections at once.
 */
public final class PortRelay {

    public static final int KEY_BYTES = 32;
    static final byte REACHED = 1;
    static final int SANDBOX = 0;
    static final int SANDBOX_PREAMBLE_BYTES = 128;

    /** Far more than all callers of a cloud open to one node; each takes two file descriptors. */
    static final int MAX_CONNECTIONS = 16_384;
    /** Of connections that have not shown the key yet. */
    private static final int MAX_KEY_CHECKS = 1_024;
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
    private static final String NO_SERVER = "it asks for no port of a server";
    private static final String FULL = MAX_CONNECTIONS + " connections are open";

    private final VertxInternal vertx;
    private final Acceptor acceptor;
    /** Empty with TLS. */
    private final byte[] key;
    private final HandshakeSlots keyChecks;
    private final IntPredicate isOfServers;
    private final SandboxConnector sandboxes;
    private final long portTimeoutMillis;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    private final RefusalLog log;
    private final ChannelListener listener;
    private final Set<IncomingLink> links = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;

    /**
     * @param name of the servers, for messages, such as {@code instances}
     * @param isOfServers whether a port on loopback is one that they get
     */
    public PortRelay(String name, Vertx vertx, NodeTls tls, HostPort bound, IntPredicate isOfServers) {
        this(name, vertx, new PeerAcceptor(name, tls), "", tls.limits(), bound, isOfServers, SandboxConnector.NONE);
    }

    /** Also takes links, and leads into sandboxes, for which {@code vertx} must have the epoll transport. */
    public PortRelay(
            String name, Vertx vertx, NodeTls tls, HostPort bound, IntPredicate isOfServers, SandboxConnector sandboxes) {
        this(name, vertx, new PeerAcceptor(name, tls, true), "", tls.limits(), bound, isOfServers, sandboxes);
    }

    private PortRelay(String name, Vertx vertx, Acceptor acceptor, String key, NetLimits limits, HostPort bound,
            IntPredicate isOfServers, SandboxConnector sandboxes) {
        this.sandboxes = sandboxes;
        this.vertx = (VertxInternal) vertx;
        this.acceptor = acceptor;
        this.key = key.getBytes(StandardCharsets.US_ASCII);
        this.keyChecks = new HandshakeSlots(MAX_KEY_CHECKS);
        this.log = new RefusalLog(name);
        this.isOfServers = isOfServers;
        this.portTimeoutMillis = 2 * limits.handshakeTimeoutMillis();
        this.listener =
                new ChannelListener(this.vertx, "the relay to " + name, bound.host(), bound.port(), false, this::accept);
    }

    /** A relay without TLS, which leads only into sandboxes. The key has {@link #KEY_BYTES} characters of ASCII. */
    public static PortRelay plain(
            String name, Vertx vertx, String key, NetLimits limits, HostPort bound, SandboxConnector sandboxes) {
        if (key.length() != KEY_BYTES) {
            throw new IllegalArgumentException("a relay's key has " + KEY_BYTES + " characters");
        }
        return new PortRelay(name, vertx, Channel::isActive, key, limits, bound, port -> true, sandboxes);
    }

    public CompletionStage<Void> listen() {
        return listener.bind();
    }

    /** Open connections go on until their servers or callers end them. */
    public CompletionStage<Void> stop() {
        stopped = true;
        links.forEach(link -> link.socket().eventLoop().execute(link::retire));
        return listener.close();
    }

    void add(IncomingLink link) {
        links.add(link);
        link.socket().closeFuture().addListener(closed -> links.remove(link));
        if (stopped) {
            link.retire();
        }
    }

    /** The result is as that of {@link SandboxConnector#connect}. */
    Future<Channel> reach(Channel caller, LinkTarget target) {
        boolean allowed = isOfServers.test(target.port());
        if (!allowed || !connections.tryAcquire()) {
            String reason = allowed ? FULL : NO_SERVER;
            log.refused(caller.remoteAddress(), reason);
            return caller.eventLoop().newFailedFuture(new IOException(reason));
        }
        Future<Channel> server = target.deployment().isEmpty() && !target.isTcp()
                ? connectToLoopback(caller.eventLoop(), target.port())
                : sandboxes.connect(caller.eventLoop(), target.deployment(), target.port(), target.innerPort());
        return server.addListener(done -> {
            if (server.isSuccess()) {
                server.getNow().closeFuture().addListener(closed -> connections.release());
            } else {
                connections.release();
            }
        });
    }

    private Future<Channel> connectToLoopback(EventLoop loop, int port) {
        Promise<Channel> server = loop.newPromise();
        new Bootstrap().group(loop).channelFactory(vertx.transport().channelFactory(false)).disableResolver()
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS).option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_RCVBUF, vertx.isNativeTransportEnabled() ? StreamEnd.SOCKET_BUFFER_BYTES : null)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(new InetSocketAddress(LoopbackPort.HOST, port)).addListener((ChannelFuture connected) -> {
                    if (connected.isSuccess()) {
                        server.setSuccess(connected.channel());
                    } else {
                        server.setFailure(connected.cause());
                    }
                });
        return server;
    }

    void join(Channel caller, Channel server, boolean endsAsWhole) {
        if (endsAsWhole) {
            RelayedConnection both = new RelayedConnection(caller);
            caller.pipeline().addLast(both.fromPeer());
            server.pipeline().addLast(both.fromProgram());
            server.config().setOption(ChannelOption.TCP_NODELAY, true);
            if (vertx.isNativeTransportEnabled()) {
                server.config().setOption(ChannelOption.SO_RCVBUF, StreamEnd.SOCKET_BUFFER_BYTES);
            }
            // A server may answer and close during an upload. The write fails then, and the answer is still read.
            server.config().setAutoClose(false).setAutoRead(true);
        } else {
            StreamEnd callerEnd = new StreamEnd();
            StreamEnd serverEnd = new StreamEnd();
            callerEnd.attach(caller);
            serverEnd.attach(server);
            callerEnd.join(serverEnd);
        }
    }

    private void accept(Channel caller) {
        if (!connections.tryAcquire()) {
            log.refused(caller.remoteAddress(), FULL);
            caller.close();
            return;
        }
        caller.closeFuture().addListener(closed -> connections.release());
        KeepAlive.enable(caller);
        if (acceptor.admit(caller)) {
            caller.pipeline().addLast(new PortReader());
        } else {
            caller.close();
        }
    }

    private final class PortReader extends ChannelInboundHandlerAdapter {

        private ScheduledFuture<?> timeout;
        private final ByteBuffer preamble = ByteBuffer.allocate(SANDBOX_PREAMBLE_BYTES + key.length);
        private Optional<HandshakeSlots.Slot> keyCheck = Optional.empty();

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            timeout = context.executor()
                    .schedule(() -> TlsChannels.abort(context.channel()), portTimeoutMillis, TimeUnit.MILLISECONDS);
            context.channel().closeFuture().addListener(closed -> timeout.cancel(false));
            if (key.length > 0 && context.channel().remoteAddress() instanceof InetSocketAddress remote) {
                keyCheck = Optional.of(keyChecks.take(remote.getAddress(), () -> TlsChannels.abort(context.channel())));
                context.channel().closeFuture().addListener(closed -> keyCheck.ifPresent(HandshakeSlots.Slot::close));
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event == PeerAcceptor.LinkOffer.AGREED) {
                timeout.cancel(false);
                context.pipeline().replace(this, null, new IncomingLink(PortRelay.this));
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            while (bytes.isReadable() && !isComplete()) {
                preamble.put(bytes.readByte());
            }
            boolean early = bytes.isReadable();
            bytes.release();
            boolean inSandbox = portAt(0) == SANDBOX;
            if (early || (isComplete() && !isOfServers.test(portAt(inSandbox ? 1 : 0)))) {
                log.refused(context.channel().remoteAddress(), NO_SERVER);
                TlsChannels.abort(context.channel());
            } else if (isComplete() && !hasKey()) {
                log.refused(context.channel().remoteAddress(), "it lacks the key");
                TlsChannels.abort(context.channel());
            } else if (isComplete() && inSandbox) {
                keyCheck.ifPresent(HandshakeSlots.Slot::close);
                connectToSandbox(context, portAt(1), portAt(2));
            } else if (isComplete()) {
                confirm(context, connectToLoopback(context.channel().eventLoop(), portAt(0)), true);
            }
        }

        private boolean isComplete() {
            return !preamble.hasRemaining() || (preamble.position() == Short.BYTES && portAt(0) != SANDBOX);
        }

        /** The short form has no room for one, so it passes only with TLS. */
        private boolean hasKey() {
            return MessageDigest.isEqual(key, Arrays.copyOfRange(preamble.array(), SANDBOX_PREAMBLE_BYTES, preamble.capacity()));
        }

        private int portAt(int index) {
            return Short.toUnsignedInt(preamble.getShort(index * Short.BYTES));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            log.refused(context.channel().remoteAddress(), cause.toString());
            TlsChannels.abort(context.channel());
        }

        private void connectToSandbox(ChannelHandlerContext context, int instancePort, int port) {
            String deployment = StandardCharsets.US_ASCII
                    .decode(preamble.duplicate().limit(SANDBOX_PREAMBLE_BYTES).position(3 * Short.BYTES)).toString();
            confirm(context, sandboxes.connect(context.channel().eventLoop(), deployment.replace("\0", ""), instancePort, port),
                    port == instancePort);
        }

        private void confirm(ChannelHandlerContext context, Future<Channel> connected, boolean endsAsWhole) {
            Channel caller = context.channel();
            connected.addListener(done -> {
                timeout.cancel(false);
                if (!connected.isSuccess() || !connected.getNow().isActive()) {
                    TlsChannels.abort(caller);
                } else if (!caller.isActive()) {
                    connected.getNow().close();
                } else {
                    context.pipeline().remove(this);
                    caller.write(caller.alloc().buffer(1).writeByte(REACHED));
                    join(caller, connected.getNow(), endsAsWhole);
                    caller.flush();
                }
            });
        }
    }
}
