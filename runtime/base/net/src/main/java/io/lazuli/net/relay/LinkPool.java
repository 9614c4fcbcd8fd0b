package io.lazuli.net.relay;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.listen.KeepAlive;
import io.lazuli.net.listen.PeerAcceptor;
import io.lazuli.net.tls.LinkEngines;
import io.lazuli.net.tls.NodeTls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The links of one event loop to one {@link PortRelay}. They outlive the connections that they carry. Only for that loop. */
public final class LinkPool {

    /** A relay that has declined a link is asked again after this time, because it may have been upgraded. */
    public static final long DECLINED_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final Logger LOG = LoggerFactory.getLogger(LinkPool.class);
    private static final int MAX_CONNECTIONS_PER_LINK = 1_024;
    /** A relay takes no more connections. */
    private static final int MAX_LINKS = PortRelay.MAX_CONNECTIONS / MAX_CONNECTIONS_PER_LINK;

    public enum Outcome {
        CONNECTED,
        /** Nothing has been sent to the server. */
        FAILED,
        /** The relay takes no link, or none for TCP ports, so the caller needs a {@link RelayCall}. */
        DECLINED
    }

    /** One attempt to reach a server. */
    static final class Call {

        private final LinkTarget target;
        private final Consumer<Channel> attach;
        private final Promise<Outcome> outcome;

        private Call(LinkTarget target, Consumer<Channel> attach, Promise<Outcome> outcome) {
            this.target = target;
            this.attach = attach;
            this.outcome = outcome;
        }

        LinkTarget target() {
            return target;
        }

        boolean isWaiting() {
            return !outcome.isDone();
        }

        void succeed(Channel connection) {
            attach.accept(connection);
            end(Outcome.CONNECTED);
        }

        void end(Outcome result) {
            outcome.trySuccess(result);
        }
    }

    private final EventLoop loop;
    private final NodeTls tls;
    private final HostPort relay;
    private final Clock clock;
    private final long timeoutNanos;
    private final Function<Consumer<Channel>, ChannelFuture> dial;
    /** Those that are not retired. The first with room is taken, so that spare links expire. */
    private final List<OutgoingLink> links = new ArrayList<>();
    private long declinedUntilNanos;

    /**
     * Opens no link yet.
     *
     * @param timeoutNanos from a call until the relay has reached the server
     * @param dial connects to the relay on this loop, and lets its argument add the handlers
     */
    public LinkPool(EventLoop loop, NodeTls tls, HostPort relay, Clock clock, long timeoutNanos,
            Function<Consumer<Channel>, ChannelFuture> dial) {
        this.loop = loop;
        this.tls = tls;
        this.relay = relay;
        this.clock = clock;
        this.timeoutNanos = timeoutNanos;
        this.dial = dial;
        declinedUntilNanos = clock.nanos();
    }

    /**
     * Asks the relay for a connection. No byte of the server is read before the result's listeners have run.
     *
     * @param attach gets the connection when the relay has reached the server
     */
    public Future<Outcome> connect(LinkTarget target, Consumer<Channel> attach) {
        Call call = new Call(target, attach, loop.newPromise());
        Future<?> timeout = loop.schedule(() -> call.end(Outcome.FAILED), timeoutNanos, TimeUnit.NANOSECONDS);
        call.outcome.addListener(ended -> timeout.cancel(false));
        dispatch(call);
        return call.outcome;
    }

    /** Opens a link if there is none, so that the first request finds the code of TLS loaded on both nodes. */
    public void warmUp() {
        if (isEmpty() && !isDeclined()) {
            startLink();
        }
    }

    public boolean isEmpty() {
        return links.isEmpty();
    }

    private boolean isDeclined() {
        return clock.nanos() - declinedUntilNanos < 0;
    }

    private void dispatch(Call call) {
        List.copyOf(links).stream().filter(OutgoingLink::isOutdated).forEach(OutgoingLink::retire);
        for (OutgoingLink link : links) {
            if (link.load() < MAX_CONNECTIONS_PER_LINK) {
                link.open(call);
                return;
            }
        }
        if (isDeclined() || links.size() >= MAX_LINKS) {
            call.end(isDeclined() ? Outcome.DECLINED : Outcome.FAILED);
        } else {
            startLink().open(call);
        }
    }

    private OutgoingLink startLink() {
        OutgoingLink link = new OutgoingLink(this, timeoutNanos);
        links.add(link);
        tls.linkEngines().thenAccept(made -> loop.execute(() -> made.ifPresentOrElse(engines -> dial(link, engines), () -> {
            declined("this node has no engine for it");
            remove(link);
        })));
        return link;
    }

    private void dial(OutgoingLink link, LinkEngines engines) {
        ChannelFuture connected = dial.apply(socket -> {
            KeepAlive.enable(socket);
            PeerAcceptor.offerLink(socket, tls, engines, relay);
            socket.pipeline().addLast(link);
        });
        if (connected.cause() != null) {
            // If no socket could be made, none is ever closed.
            LOG.debug("no link to {}: {}", relay, connected.cause().toString());
            remove(link);
        } else {
            connected.channel().closeFuture().addListener(done -> loop.execute(() -> remove(link)));
        }
    }

    void declined(String reason) {
        LOG.debug("the relay at {} gets no link: {}", relay, reason);
        declinedUntilNanos = clock.nanos() + DECLINED_NANOS;
    }

    /** The failure of a kept link tells nothing about the servers, so its calls are repeated. */
    void remove(OutgoingLink link) {
        links.remove(link);
        for (Call call : link.takeCalls()) {
            if (link.wasReady() || isDeclined()) {
                dispatch(call);
            } else {
                call.end(Outcome.FAILED);
            }
        }
    }
}
