package io.lazuli.storage.store.raft.transport;

import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import io.lazuli.kernel.Greeting;
import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one connection from this node to one peer, shared by all groups: requests go out in the order of the calls. It is
 * opened when somebody asks for it and reopened by the next who asks after it broke (a pause after each failure). Every
 * call ends: with its response, its own time-out, or the end of the connection. Bounded: bytes that wait to be written
 * (further calls fail), and through the time-outs the calls that wait for a response.
 *
 * <pre>
 *   down --connect--> connecting --peer's handshake--> live --close, silence--> down
 *                         └--failure--> down (pause)
 * </pre>
 */
final class PeerLink {

    /** What others want to know of the connection; called on the event loop. */
    interface Events {

        void live();

        /** An attempt to connect has found the port closed. */
        void refused();

        /** The peer says that this node's store is an older copy. @param told the start that it was told */
        void outdated(StoreStart told);
    }

    private static final Logger log = LoggerFactory.getLogger(PeerLink.class);
    static final long PAUSE_AFTER_FAILURE_MILLIS = 100;
    private static final long PAUSE_AFTER_FAILURE_NANOS = TimeUnit.MILLISECONDS.toNanos(PAUSE_AFTER_FAILURE_MILLIS);
    /**
     * When a call times out and nothing was received for this long after it or an earlier one was sent, the connection
     * counts as broken. TCP alone takes minutes to notice that the network is cut.
     */
    private static final long MAX_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);
    /** A peer that does not speak as this node does is tried again all the time, and complained of so often. */
    private static final long COMPLAIN_AGAIN_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long NOTHING_SENT = Long.MIN_VALUE;

    private final Endpoint peer;
    /** Differs from the name {@link #peer} after a move. */
    private final Endpoint address;
    private final String selfAddress;
    private final RaftSettings settings;
    private final long greetingTimeoutMillis;
    private final Vertx vertx;
    private final Function<Endpoint, Future<NetSocket>> connector;
    private final Starts starts;
    /** Where callbacks run that name no executor of their own or whose executor has stopped. */
    private final Executor fallback;
    private final Events events;

    private volatile Live live;
    /** Whether the last attempt to connect ended without any answer, so that whoever cannot wait need not. */
    private volatile boolean silent;
    /** Guarded by {@code this}, as are the four below. */
    private CompletableFuture<Live> connecting;
    private long notBeforeNanos;
    private boolean closed;
    private String complaint = "";
    private long complainedNanos;

    PeerLink(
            Endpoint peer, String selfAddress, RaftSettings settings, long greetingTimeoutMillis, Vertx vertx,
            Function<Endpoint, Future<NetSocket>> connector, Starts starts, Executor fallback, Events events) {
        this.peer = peer;
        this.address = RaftTransport.endpoint(settings.moved().addressOf(peer.toString()));
        this.selfAddress = selfAddress;
        this.settings = settings;
        this.greetingTimeoutMillis = greetingTimeoutMillis;
        this.vertx = vertx;
        this.connector = connector;
        this.starts = starts;
        this.fallback = fallback;
        this.events = events;
        this.notBeforeNanos = System.nanoTime();
    }

    boolean isLive() {
        return live != null;
    }

    /** Whether the peer did not even refuse when it was tried last. */
    boolean isSilent() {
        return silent;
    }

    /** Begins to connect unless that is done, under way or too soon after a failure. */
    CompletableFuture<Live> connect() {
        CompletableFuture<Live> attempt;
        synchronized (this) {
            Live current = live;
            if (current != null) {
                return CompletableFuture.completedFuture(current);
            }
            if (connecting != null) {
                return connecting;
            }
            if (closed || System.nanoTime() - notBeforeNanos < 0) {
                return CompletableFuture.failedFuture(new RemotingException("no connection to " + peer));
            }
            attempt = new CompletableFuture<>();
            connecting = attempt;
        }
        connector.apply(address).onComplete(connected -> {
            if (connected.failed()) {
                boolean refused = isRefusal(connected.cause());
                silent = !refused;
                failed(attempt, connected.cause());
                if (refused) {
                    events.refused();
                }
            } else {
                new Live(connected.result(), attempt).begin();
            }
        });
        return attempt;
    }

    /** Sends {@code request}, first connecting if need be. The callback never runs in the caller's thread. */
    void call(Message request, InvokeCallback callback, long timeoutMillis) throws RemotingException {
        Live current = live;
        if (current != null) {
            current.send(request, callback, timeoutMillis);
            return;
        }
        connect().whenComplete((connected, failure) -> {
            if (failure == null) {
                try {
                    connected.send(request, callback, timeoutMillis);
                    return;
                } catch (RemotingException e) {
                    complete(callback, null, e);
                    return;
                }
            }
            complete(callback, null, failure);
        });
    }

    /** Ends calls that are over time; called a few times a second. */
    void sweep(long nowNanos) {
        Live current = live;
        if (current != null) {
            current.sweep(nowNanos);
        }
    }

    void disconnect(String reason) {
        Live current = live;
        if (current != null) {
            current.end(reason);
        }
    }

    void close() {
        CompletableFuture<Live> attempt;
        synchronized (this) {
            closed = true;
            attempt = connecting;
        }
        disconnect("closing");
        if (attempt != null) {
            attempt.completeExceptionally(new RemotingException("closing"));
        }
    }

    /**
     * The machine answers, but no process listens: the peer's has ended. Netty's time-out is a subclass of the same exception,
     * and comes long before the kernel's. The message tells nothing, because it is in the language of the process.
     */
    private static boolean isRefusal(Throwable cause) {
        return cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException);
    }

    private void failed(CompletableFuture<Live> attempt, Throwable cause) {
        synchronized (this) {
            connecting = null;
            notBeforeNanos = System.nanoTime() + PAUSE_AFTER_FAILURE_NANOS;
        }
        log.debug("cannot connect to {}: {}", peer, cause.toString());
        attempt.completeExceptionally(new RemotingException("cannot connect to " + peer + ": " + cause));
    }

    private synchronized void complain(String reason) {
        long now = System.nanoTime();
        if (!reason.equals(complaint) || now - complainedNanos >= COMPLAIN_AGAIN_NANOS) {
            complaint = reason;
            complainedNanos = now;
            log.warn("disconnected from {}: {}", peer, reason);
        }
    }

    private void complete(InvokeCallback callback, Object result, Throwable failure) {
        Executor executor = callback.executor();
        try {
            (executor != null ? executor : fallback).execute(() -> callback.complete(result, failure));
        } catch (RejectedExecutionException stopped) {
            try {
                fallback.execute(() -> callback.complete(result, failure));
            } catch (RejectedExecutionException alsoStopped) {
                callback.complete(result, failure);
            }
        }
    }

    private static final class Call {
        final InvokeCallback callback;
        final String request;
        final long sentNanos;
        final long deadlineNanos;

        Call(InvokeCallback callback, Message request, long timeoutMillis) {
            this.callback = callback;
            this.request = request.getClass().getSimpleName();
            this.sentNanos = System.nanoTime();
            this.deadlineNanos = sentNanos + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        }
    }

    /** One connection from its opening to its end. */
    final class Live {

        private final NetSocket socket;
        private final CompletableFuture<Live> attempt;
        private final Frames frames = new Frames(settings.maxFrameBytes());
        private final StoreStart told = starts.own();
        private final Map<Integer, Call> pending = new ConcurrentHashMap<>();
        private final AtomicInteger nextCall = new AtomicInteger();
        /** The peer's bytes until its handshake is whole, then null. Used on the event loop only. */
        private Buffer handshake = Buffer.buffer();
        /** When the first call was sent since something was received; {@link #NOTHING_SENT} if none was. */
        private volatile long unansweredSinceNanos = NOTHING_SENT;
        private volatile boolean ended;

        private Live(NetSocket socket, CompletableFuture<Live> attempt) {
            this.socket = socket;
            this.attempt = attempt;
        }

        private void begin() {
            socket.setWriteQueueMaxSize(RaftTransport.MAX_QUEUED_BYTES);
            socket.handler(this::received);
            socket.closeHandler(closed -> end("closed by the peer"));
            socket.exceptionHandler(failure -> {
                if (failure instanceof SSLException && !ended) {
                    complain(failure.getMessage());
                }
                end(failure.toString());
            });
            socket.write(Handshake.encode(settings.cloudName(), starts.formatLevel(), selfAddress, told, false));
            // The peer may never answer: a stopped process still accepts connections.
            attempt.orTimeout(greetingTimeoutMillis, TimeUnit.MILLISECONDS).whenComplete((connected, failure) -> {
                if (failure != null) {
                    // Whoever hangs up is there.
                    silent = failure instanceof TimeoutException;
                    end("no handshake: " + failure);
                }
            });
        }

        private void received(Buffer chunk) {
            unansweredSinceNanos = NOTHING_SENT;
            try {
                if (handshake == null) {
                    frames.read(chunk, 0, this::response);
                    return;
                }
                handshake.appendBuffer(chunk);
                Optional<Greeting> greeting = Handshake.decode(handshake, settings.cloudName());
                if (greeting.isPresent()) {
                    Handshake.requireTogether(greeting.get(), starts.formatLevel());
                    meet(greeting.get());
                }
            } catch (ProtocolViolation e) {
                complain(e.getMessage());
                end(e.getMessage());
            }
        }

        /** A new start of the peer's store is written down before it is asked anything. */
        private void meet(Greeting greeting) throws ProtocolViolation {
            if (Handshake.saysOutdated(greeting)) {
                events.outdated(told);
                throw new ProtocolViolation("this node's store is an older copy than the one that the peer knows");
            }
            StoreStart start = Handshake.start(greeting);
            Starts.Verdict verdict = starts.judge(peer.toString(), start);
            if (verdict != Starts.Verdict.NEW) {
                greeted(greeting, verdict);
                return;
            }
            socket.pause();
            vertx.<Starts.Verdict>executeBlocking(() -> starts.learn(peer.toString(), start)).onComplete(learned -> {
                try {
                    if (learned.failed()) {
                        throw new ProtocolViolation("the peer's start cannot be written down: " + learned.cause());
                    }
                    if (!ended) {
                        greeted(greeting, learned.result());
                        socket.resume();
                    }
                } catch (ProtocolViolation e) {
                    complain(e.getMessage());
                    end(e.getMessage());
                }
            });
        }

        private void greeted(Greeting greeting, Starts.Verdict verdict) throws ProtocolViolation {
            if (verdict == Starts.Verdict.OUTDATED) {
                throw new ProtocolViolation("the peer runs on an older copy of its store");
            }
            Buffer rest = handshake;
            handshake = null;
            becomeLive();
            frames.read(rest, greeting.lengthBytes(), this::response);
        }

        private void becomeLive() {
            synchronized (PeerLink.this) {
                if (ended || closed) {
                    return;
                }
                live = this;
                connecting = null;
                silent = false;
            }
            log.debug("connected to {}", peer);
            attempt.complete(this);
            events.live();
        }

        private void response(FrameType type, int call, byte[] body) throws ProtocolViolation {
            if (type.isRequest()) {
                throw new ProtocolViolation("a request where a response is due");
            }
            Call waiting = pending.remove(call);
            if (waiting != null) {
                complete(waiting.callback, type.parse(body), null);
            }
        }

        void send(Message request, InvokeCallback callback, long timeoutMillis) throws RemotingException {
            int number = nextCall.incrementAndGet();
            Buffer frame;
            try {
                frame = Frames.encode(number, request, settings.maxFrameBytes());
            } catch (IllegalArgumentException tooLarge) {
                throw new RemotingException(tooLarge);
            }
            if (socket.writeQueueFull()) {
                throw new RemotingException("too much waits to be sent to " + peer);
            }
            Call call = new Call(callback, request, timeoutMillis);
            pending.put(number, call);
            if (unansweredSinceNanos == NOTHING_SENT) {
                unansweredSinceNanos = call.sentNanos;
            }
            if (ended) {
                if (pending.remove(number) != null) {
                    throw new RemotingException("no connection to " + peer);
                }
                return;
            }
            socket.write(frame);
        }

        private void sweep(long nowNanos) {
            long unansweredSince = unansweredSinceNanos;
            boolean silent = unansweredSince != NOTHING_SENT && nowNanos - unansweredSince > MAX_SILENCE_NANOS;
            for (Map.Entry<Integer, Call> entry : pending.entrySet()) {
                Call call = entry.getValue();
                if (nowNanos - call.deadlineNanos >= 0 && pending.remove(entry.getKey()) != null) {
                    complete(call.callback, null, new InvokeTimeoutException(call.request + " to " + peer + " timed out"));
                    if (silent) {
                        end("nothing heard from the peer");
                    }
                }
            }
        }

        private void end(String reason) {
            synchronized (PeerLink.this) {
                if (ended) {
                    return;
                }
                ended = true;
                if (live == this) {
                    live = null;
                    log.info("connection to {} ended: {}", peer, reason);
                }
            }
            socket.close();
            if (!attempt.isDone() || attempt.isCompletedExceptionally()) {
                failed(attempt, new RemotingException(reason));
            }
            for (Integer number : new ArrayList<>(pending.keySet())) {
                Call call = pending.remove(number);
                if (call != null) {
                    complete(call.callback, null, new RemotingException("connection to " + peer + " ended: " + reason));
                }
            }
        }
    }
}
