package io.lazuli.gateway;

import io.lazuli.gateway.http.ForwardedHeaders;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.routing.Affinity;
import io.lazuli.gateway.routing.Attempts;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.gateway.routing.ServedRole;
import io.lazuli.gateway.routing.Upstream;
import io.lazuli.host.WebInstance;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The upstream side of one request. It owns the chosen instance and the connection to it, moves bytes both ways with back
 * pressure, and decides whether a failed attempt is retried. Runs on the client's event loop.
 */
final class RequestForwarder {

    /** Is called synchronously, and may call the forwarder again. */
    interface Listener {

        /** The listener must now send the request or leave the upstream. */
        void connected();

        /** Follows a connect that ended later, because no read of the client flushes the request then. */
        void flushRequest();

        /** The instance is released, and the request needs a new attempt. */
        void attemptAbandoned();

        /** The listener may change the head before it is passed on. */
        void headReceived(HttpResponse head, boolean interim);

        void answerCompleted();

        /** The instance has closed a WebSocket. */
        void endStream();

        /** The request cannot be retried. */
        void instanceFailed(String reason);

        /** The same after an RST_STREAM of HTTP/2. */
        void streamReset(long errorCode);
    }

    private final ProxyLoop loop;
    private final Downstream client;
    private final RequestHead request;
    private final RouteTable.Match match;
    private final Expectation expectation;
    private final ReplayBuffer replay;
    private final AnswerRelay answer;
    private final long startNanos;
    private final Listener listener;
    /** Null if the role has none. */
    private final Affinity affinity;
    private final Attempts attempts = new Attempts();
    /** Both are set during an attempt. */
    private Upstream upstream;
    private UpstreamConnection connection;
    private boolean connectionWasKept;
    private boolean askedOtherVersion;
    private boolean answerWasPaused;

    RequestForwarder(ProxyLoop loop, Downstream client, RequestHead request, RouteTable.Match match, boolean https,
            Expectation expectation, ReplayBuffer replay, AnswerRelay answer, long startNanos, Listener listener) {
        this.loop = loop;
        this.client = client;
        this.request = request;
        this.match = match;
        this.expectation = expectation;
        this.replay = replay;
        this.answer = answer;
        this.startNanos = startNanos;
        this.listener = listener;
        affinity = match.role().cookieName().isEmpty() ? null
                : new Affinity(match.role(), request.headers(), https, ThreadLocalRandom.current()::nextInt);
    }

    /** Chooses the instance of the next attempt. Returns false if none is to be tried now. */
    boolean acquire(ServedRole role, long nowNanos) {
        upstream = attempts.acquire(role, affinity, nowNanos);
        return upstream != null;
    }

    /** Returns for how long the lack of an instance has kept the request from being sent. */
    long waitedNanos(long nowNanos) {
        return attempts.waitedNanos(nowNanos);
    }

    /** Whether another instance may get the request, although this one may have it. */
    boolean mayRepeat() {
        return !replay.discarded();
    }

    /** The instance of the current attempt. */
    Upstream upstream() {
        return upstream;
    }

    /** With a pooled connection, this calls {@link Listener#connected} before it returns. */
    void connect(long nowNanos) {
        // Kept connections may have died together with the one that failed.
        connection = attempts.sends() == 0 ? loop.pool.take(upstream, nowNanos) : null;
        connectionWasKept = connection != null;
        if (connectionWasKept) {
            listener.connected();
            return;
        }
        UpstreamConnection created = new UpstreamConnection();
        connection = created;
        loop.dialer.connect(upstream.listed(), upstream.id().port(), created::attach, () -> connectEnded(created));
    }

    private void connectEnded(UpstreamConnection created) {
        if (connection != created) {
            return;
        }
        if (created.isActive()) {
            listener.connected();
            listener.flushRequest();
        } else {
            tryAnother();
        }
    }

    /**
     * Writes the head, and the body so far.
     *
     * @param entities whether the role has entities, whose commands are never repeated
     */
    void send(boolean entities, CharSequence principalLines, boolean bodyBegun, long nowNanos) {
        WebInstance instance = upstream.listed();
        String strippedPrefix = match.strippedPrefix();
        attempts.sent();
        client.progressed();
        connection.serve(this, request);
        expectation.sendingTo(instance, entities, bodyBegun, nowNanos);
        if (instance.handler()) {
            ForwardedHeaders.addForHandler(request, instance, strippedPrefix, match.routePrefix());
        }
        loop.encoder.requestHead(connection.channel(), request, request.target().forInstance(strippedPrefix, instance),
                principalLines);
        if (request.bodyBytes() != 0) {
            client.resumeBody();
            forward(replay.content(), client.requestComplete());
        }
        if (!request.idempotent() || entities || request.bodyBytes() > loop.limits.replayBodyBytes()
                || attempts.sends() == Attempts.MAX_SENDS) {
            replay.discard();
        }
    }

    /** Writes a part of the body, or bytes of a WebSocket. */
    void forward(ByteBuf content, boolean last) {
        if (answer.tunnel()) {
            answer.received(content.readableBytes());
        }
        loop.encoder.body(connection.channel(), content, request.chunked());
        if (last && request.chunked()) {
            loop.encoder.lastChunk(connection.channel(), EmptyHttpHeaders.INSTANCE);
        }
        replay.discardIfOverLimit();
        if (!last && connection.congested()) {
            client.pauseBody();
        }
    }

    void flushRequest() {
        connection.channel().flush();
    }

    long backlogBytes() {
        return connection.backlogBytes();
    }

    void upstreamDrained() {
        client.progressed();
        client.resumeBody();
    }

    void answerReceived(Object message) {
        if (message instanceof HttpResponse head) {
            int status = head.status().code();
            if (status == HttpResponseStatus.NOT_FOUND.code() && askOtherVersion()) {
                return;
            }
            headReceived(head, status);
        }
        switch (answer.pass(message)) {
            case MORE -> {
                if (client.congested()) {
                    answerWasPaused = true;
                    connection.reading(false);
                }
            }
            case COMPLETE -> {
                long nowNanos = loop.nowNanos();
                // After a pause the instance may have finished long ago, and its idle time runs since then.
                long idleSinceNanos = answerWasPaused ? startNanos : nowNanos;
                loop.pool.keep(upstream, connection, idleSinceNanos + answer.upstreamIdleNanos(), nowNanos);
                connection = null;
                listener.answerCompleted();
            }
            case INVALID -> listener.instanceFailed("sent no valid HTTP answer");
        }
    }

    private void headReceived(HttpResponse head, int status) {
        // A 100 tells the client nothing that another instance could contradict.
        if (status != HttpResponseStatus.CONTINUE.code()) {
            replay.discard();
        }
        boolean interim = status < HttpResponseStatus.OK.code() && status != HttpResponseStatus.SWITCHING_PROTOCOLS.code();
        listener.headReceived(head, interim);
        if (affinity != null && !interim && !askedOtherVersion) {
            affinity.addTo(head.headers(), upstream);
        }
    }

    /** While a static site is updated, a page of one version names files that only the instances of that version have. */
    private boolean askOtherVersion() {
        if (!upstream.listed().site() || askedOtherVersion || replay.discarded()
                || !attempts.turnToOtherVersion(loop.shared.table.role(match.role().info()), upstream, loop.nowNanos())) {
            return false;
        }
        askedOtherVersion = true;
        tryAgain();
        return true;
    }

    void flushAnswer() {
        client.progressed();
        answer.flush();
    }

    void resumeAnswer() {
        connection.reading(true);
    }

    void upstreamEnded() {
        if (answer.tunnel()) {
            listener.endStream();
        } else if (!replay.discarded() && client.isActive()) {
            // An instance may have closed a kept connection as idle. That is no reason for a browser to lose its session.
            if (affinity != null && connectionWasKept) {
                tryAgain();
            } else {
                tryAnother();
            }
        } else {
            listener.instanceFailed("closed the connection without an answer");
        }
    }

    void tryAnother() {
        attempts.failed(upstream, loop.nowNanos());
        tryAgain();
    }

    private void tryAgain() {
        leaveUpstream();
        listener.attemptAbandoned();
    }

    /** Lets the instance read the last bytes of a client that has left. */
    void closeTunnel() {
        connection.closeWhenFlushed(loop.times.streamGraceNanos());
        connection = null;
    }

    void leaveUpstream() {
        UpstreamConnection open = connection;
        connection = null;
        if (open != null) {
            open.close();
        }
        if (upstream != null) {
            upstream.release();
            upstream = null;
        }
    }
}
