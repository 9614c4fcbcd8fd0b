package io.lazuli.gateway;

import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.http.ScopedCookies;
import io.lazuli.gateway.routing.Access;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.gateway.routing.ServedRole;
import io.lazuli.gateway.routing.Upstream;
import io.lazuli.gateway.signin.GuardedRequest;
import io.lazuli.gateway.signin.Origins;
import io.lazuli.host.EntityShortcut;
import io.lazuli.host.SignInRule;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The state machine of one request, from its sign-in to the end of its answer. Runs on the client's event loop. */
final class Exchange implements RequestForwarder.Listener {

    /** In the log only, as nginx has it. */
    private static final int STATUS_CLIENT_LEFT = 499;

    /**
     * The sign-in is checked in ADMITTING. A command to an entity is read whole in READING_COMMAND, and is with its entity in
     * SHORTCUT. A request without an instance is WAITING.
     */
    private enum State { ADMITTING, READING_COMMAND, SHORTCUT, CHOOSING, WAITING, CONNECTING, SENT, ENDED }

    private final ProxyLoop loop;
    private final SharedState shared;
    private final Downstream client;
    private final RequestHead request;
    private final RouteTable.Match match;
    private final boolean https;
    private final boolean local;
    private final Access access;
    private final boolean scopesCookies;
    private final Expectation expectation;
    private final long startNanos;
    private final ReplayBuffer replay;
    private final AnswerRelay answer;
    private final RequestForwarder forwarder;
    private final RequestAccounting accounting;
    private State state = State.CHOOSING;
    private ServedRole role;
    /** Null while the request has met no rule of sign-in. */
    private Admission admission;
    /** Null until the request first finds no instance. */
    private InstanceWait wait;
    /** The table of the last review. */
    private RouteTable reviewedTable;
    private long bodyBytes;

    /** @param https whether the browser speaks it, perhaps to a proxy */
    Exchange(ProxyLoop loop, Downstream client, RequestHead request, String requestId, RouteTable.Match match,
            boolean https, Access access, boolean local) {
        this.local = local;
        this.access = access;
        this.loop = loop;
        this.client = client;
        this.request = request;
        this.match = match;
        this.https = https;
        shared = loop.shared;
        role = access.narrow(match.role(), shared.table);
        scopesCookies = access.byTunnel() ? !shared.table.isTunnelHostOf(role.info(), request.target().host())
                : !match.strippedPrefix().isEmpty() && role.info().exposure().hasOwnNetwork() && access.project().isEmpty();
        expectation = new Expectation(request, loop.times);
        startNanos = loop.nowNanos();
        replay = new ReplayBuffer(loop.limits, shared.replayBytes);
        answer = new AnswerRelay(loop, client, request, expectation);
        forwarder = new RequestForwarder(loop, client, request, match, https, expectation, replay, answer, startNanos, this);
        accounting = new RequestAccounting(shared, role.info(), request, requestId, startNanos);
    }

    void begin() {
        if (scopesCookies) {
            ScopedCookies.keepOwn(request.headers(), role.info().deployment());
        }
        if (!mayReach(role)) {
            fail(Pages.WRONG_NETWORK);
        } else if (role.signIn().isEmpty()) {
            proceed(startNanos);
        } else {
            admit(role.signIn());
        }
    }

    private ServedRole currentRole() {
        RouteTable table = shared.table;
        return access.narrow(table.role(role.info()), table);
    }

    private boolean mayReach(ServedRole served) {
        return access.reaches(served.info().exposure(), shared.table);
    }

    /** Until it has passed, the request neither counts as demand nor takes a place among those that wait. */
    private void admit(List<SignInRule> rules) {
        enter(State.ADMITTING);
        if (shared.signIn == null) {
            fail(Pages.NO_SIGN_IN);
            return;
        }
        Origins.Origin origin = access.byPrivateName() ? shared.origins.ofPrivateName(request.target())
                : shared.origins.of(request.target(), shared.table, https, local);
        GuardedRequest visit = new GuardedRequest(request, match, origin);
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
            role = currentRole();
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
        forwarder.leaveUpstream();
        admit(Stream.of(role.signIn(), own).flatMap(List::stream).distinct().toList());
        return true;
    }

    private void proceed(long nowNanos) {
        accounting.countIn(role.demand(), nowNanos);
        if (request.bodyBytes() > loop.limits.bodyBytes()) {
            fail(Page.bodyTooLarge(loop.limits.bodyBytes()));
        } else if (ShortcutCommands.isCandidate(role.info(), request)) {
            enter(State.READING_COMMAND);
            client.resumeBody();
            if (client.requestComplete()) {
                commandRead();
            }
        } else {
            dispatch(nowNanos);
        }
    }

    /** Without a Ready instance a command waits, or is refused, as any request. */
    private void commandRead() {
        role = currentRole();
        if (admitAgain(SignInRule.OFF)) {
            return;
        }
        // The shortcut may end at any instance.
        boolean barred = role.ready().isEmpty() || role.instances().size() != shared.table.role(role.info()).instances().size();
        Optional<CompletionStage<EntityShortcut.Answer>> taken = barred ? Optional.empty() : shared.entities
                .offer(role.info(), request.target().below(match.strippedPrefix()), ByteBufUtil.getBytes(replay.content()));
        if (taken.isEmpty()) {
            enter(State.CHOOSING);
            dispatch(loop.nowNanos());
            return;
        }
        enter(State.SHORTCUT);
        accounting.sent(loop.nowNanos());
        replay.discard();
        taken.get().thenAccept(answered -> loop.execute(() -> entityAnswered(answered)));
    }

    private void entityAnswered(EntityShortcut.Answer answered) {
        if (state == State.SHORTCUT) {
            accounting.answered(loop.nowNanos());
            accounting.reached(answered.instance());
            HttpResponse head = loop.shortcutCommands.head(answered.response(), shared.clock.epochMillis());
            amendForSignIn(head);
            answer.passWhole(head, answered.response().body());
            answerCompleted();
        }
    }

    private void dispatch(long nowNanos) {
        if (admitAgain(SignInRule.OFF)) {
            return;
        }
        if (forwarder.acquire(role, nowNanos)) {
            enter(State.CONNECTING);
            forwarder.connect(nowNanos);
        } else {
            awaitInstance(nowNanos);
        }
    }

    private void awaitInstance(long nowNanos) {
        if (wait == null) {
            wait = new InstanceWait(loop, client, request, this::dispatchAgain);
        }
        // Unlike enter, this keeps the slot of a request that waits already.
        state = State.WAITING;
        Optional<Page> refusal = wait.await(role, replay.length(), forwarder.waitedNanos(nowNanos), nowNanos);
        if (refusal.isPresent()) {
            fail(refusal.get());
        }
    }

    @Override
    public void attemptAbandoned() {
        enter(State.CHOOSING);
        dispatchAgain();
    }

    private void dispatchAgain() {
        role = currentRole();
        dispatch(loop.nowNanos());
        flushRequest();
    }

    @Override
    public void connected() {
        if (!access.reaches(forwarder.upstream().listed(), shared.table)) {
            forwarder.tryAnother();
            return;
        }
        if (admitAgain(forwarder.upstream().listed().signIn())) {
            return;
        }
        enter(State.SENT);
        long nowNanos = loop.nowNanos();
        accounting.sent(nowNanos);
        accounting.reached(forwarder.upstream().name());
        forwarder.send(role.info().entities(), admission == null ? "" : admission.headerLines(), bodyBytes > 0, nowNanos);
        askForBodyIfDue(nowNanos);
    }

    private void askForBodyIfDue(long nowNanos) {
        if (state == State.SENT && expectation.isDue(nowNanos)) {
            answer.askForBody();
            forwarder.flushAnswer();
        }
    }

    void bodyReceived(ByteBuf content) {
        bodyBytes += content.readableBytes();
        answer.received(content.readableBytes());
        if (bodyBytes > loop.limits.bodyBytes()) {
            fail(Page.bodyTooLarge(loop.limits.bodyBytes()));
            return;
        }
        Optional<Page> refusal = state == State.WAITING ? wait.grow(role, content.readableBytes()) : Optional.empty();
        if (refusal.isPresent()) {
            fail(refusal.get());
            return;
        }
        replay.add(content);
        if (state == State.SENT) {
            forwarder.forward(content, client.requestComplete());
        } else if (state == State.READING_COMMAND && client.requestComplete()) {
            commandRead();
        } else if (state != State.READING_COMMAND && !client.requestComplete()) {
            client.pauseBody();
        }
    }

    void tunnelReceived(ByteBuf content) {
        forwarder.forward(content, false);
    }

    @Override
    public void flushRequest() {
        if (state == State.SENT) {
            forwarder.flushRequest();
        }
    }

    @Override
    public void headReceived(HttpResponse head, boolean interim) {
        accounting.answered(loop.nowNanos());
        if (wait != null) {
            wait.answered();
        }
        if (scopesCookies) {
            ScopedCookies.mark(head.headers(), role.info().deployment());
        }
        if (!interim) {
            amendForSignIn(head);
        }
    }

    private void amendForSignIn(HttpResponse head) {
        if (admission != null) {
            admission.amend(head.headers());
        }
    }

    void clientDrained() {
        if (state == State.SENT) {
            forwarder.resumeAnswer();
        }
    }

    void clientLeft() {
        if (state == State.SENT && answer.tunnel()) {
            forwarder.closeTunnel();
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
            current = currentRole();
            if (!mayReach(current) && (state == State.WAITING || answer.stream())) {
                expel(Pages.WRONG_NETWORK);
                return;
            }
            // A WebSocket can be older than its role's rule.
            accounting.countIn(current.demand(), nowNanos);
        }
        if (state == State.WAITING) {
            role = current;
            // A request that can be held no longer skips its line, because a Ready instance is better than a refusal.
            if (!wait.isHeld() || !wait.mayStayHeld(role, forwarder.waitedNanos(nowNanos), nowNanos)) {
                dispatchAgain();
            }
        } else if (state == State.READING_COMMAND || state == State.SHORTCUT) {
            if (silentNanos >= loop.times.silenceNanos()) {
                fail(state == State.SHORTCUT ? timedOut() : Pages.CLIENT_TOO_SLOW);
            }
        } else if (answer.stream()) {
            if (forwarder.upstream().withdrawnFor(loop.times.streamGraceNanos(), nowNanos)
                    || silentNanos >= loop.times.streamSilenceNanos() || !hasPassed(currentRole().signIn())) {
                endStream();
            }
        } else if (forwarder.upstream().availability() == Upstream.Availability.LOST && forwarder.mayRepeat()
                && (state == State.CONNECTING || !currentRole().ready().isEmpty())) {
            forwarder.tryAnother();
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
        return state == State.SENT ? forwarder.backlogBytes() : replay.length();
    }

    void fail(Page page) {
        end(page.status().code());
        if (answer.begun()) {
            client.cutAnswer();
        } else {
            client.answer(page);
        }
    }

    @Override
    public void streamReset(long errorCode) {
        instanceFailed("reset the stream with the error " + errorCode);
    }

    @Override
    public void instanceFailed(String reason) {
        fail(shared.pages.failed(HttpResponseStatus.BAD_GATEWAY, role, reason));
    }

    @Override
    public void endStream() {
        answer.endBody(EmptyHttpHeaders.INSTANCE);
        answerCompleted();
    }

    @Override
    public void answerCompleted() {
        end(answer.status());
        client.endAnswer();
    }

    private void end(int status) {
        if (state == State.ENDED) {
            return;
        }
        answer.reportTraffic(role.info().deployment());
        long nowNanos = loop.nowNanos();
        RequestObserver.Times times = accounting.times(state == State.SENT || state == State.SHORTCUT, answer, nowNanos);
        accounting.countIn(null, nowNanos);
        enter(State.ENDED);
        replay.discard();
        accounting.report(role.info(), status, times);
        forwarder.leaveUpstream();
    }

    private void enter(State next) {
        if (state == State.WAITING) {
            wait.leave();
        }
        state = next;
    }
}
