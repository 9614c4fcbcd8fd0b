package io.lazuli.gateway;

import io.lazuli.gateway.http.ForwardedHeaders;
import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.routing.Affinity;
import io.lazuli.gateway.routing.Attempts;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.gateway.routing.ServedRole;
import io.lazuli.gateway.routing.Upstream;
import io.lazuli.spec.web.WebInstance;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.Http2Error;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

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

        /** A static site lacks the file. Returns whether the next attempt goes to the other side of a staged share. */
        boolean turnToOtherSide();

        /** The listener may change the head before it is passed on. */
        void headReceived(HttpResponse head, boolean interim);

        void answerCompleted();

        /** The instance has closed a WebSocket. */
        void endStream();

        /** The request cannot be retried. */
        void instanceFailed(String reason);

        /** The same after an RST_STREAM of HTTP/2. */
        void streamReset(long errorCode);

        void fail(Page page);
    }

    /** A refusal comes within a round trip, so a long upload that cannot be repeated drops its copy after this time. */
    private static final long REFUSAL_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ProxyLoop loop;
    private final Downstream client;
    private final RequestHead request;
    private final RouteTable.Match match;
    private final Expectation expectation;
    private final ReplayBuffer replay;
    private final AnswerRelay answer;
    private final long startNanos;
    private final Listener listener;
    private final boolean https;
    private final Attempts attempts = new Attempts();
    /** Null if the role has none. */
    private Affinity affinity;
    private boolean onRoutedSide;
    /** Both are set during an attempt. */
    private Upstream upstream;
    private UpstreamTransport transport;
    /** Whether an instance may be processing a request that must not be sent again. */
    private boolean committed;
    private long sentAtNanos;
    /** Null unless this attempt dials for a stream of HTTP/2. */
    private DialPacer.Turn turn;
    private boolean connectionWasKept;
    private boolean askedOtherVersion;
    private boolean answerWasPaused;
    /** Null unless the answer of this attempt waits for snapshots. */
    private HeldAnswer held;
    private boolean mayFailOver;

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
        this.https = https;
        readAffinity(match.role());
    }

    /** Both sides of a share use the cookie of the routed role, so that a browser keeps its instance through a swap. */
    private void readAffinity(ServedRole role) {
        if (affinity == null && !role.cookieName().isEmpty()) {
            String name = role.info().staged() ? Affinity.cookieName(match.role().info()) : role.cookieName();
            affinity = new Affinity(name, request.headers(), https, ThreadLocalRandom.current()::nextInt);
        }
    }

    /** Chooses the instance of the next attempt. Returns false if none is to be tried now. */
    boolean acquire(ServedRole role, long nowNanos) {
        readAffinity(role);
        onRoutedSide = role.info().staged() == match.role().info().staged();
        upstream = attempts.acquire(role, affinity, nowNanos);
        return upstream != null;
    }

    /** Returns for how long the lack of an instance has kept the request from being sent. */
    long waitedNanos(long nowNanos) {
        return attempts.waitedNanos(nowNanos);
    }

    /** Whether another instance may get the request, although this one may have it. */
    boolean mayRepeat() {
        return !committed && !replay.discarded();
    }

    /** The instance of the current attempt. */
    Upstream upstream() {
        return upstream;
    }

    private UpstreamTarget target() {
        return new UpstreamTarget(upstream, match.endpoint());
    }

    /** With a pooled connection, this calls {@link Listener#connected} before it returns. */
    void connect(long nowNanos) {
        connectionWasKept = upstream.listed().protocol().isHttp2() && !request.webSocket() ? takeStream(nowNanos)
                : takeConnection(nowNanos);
        if (connectionWasKept) {
            listener.connected();
        }
    }

    /** This and the next method return whether the request can be sent at once. */
    private boolean takeStream(long nowNanos) {
        UpstreamSession session = loop.sessionPool.sessionTo(target(), nowNanos);
        transport = session.newStream(this);
        return session.isOpen();
    }

    private boolean takeConnection(long nowNanos) {
        // Kept connections may have died together with the one that failed.
        UpstreamConnection kept = attempts.sends() == 0 ? loop.pool.take(target(), nowNanos) : null;
        if (kept != null) {
            transport = kept;
            kept.serve(this);
            return true;
        }
        UpstreamConnection created = new UpstreamConnection(loop.encoder);
        transport = created;
        UpstreamTarget target = target();
        Runnable dial = () -> loop.dialer.connect(target, created::attach, () -> connectEnded(created));
        if (client instanceof ClientStream stream) {
            turn = loop.dialPacer.enter(stream.clientChannel(), dial);
        } else {
            dial.run();
        }
        return false;
    }

    private void connectEnded(UpstreamConnection created) {
        if (transport != created) {
            return;
        }
        if (created.isActive()) {
            created.serve(this);
            connectSucceeded();
        } else {
            tryAnother();
        }
    }

    void connectSucceeded() {
        listener.connected();
        listener.flushRequest();
    }

    /**
     * Writes the head, and the body so far.
     *
     * @param entities whether the role has entities, whose commands are never repeated
     */
    void send(boolean entities, CharSequence principalLines, boolean bodyBegun, long nowNanos) {
        WebInstance instance = upstream.listed();
        String strippedPrefix = match.strippedPrefix();
        // The instance may be listed with other directories by the time of its answer.
        held = HeldAnswer.isNeeded(instance.gate(), request) ? new HeldAnswer(loop, instance.gate().barrier(), new Releaser())
                : null;
        mayFailOver = instance.gate() != null;
        attempts.sent();
        client.progressed();
        sentAtNanos = nowNanos;
        committed = !request.idempotent() || entities || attempts.sends() == Attempts.MAX_SENDS;
        expectation.sendingTo(instance, entities, bodyBegun, nowNanos);
        if (instance.handler()) {
            ForwardedHeaders.addForHandler(request, instance, strippedPrefix, match.routePrefix());
        }
        transport.writeHead(request, request.target().forInstance(strippedPrefix, instance), principalLines);
        if (request.bodyBytes() != 0) {
            client.resumeBody();
            forward(replay.content(), client.requestComplete());
        }
        // Only HTTP/2 can tell that an instance has not processed a request.
        if ((committed && transport instanceof UpstreamConnection) || request.bodyBytes() > loop.limits.replayBodyBytes()) {
            replay.discard();
        }
    }

    /** Writes a part of the body, or bytes of a WebSocket. */
    void forward(ByteBuf content, boolean last) {
        if (answer.tunnel()) {
            answer.received(content.readableBytes());
        }
        transport.writeData(content);
        if (last) {
            transport.endBody(client.requestTrailers());
        }
        if (committed && !replay.discarded() && loop.nowNanos() - sentAtNanos >= REFUSAL_WAIT_NANOS) {
            replay.discard();
        }
        replay.discardIfOverLimit();
        if (!last && transport.congested()) {
            client.pauseBody();
        }
    }

    void flushRequest() {
        transport.flush();
    }

    long backlogBytes() {
        return transport.backlogBytes() + (held == null ? 0 : held.bytes());
    }

    /** Whether the instance has answered, and the client has yet to get that. */
    boolean isHolding() {
        return held != null && !held.isEmpty();
    }

    void upstreamDrained() {
        client.progressed();
        client.resumeBody();
    }

    void answerReceived(Object message) {
        if (held == null || !held.add(message)) {
            pass(message);
            return;
        }
        replay.discard();
        // The instance's idle time runs while its answer is held.
        answerWasPaused = true;
        if (held.isFull()) {
            transport.pause();
        }
    }

    /** Takes what a {@link HeldAnswer} lets go. */
    private final class Releaser implements HeldAnswer.Listener {

        @Override
        public void pass(Object message) {
            try {
                RequestForwarder.this.pass(message);
            } catch (RuntimeException e) {
                client.abort(e);
            }
        }

        @Override
        public void passed() {
            flushAnswer();
            if (!client.congested() && transport != null) {
                resumeAnswer();
            }
        }

        @Override
        public void outcomeUnknown() {
            listener.fail(Pages.OUTCOME_UNKNOWN);
        }
    }

    private void pass(Object message) {
        if (mayFailOver && (upstream.isSuperseded() || loop.hasStalledSince(sentAtNanos))) {
            leaveFormerHolder();
            return;
        }
        if (message instanceof HttpResponse head) {
            int status = head.status().code();
            if (status == HttpResponseStatus.NOT_FOUND.code() && askOtherVersion()) {
                return;
            }
            headReceived(head, status);
        }
        switch (answer.pass(message)) {
            case MORE -> {
                // A write to the client may have ended the request.
                if (client.congested() && transport != null) {
                    answerWasPaused = true;
                    transport.pause();
                }
            }
            case COMPLETE -> {
                keepConnection();
                listener.answerCompleted();
            }
            case INVALID -> instanceFailed("sent no valid HTTP answer");
        }
    }

    /** The instance's volumes have gone on at another node, or may have, so nothing that it says counts. */
    void leaveFormerHolder() {
        if (mayRepeat()) {
            tryAnother();
        } else {
            listener.fail(Pages.OUTCOME_UNKNOWN);
        }
    }

    private void keepConnection() {
        if (transport instanceof UpstreamConnection connection && !isHolding()) {
            long nowNanos = loop.nowNanos();
            // After a pause the instance may have finished long ago, and its idle time runs since then.
            long idleSinceNanos = answerWasPaused ? startNanos : nowNanos;
            loop.pool.keep(target(), connection, idleSinceNanos + answer.upstreamIdleNanos(), nowNanos);
            transport = null;
        }
    }

    private void headReceived(HttpResponse head, int status) {
        // A 100 tells the client nothing that another instance could contradict.
        if (status != HttpResponseStatus.CONTINUE.code()) {
            replay.discard();
        }
        boolean interim = isInterim(head);
        listener.headReceived(head, interim);
        if (affinity != null && !interim && !askedOtherVersion) {
            affinity.addTo(head.headers(), upstream);
        }
    }

    static boolean isInterim(HttpResponse head) {
        int status = head.status().code();
        return status < HttpResponseStatus.OK.code() && status != HttpResponseStatus.SWITCHING_PROTOCOLS.code();
    }

    /** In an update or a share of a static site, a page names files that only the instances of its version have. */
    private boolean askOtherVersion() {
        if (!upstream.listed().site() || askedOtherVersion || !mayRepeat()) {
            return false;
        }
        boolean inUpdate = onRoutedSide
                && attempts.turnToOtherVersion(loop.shared.table.role(match.role().info()), upstream, loop.nowNanos());
        if (!inUpdate && !listener.turnToOtherSide()) {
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
        if (held == null || !held.isFull()) {
            transport.resume();
        }
    }

    private void afterHeld(Runnable event) {
        if (held == null) {
            event.run();
        } else {
            held.then(event);
        }
    }

    void upstreamEnded() {
        afterHeld(this::onUpstreamEnded);
    }

    private void onUpstreamEnded() {
        if (answer.tunnel()) {
            listener.endStream();
        } else if (mayRepeat() && client.isActive() && (connectionWasKept || !isWebSocketToHttp2())) {
            // An instance may have closed a kept connection as idle. That is no reason for a browser to lose its session.
            if (affinity != null && connectionWasKept) {
                tryAgain();
            } else {
                tryAnother();
            }
        } else {
            instanceFailed("closed the connection without an answer");
        }
    }

    void streamReset(long errorCode) {
        afterHeld(() -> onStreamReset(errorCode));
    }

    private void onStreamReset(long errorCode) {
        boolean refused = errorCode == Http2Error.REFUSED_STREAM.code();
        if (refused && !replay.discarded() && attempts.refused(upstream, loop.nowNanos())) {
            committed = false;
            tryAgain();
        } else if (!refused && mayRepeat()) {
            tryAnother();
        } else {
            listener.streamReset(errorCode);
        }
    }

    void instanceFailed(String reason) {
        listener.instanceFailed(isWebSocketToHttp2() ? reason + ". For WebSockets it must also speak HTTP/1.1" : reason);
    }

    private boolean isWebSocketToHttp2() {
        return request.webSocket() && upstream.listed().protocol().isHttp2();
    }

    void reject(Page page) {
        listener.fail(page);
    }

    void tryAnother() {
        // A closed endpoint says nothing against the instance's own port.
        if (match.endpoint().isEmpty()) {
            attempts.failed(upstream, loop.nowNanos());
        } else {
            attempts.skip(upstream, loop.nowNanos());
        }
        tryAgain();
    }

    void tryAgain() {
        leaveUpstream();
        listener.attemptAbandoned();
    }

    /** Lets the instance read the last bytes of a client that has left. */
    void closeTunnel() {
        if (transport instanceof UpstreamConnection connection) {
            connection.closeWhenFlushed(loop.times.streamGraceNanos());
            transport = null;
        }
    }

    void leaveUpstream() {
        if (held != null) {
            held.close();
            held = null;
        }
        if (turn != null) {
            turn.end();
            turn = null;
        }
        UpstreamTransport open = transport;
        transport = null;
        if (open != null) {
            open.close();
        }
        if (upstream != null) {
            upstream.release();
            upstream = null;
        }
    }
}
