package io.lazuli.gateway;

import io.lazuli.gateway.http.ForwardedHeaders;
import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.routing.Affinity;
import io.lazuli.gateway.routing.Attempts;
import io.lazuli.gateway.routing.RoleDemand;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.gateway.routing.ServedRole;
import io.lazuli.gateway.routing.Upstream;
import io.lazuli.gateway.signin.GuardedRequest;
import io.lazuli.host.EntityShortcut;
import io.lazuli.host.SignInRule;
import io.lazuli.host.WebInstance;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One request on its way through one or more instances, until its answer has ended. Runs on the client's event loop. */
final class Exchange {

    /** In the log only, as nginx has it. */
    private static final int STATUS_CLIENT_LEFT = 499;

    /** A larger command is not read on the event loop. */
    private static final int MAX_SHORTCUT_BYTES = 16 << 10;

    /**
     * The sign-in is checked in ADMITTING. A command to an entity is read whole in READING_COMMAND, and is with its entity in
     * SHORTCUT. A request without an instance is HELD if its role is on demand, and else WAITING.
     */
    private enum State { ADMITTING, READING_COMMAND, SHORTCUT, CHOOSING, WAITING, HELD, CONNECTING, SENT, ENDED }

    private final ProxyLoop loop;
    private final SharedState shared;
    private final ClientConnection client;
    private final RequestHead request;
    private final String requestId;
    private final RouteTable.Match match;
    private final String strippedPrefix;
    private final boolean https;
    /** Null if the role has none. */
    private final Affinity affinity;
    private final Expectation expectation;
    private final long startNanos;
    private final Attempts attempts = new Attempts();
    private final ReplayBuffer replay;
    private final AnswerRelay answer;
    private final RequestObserver.Observation observation;
    private State state = State.CHOOSING;
    private ServedRole role;
    /** Null while the request has met no rule of sign-in. */
    private Admission admission;
    /** Both are set while CONNECTING and SENT. */
    private Upstream upstream;
    private UpstreamConnection connection;
    /** Where this request is counted; null if nowhere. */
    private RoleDemand counted;
    /** The table of the last review. */
    private RouteTable reviewedTable;
    /** Set from HELD until an answer begins. */
    private Hold hold;
    private boolean connectionWasKept;
    private boolean askedOtherVersion;
    private String lastInstance = "";
    private long bodyBytes;
    private boolean answerWasPaused;
    private long sentNanos;
    private long answeredNanos;

    /** @param https whether the browser speaks it, perhaps to a proxy */
    Exchange(ProxyLoop loop, ClientConnection client, RequestHead request, String requestId, RouteTable.Match match,
            boolean https) {
        this.loop = loop;
        this.client = client;
        this.request = request;
        this.requestId = requestId;
        this.match = match;
        this.https = https;
        shared = loop.shared;
        role = match.role();
        strippedPrefix = match.strippedPrefix();
        affinity = role.cookieName().isEmpty() ? null
                : new Affinity(role, request.headers(), https, ThreadLocalRandom.current()::nextInt);
        expectation = new Expectation(request, loop.times);
        startNanos = loop.nowNanos();
        replay = new ReplayBuffer(loop.limits, shared.replayBytes);
        answer = new AnswerRelay(loop, client, request, expectation);
        observation = shared.observer.begin(role.info().deployment(), request.headers());
    }

    void begin() {
        if (role.signIn().isEmpty()) {
            proceed(startNanos);
        } else {
            admit(role.signIn());
        }
    }

    /** Until it has passed, the request neither counts as demand nor takes a place among those that wait. */
    private void admit(List<SignInRule> rules) {
        enter(State.ADMITTING);
        if (shared.signIn == null) {
            fail(Pages.NO_SIGN_IN);
            return;
        }
        GuardedRequest visit = new GuardedRequest(request, match, shared.origins.of(request.target(), shared.table, https, client.isLocal()));
        admission = new Admission(loop, visit, rules, startNanos);
        admission.decide(this::admitted, this::flushRequest);
    }

    private void admitted(Optional<Page> ownAnswer) {
        if (state != State.ADMITTING) {
            return;
        }
        if (ownAnswer.isPresent()) {
            fail(ownAnswer.get());
        } else {
            enter(State.CHOOSING);
            role = shared.table.role(role.info());
            proceed(loop.nowNanos());
        }
    }

    private boolean hasPassed(List<SignInRule> rules) {
        return rules.isEmpty() || (admission != null && admission.rules().containsAll(rules));
    }

    /**
     * Checks the request anew if rules have come since its admission. Returns whether it does so.
     *
     * @param ofInstance that is chosen, which may be newer than the table
     */
    private boolean admitAgain(SignInRule ofInstance) {
        List<SignInRule> own = ofInstance.isOn() ? List.of(ofInstance) : List.of();
        if (hasPassed(role.signIn()) && hasPassed(own)) {
            return false;
        }
        leaveUpstream();
        admit(Stream.of(role.signIn(), own).flatMap(List::stream).distinct().toList());
        return true;
    }

    private void proceed(long nowNanos) {
        countIn(role.demand(), nowNanos);
        if (request.bodyBytes() > loop.limits.bodyBytes()) {
            fail(Page.bodyTooLarge(loop.limits.bodyBytes()));
        } else if (!role.info().commands().isEmpty() && request.method().equals(HttpMethod.POST) && request.bodyBytes() > 0
                && request.bodyBytes() <= MAX_SHORTCUT_BYTES && !request.expectsContinue()) {
            enter(State.READING_COMMAND);
            client.resumeBody();
            if (client.requestComplete()) {
                commandRead();
            }
        } else {
            dispatch(nowNanos);
        }
    }

    private void countIn(RoleDemand demand, long nowNanos) {
        if (demand != counted) {
            if (counted != null) {
                counted.ended(nowNanos);
            }
            counted = demand;
            if (demand != null) {
                demand.began(nowNanos);
            }
        }
    }

    /** Without a Ready instance a command waits, or is refused, as any request. */
    private void commandRead() {
        role = shared.table.role(role.info());
        if (admitAgain(SignInRule.OFF)) {
            return;
        }
        Optional<CompletionStage<EntityShortcut.Answer>> taken = role.ready().isEmpty() ? Optional.empty() : shared.entities
                .offer(role.info(), request.target().below(strippedPrefix), ByteBufUtil.getBytes(replay.content()));
        if (taken.isEmpty()) {
            enter(State.CHOOSING);
            dispatch(loop.nowNanos());
            return;
        }
        enter(State.SHORTCUT);
        attempts.sent();
        sentNanos = loop.nowNanos();
        replay.discard();
        taken.get().thenAccept(answered -> loop.execute(() -> entityAnswered(answered)));
    }

    private void entityAnswered(EntityShortcut.Answer answered) {
        if (state == State.SHORTCUT) {
            answeredNanos = loop.nowNanos();
            lastInstance = answered.instance();
            HttpResponse head = loop.shortcutAnswers.head(answered.response(), shared.clock.epochMillis());
            amendForSignIn(head);
            answer.pass(head);
            LastHttpContent body = new DefaultLastHttpContent(Unpooled.wrappedBuffer(answered.response().body()));
            answer.pass(body);
            body.release();
            end(answer.status());
            client.endAnswer();
        }
    }

    private void dispatch(long nowNanos) {
        if (admitAgain(SignInRule.OFF)) {
            return;
        }
        upstream = attempts.acquire(role, affinity, nowNanos);
        if (upstream == null) {
            awaitInstance(nowNanos);
            return;
        }
        enter(State.CONNECTING);
        // Kept connections may have died together with the one that failed.
        connection = attempts.sends() == 0 ? loop.pool.take(upstream, nowNanos) : null;
        connectionWasKept = connection != null;
        if (connectionWasKept) {
            send();
            return;
        }
        UpstreamConnection created = new UpstreamConnection();
        connection = created;
        ChannelFuture connected = loop.pool.connect(created, upstream);
        if (connected.isDone()) {
            // If no socket could be made, a listener would be called on another thread.
            client.channel().eventLoop().execute(() -> connectEnded(created));
        } else {
            connected.addListener(done -> connectEnded(created));
        }
    }

    private void connectEnded(UpstreamConnection created) {
        if (connection != created) {
            return;
        }
        if (created.channel().isActive()) {
            send();
            flushRequest();
        } else {
            tryAnother();
        }
    }

    private void awaitInstance(long nowNanos) {
        if (role.demand() != null) {
            holdOrRefuse(nowNanos);
            return;
        }
        long limitNanos = loop.stoppingQuickly() ? 0 : role.waitNanos(loop.times.instanceWaitNanos(), nowNanos);
        if (attempts.waitedNanos(nowNanos) < limitNanos && (state == State.WAITING || shared.waitingRequests.tryAcquire())) {
            if (state != State.WAITING) {
                enter(State.WAITING);
            }
        } else {
            fail(shared.pages.unavailable(role));
        }
    }

    private void holdOrRefuse(long nowNanos) {
        Optional<HoldRefusal> refusal = holdRefusal(nowNanos);
        if (refusal.isPresent()) {
            refuseHold(refusal.get());
        } else if (state != State.HELD || !hold.isFor(role.demand())) {
            enter(State.CHOOSING);
            hold = Hold.tryTake(loop, role, this, request.headers(),
                    (long) request.target().rawBelow("").length() + replay.content().readableBytes());
            if (hold == null) {
                refuseHold(HoldRefusal.NO_ROOM);
            } else {
                enter(State.HELD);
                client.beginHold();
            }
        }
    }

    private Optional<HoldRefusal> holdRefusal(long nowNanos) {
        if (!shared.majority && !role.expectsInstance()) {
            return Optional.of(HoldRefusal.NO_MAJORITY);
        }
        long limitNanos = loop.stoppingQuickly() ? 0 : role.holdNanos(shared.settings.hold().timeoutNanos(), nowNanos);
        return attempts.waitedNanos(nowNanos) < limitNanos ? Optional.empty() : Optional.of(HoldRefusal.TIMEOUT);
    }

    private void refuseHold(HoldRefusal reason) {
        shared.holdRoom.refused(role.demand(), reason);
        fail(shared.pages.notHeld(role, reason));
    }

    /** It is the turn of this held request. A failure closes its connection, and does not keep the others in their line. */
    void release() {
        try {
            if (state == State.HELD) {
                dispatchAgain();
            }
        } catch (RuntimeException e) {
            client.channel().pipeline().fireExceptionCaught(e);
        }
    }

    /** A request that can be held no longer does not wait for its turn: a Ready instance is better than a refusal. */
    private void reviewHold(ServedRole current, long nowNanos) {
        role = current;
        if (!hold.isFor(role.demand()) || holdRefusal(nowNanos).isPresent()) {
            dispatchAgain();
        }
    }

    private void tryAnother() {
        attempts.failed(upstream, loop.nowNanos());
        tryAgain();
    }

    private void tryAgain() {
        leaveUpstream();
        enter(State.CHOOSING);
        dispatchAgain();
    }

    private void dispatchAgain() {
        role = shared.table.role(role.info());
        dispatch(loop.nowNanos());
        flushRequest();
    }

    private void send() {
        WebInstance instance = upstream.listed();
        if (admitAgain(instance.signIn())) {
            return;
        }
        enter(State.SENT);
        attempts.sent();
        sentNanos = loop.nowNanos();
        lastInstance = upstream.name();
        client.progressed();
        connection.serve(this, request);
        expectation.sendingTo(instance, role.info().entities(), bodyBytes > 0, sentNanos);
        if (instance.handler()) {
            ForwardedHeaders.addForHandler(request, instance, strippedPrefix, match.routePrefix());
        }
        loop.encoder.requestHead(connection.channel(), request, request.target().forInstance(strippedPrefix, instance),
                admission == null ? "" : admission.headerLines());
        if (request.bodyBytes() != 0) {
            client.resumeBody();
            forward(replay.content(), client.requestComplete());
        }
        if (!request.idempotent() || role.info().entities() || request.bodyBytes() > loop.limits.replayBodyBytes()
                || attempts.sends() == Attempts.MAX_SENDS) {
            replay.discard();
        }
        askForBodyIfDue(sentNanos);
    }

    private void askForBodyIfDue(long nowNanos) {
        if (state == State.SENT && expectation.isDue(nowNanos)) {
            answer.askForBody();
            flushAnswer();
        }
    }

    void bodyReceived(ByteBuf content) {
        bodyBytes += content.readableBytes();
        answer.received(content.readableBytes());
        if (bodyBytes > loop.limits.bodyBytes()) {
            fail(Page.bodyTooLarge(loop.limits.bodyBytes()));
            return;
        }
        if (state == State.HELD && !hold.tryGrow(content.readableBytes())) {
            refuseHold(HoldRefusal.NO_ROOM);
            return;
        }
        replay.add(content);
        if (state == State.SENT) {
            forward(content, client.requestComplete());
        } else if (state == State.READING_COMMAND && client.requestComplete()) {
            commandRead();
        } else if (state != State.READING_COMMAND && !client.requestComplete()) {
            client.reading(false);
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
            client.reading(false);
        }
    }

    void flushRequest() {
        if (state == State.SENT) {
            connection.channel().flush();
        }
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
                end(answer.status());
                client.endAnswer();
            }
            case INVALID -> fail(shared.pages.failed(HttpResponseStatus.BAD_GATEWAY, role, "sent no valid HTTP answer"));
        }
    }

    private void headReceived(HttpResponse head, int status) {
        answeredNanos = loop.nowNanos();
        if (hold != null) {
            hold.answered();
            hold = null;
        }
        // A 100 tells the client nothing that another instance could contradict.
        if (status != HttpResponseStatus.CONTINUE.code()) {
            replay.discard();
        }
        boolean interim = status < HttpResponseStatus.OK.code() && status != HttpResponseStatus.SWITCHING_PROTOCOLS.code();
        if (!interim) {
            amendForSignIn(head);
        }
        if (affinity != null && !interim && !askedOtherVersion) {
            affinity.addTo(head.headers(), upstream);
        }
    }

    private void amendForSignIn(HttpResponse head) {
        if (admission != null) {
            admission.amend(head.headers());
        }
    }

    /** While a static site is updated, a page of one version names files that only the instances of that version have. */
    private boolean askOtherVersion() {
        if (!upstream.listed().site() || askedOtherVersion || replay.discarded()
                || !attempts.turnToOtherVersion(shared.table.role(role.info()), upstream, loop.nowNanos())) {
            return false;
        }
        askedOtherVersion = true;
        tryAgain();
        return true;
    }

    void flushAnswer() {
        client.progressed();
        client.channel().flush();
    }

    void clientDrained() {
        if (state == State.SENT) {
            connection.reading(true);
        }
    }

    void upstreamEnded() {
        if (answer.tunnel()) {
            endStream();
        } else if (!replay.discarded() && client.channel().isActive()) {
            // An instance may have closed a kept connection as idle. That is no reason for a browser to lose its session.
            if (affinity != null && connectionWasKept) {
                tryAgain();
            } else {
                tryAnother();
            }
        } else {
            fail(shared.pages.failed(HttpResponseStatus.BAD_GATEWAY, role, "closed the connection without an answer"));
        }
    }

    void clientLeft() {
        if (state == State.SENT && answer.tunnel()) {
            connection.closeWhenFlushed(loop.times.streamGraceNanos());
            connection = null;
        }
        end(answer.begun() ? answer.status() : STATUS_CLIENT_LEFT);
    }

    /** Acts on the time that has passed, and on changes of instances. */
    void review(long nowNanos) {
        long silentNanos = client.silentNanos(nowNanos);
        if (state == State.ADMITTING) {
            if (silentNanos >= loop.times.silenceNanos()) {
                fail(Pages.NO_SIGN_IN);
            }
            return;
        }
        if (admission != null) {
            admission.review(nowNanos, this::expel);
        }
        answer.reportTraffic(role.info().deployment());
        askForBodyIfDue(nowNanos);
        ServedRole current = role;
        if (reviewedTable != shared.table) {
            reviewedTable = shared.table;
            current = reviewedTable.role(role.info());
            // A WebSocket can be older than its role's rule.
            countIn(current.demand(), nowNanos);
        }
        if (state == State.HELD) {
            reviewHold(current, nowNanos);
        } else if (state == State.WAITING) {
            dispatchAgain();
        } else if (state == State.READING_COMMAND || state == State.SHORTCUT) {
            if (silentNanos >= loop.times.silenceNanos()) {
                fail(state == State.SHORTCUT ? timedOut() : Pages.CLIENT_TOO_SLOW);
            }
        } else if (answer.stream()) {
            if (upstream.withdrawnFor(loop.times.streamGraceNanos(), nowNanos)
                    || silentNanos >= loop.times.streamSilenceNanos() || !hasPassed(shared.table.role(role.info()).signIn())) {
                endStream();
            }
        } else if (upstream.standing() == Upstream.Availability.LOST && !replay.discarded()
                && (state == State.CONNECTING || !shared.table.role(role.info()).ready().isEmpty())) {
            tryAnother();
        } else if (state == State.SENT && silentNanos >= loop.times.silenceNanos()) {
            boolean awaitsBody = !client.requestComplete() && backlogBytes() == 0 && !expectation.isOpen();
            fail(awaitsBody || client.backlogBytes() > 0 ? Pages.CLIENT_TOO_SLOW : timedOut());
        }
    }

    /** Its sender has been disabled, has signed out or has left the group. */
    private void expel(Page page) {
        if (state == State.ENDED) {
            return;
        }
        if (answer.stream()) {
            endStream();
        } else {
            fail(page);
        }
    }

    private Page timedOut() {
        return shared.pages.failed(HttpResponseStatus.GATEWAY_TIMEOUT, role, "did not answer in time");
    }

    void stop(boolean force) {
        if (answer.stream()) {
            endStream();
        } else if (force) {
            fail(Pages.STOPPED);
        }
    }

    /** Of the request, waiting for the instance. */
    long backlogBytes() {
        return state == State.SENT ? connection.backlogBytes() : replay.content().readableBytes();
    }

    void fail(Page page) {
        end(page.status().code());
        if (answer.begun()) {
            client.cutAnswer();
        } else {
            client.answer(page);
        }
    }

    private void endStream() {
        answer.endBody(EmptyHttpHeaders.INSTANCE);
        end(answer.status());
        client.endAnswer();
    }

    private void end(int status) {
        if (state == State.ENDED) {
            return;
        }
        answer.reportTraffic(role.info().deployment());
        long nowNanos = loop.nowNanos();
        RequestObserver.Times times = times(nowNanos);
        countIn(null, nowNanos);
        enter(State.ENDED);
        replay.discard();
        LoggedRequest logged = new LoggedRequest(
                shared.clock.epochMillis(), request.method().name(), RequestLog.printable(request.target().path()), status,
                TimeUnit.NANOSECONDS.toMicros(loop.nowNanos() - startNanos), role.info().role(), lastInstance, requestId);
        shared.log.add(role.info().deployment(), logged);
        observation.end(logged, times);
        leaveUpstream();
    }

    private RequestObserver.Times times(long nowNanos) {
        long dispatchedNanos = state == State.SENT || state == State.SHORTCUT ? sentNanos : nowNanos;
        long begunNanos = answer.begun() ? answeredNanos : nowNanos;
        return new RequestObserver.Times(dispatchedNanos - startNanos, begunNanos - dispatchedNanos,
                answer.stream() ? 0 : nowNanos - begunNanos, attempts.sends());
    }

    private void leaveUpstream() {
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

    private void enter(State next) {
        if (state == State.WAITING) {
            shared.waitingRequests.release();
        } else if (state == State.HELD) {
            hold.leave();
            client.endHold();
        }
        state = next;
    }
}
