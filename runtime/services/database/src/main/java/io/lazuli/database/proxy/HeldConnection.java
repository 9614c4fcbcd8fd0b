package io.lazuli.database.proxy;

import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.Topology.Route;
import io.lazuli.net.listen.TlsChannels;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The second step of a connection: it offers the startup message to servers until one answers. The client has heard nothing so
 * far, so it notices no change of the server.
 */
final class HeldConnection extends ChannelInboundHandlerAdapter implements DatabaseProxy.Follower {

    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long MAX_PAUSE_MILLIS = 1_000;
    /** Then another server is tried. Only a new route replaces a silent primary. */
    private static final long STANDBY_TIMEOUT_MILLIS = 2_000;

    private final DatabaseProxy proxy;
    private final Entrance entrance;
    private final Channel client;
    private final Startup startup;
    private final Set<ServerAddress> failed = new HashSet<>();
    private final List<ScheduledFuture<?>> deadlines = new ArrayList<>();
    private long pauseMillis = FIRST_PAUSE_MILLIS;
    private String obstacle = "this node has not heard of it";
    private boolean awaitsName = true;
    private Attempt attempt;
    private boolean ended;

    /** It takes over the place that {@link DatabaseProxy#tryHold} has given. */
    HeldConnection(DatabaseProxy proxy, Entrance entrance, Channel client, Startup startup) {
        this.proxy = proxy;
        this.entrance = entrance;
        this.client = client;
        this.startup = startup;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        long holdMillis = proxy.settings().holdTimeoutMillis();
        deadlines.add(Connections.after(holdMillis, client,
                () -> refuse(Farewell.waitedTooLong(startup.database(), holdMillis, obstacle))));
        deadlines.add(Connections.after(proxy.nameTimeoutMillis(), client, () -> {
            awaitsName = false;
            review();
        }));
        proxy.follow(this, client.eventLoop());
        client.closeFuture().addListener(closed -> end());
        review();
    }

    @Override
    public void review() {
        if (ended) {
            return;
        }
        String name = startup.routeName(proxy.topology().routes());
        Optional<Route> route = proxy.route(name);
        if (attempt != null && !attempt.isWanted()) {
            abandon();
        }
        if (proxy.phase() != DatabaseProxy.Phase.SERVING) {
            refuse(Farewell.STOPPING);
        } else if (route.isEmpty() && !awaitsName) {
            refuse(Farewell.unknown(startup.database()));
        } else if (route.isPresent() && attempt == null) {
            obstacle = route.get().draining() ? "it is switching over" : "it has no primary";
            Destination.choose(name, route.get(), entrance.port(), failed, ThreadLocalRandom.current().nextInt())
                    .ifPresent(destination -> new Attempt(destination).begin());
        }
    }

    /** Every server asks for a password, so a client has nothing to say yet. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        ReferenceCountUtil.release(bytes);
        refuse(Farewell.EARLY_BYTES);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Connections.fail(client, cause);
    }

    private void refuse(Farewell reason) {
        if (!ended) {
            entrance.refuse(client, reason);
            end();
        }
    }

    private void end() {
        if (!ended) {
            ended = true;
            abandon();
            deadlines.forEach(deadline -> deadline.cancel(false));
            proxy.releaseHold(startup.database());
            proxy.unfollow(this);
        }
    }

    private void abandon() {
        Attempt abandoned = attempt;
        attempt = null;
        if (abandoned != null && abandoned.server != null) {
            TlsChannels.abort(abandoned.server);
        }
    }

    /** The connection to one server, until its first answer. */
    private final class Attempt extends SimpleChannelInboundHandler<Message> {

        private final Destination destination;
        private Channel server;
        /** A server names its version of the protocol even before it says that it is starting. */
        private Optional<Message> version = Optional.empty();

        Attempt(Destination destination) {
            this.destination = destination;
        }

        void begin() {
            attempt = this;
            obstacle = "its server on " + destination.server().node() + " takes no connections";
            proxy.dialer().connect(client.eventLoop(), destination.server(), channel -> {
                server = channel;
                channel.pipeline().addLast(new LoginDecoder());
                if (!destination.primary()) {
                    deadlines.add(Connections.after(STANDBY_TIMEOUT_MILLIS, channel, this::fail));
                }
                return this;
            }).addListener((ChannelFuture connected) -> {
                if (connected.channel().isActive()) {
                    server.writeAndFlush(startup.packetFor(entrance.port()).encode());
                } else {
                    // Without a socket, Netty calls on another thread.
                    client.eventLoop().execute(this::fail);
                }
            });
        }

        boolean isWanted() {
            return proxy.route(destination.database()).filter(route -> destination.isOn(route) && !route.draining()).isPresent();
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Message message) {
            if (attempt != this || !isWanted() || message.isError(Farewell.CANNOT_CONNECT_NOW)) {
                fail();
            } else if (message.type() == Message.NEGOTIATE_VERSION) {
                version = Optional.of(message);
            } else {
                attempt = null;
                version.ifPresent(first -> client.write(first.encode()));
                new Session(proxy, destination, client, server).takeOver(HeldConnection.this, this, message);
                end();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            fail();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            Connections.fail(server, cause);
        }

        private void fail() {
            if (attempt != this) {
                return;
            }
            abandon();
            if (destination.primary()) {
                failed.clear();
                Connections.after(pauseMillis, client, HeldConnection.this::review);
                pauseMillis = Math.min(MAX_PAUSE_MILLIS, 2 * pauseMillis);
            } else {
                failed.add(destination.server());
                review();
            }
        }
    }
}
