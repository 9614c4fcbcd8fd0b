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
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The links of one event loop to one {@link PortRelay}. They outlive the connections that they carry. Only for that loop. */
public final class LinkPool {

    /** A relay that has declined a link is asked again after this time, because it may have been upgraded. */
    public static final long DECLINED_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** Handshakes that all begin together would all end late, and a relay has few slots for them. */
    public static final int MAX_HANDSHAKES = 8;

    private static final Logger LOG = LoggerFactory.getLogger(LinkPool.class);
    private static final int MAX_IDLE_LINKS = 256;
    /** A relay takes no more connections. */
    private static final int MAX_WAITING_CALLS = PortRelay.MAX_CONNECTIONS;

    public enum Outcome {
        CONNECTED,
        /** Nothing has been sent to the server. */
        FAILED,
        /** The relay takes no link, so the caller needs a {@link RelayCall}. */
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

        void succeed(Channel connection) {
            if (outcome.isDone()) {
                connection.close();
            } else {
                attach.accept(connection);
                end(Outcome.CONNECTED);
            }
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
    private final Set<OutgoingLink> starting = new HashSet<>();
    /** The most recently used is last and is taken first, so that spare links expire. */
    private final SequencedSet<OutgoingLink> idle = new LinkedHashSet<>();
    private final SequencedSet<Call> waiting = new LinkedHashSet<>();
    private int links;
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
        if (isDeclined() || waiting.size() >= MAX_WAITING_CALLS) {
            return loop.newSucceededFuture(isDeclined() ? Outcome.DECLINED : Outcome.FAILED);
        }
        Call call = new Call(target, attach, loop.newPromise());
        Future<?> timeout = loop.schedule(() -> call.end(Outcome.FAILED), timeoutNanos, TimeUnit.NANOSECONDS);
        call.outcome.addListener(ended -> {
            timeout.cancel(false);
            waiting.remove(call);
        });
        waiting.addLast(call);
        dispatch();
        return call.outcome;
    }

    /** Opens a link if there is none, so that the first request finds the code of TLS loaded on both nodes. */
    public void warmUp() {
        if (isEmpty() && !isDeclined()) {
            startLink();
        }
    }

    public boolean isEmpty() {
        return links == 0;
    }

    private boolean isDeclined() {
        return clock.nanos() - declinedUntilNanos < 0;
    }

    /** A call takes the first link that is free, whether new or used. */
    private void dispatch() {
        while (!waiting.isEmpty() && !idle.isEmpty()) {
            OutgoingLink link = idle.removeLast();
            if (link.isUsable()) {
                link.open(waiting.removeFirst());
            } else {
                link.abort();
            }
        }
        while (isDeclined() && !waiting.isEmpty()) {
            waiting.removeFirst().end(Outcome.DECLINED);
        }
        while (starting.size() < Math.min(waiting.size(), MAX_HANDSHAKES)) {
            startLink();
        }
    }

    private void startLink() {
        OutgoingLink link = new OutgoingLink(this, timeoutNanos);
        links++;
        starting.add(link);
        tls.linkEngines().thenAccept(made -> loop.execute(() -> made.ifPresentOrElse(engines -> dial(link, engines), () -> {
            declined("this node has no engine for it");
            closed(link);
        })));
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
            closed(link);
        } else {
            connected.channel().closeFuture().addListener(done -> loop.execute(() -> closed(link)));
        }
    }

    void addIdle(OutgoingLink link) {
        starting.remove(link);
        idle.addLast(link);
        dispatch();
        if (idle.size() > MAX_IDLE_LINKS) {
            idle.removeFirst().abort();
        }
    }

    void declined(String reason) {
        LOG.debug("the relay at {} gets no link: {}", relay, reason);
        declinedUntilNanos = clock.nanos() + DECLINED_NANOS;
    }

    private void closed(OutgoingLink link) {
        links--;
        idle.remove(link);
        if (starting.remove(link) && !isDeclined() && !waiting.isEmpty()) {
            waiting.removeFirst().end(Outcome.FAILED);
        } else if (link.call() != null) {
            // The others may have died with it.
            List.copyOf(idle).forEach(Link::abort);
            repeat(link.call());
        }
        dispatch();
    }

    /** The failure of a kept link tells nothing about the server. Links that are busy now may fail the call again. */
    private void repeat(Call call) {
        if (!call.outcome.isDone()) {
            waiting.addFirst(call);
        }
    }
}
