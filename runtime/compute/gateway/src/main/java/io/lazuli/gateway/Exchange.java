package io.lazuli.gateway;

import io.lazuli.gateway.grpc.GrpcCall;
import io.lazuli.gateway.grpc.GrpcStatus;
import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.gateway.routing.ServedRole;
import io.lazuli.gateway.routing.Upstream;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.role.SignInRule;
import io.lazuli.spec.web.AnswerGate;
import io.lazuli.spec.web.EntityShortcut;
import io.lazuli.spec.web.WebRoleInfo;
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
     * The password and the sign-in are checked in ADMITTING. A command to an entity is read whole in READING_COMMAND, and is
     * with its entity in SHORTCUT. A request without an instance is WAITING.
     */
    private enum State { ADMITTING, READING_COMMAND, SHORTCUT, CHOOSING, WAITING, CONNECTING, SENT, ENDED }

    private final ProxyLoop loop;
    private final SharedState shared;
    private final Downstream client;
    private final RequestHead request;
    private final RoutedRequest routed;
    private final RequestPolicy policy;
    private final PasswordCheck password;
    private final EffectiveLimits limits;
    /** Null for any other request. */
    private final GrpcCall call;
    private final Expectation expectation;
    private final long startNanos;
    private final ReplayBuffer replay;
    private final AnswerRelay answer;
    private final RequestForwarder forwarder;
    private final RequestAccounting accounting;
    private State state = State.CHOOSING;
    /** The role of its route, also if the staged version serves it. */
    private ServedRole role;
    /** The live or staged role of its last attempt. */
    private WebRoleInfo side;
    /** Null while the request has met no rule of sign-in. */
    private Admission admission;
    /** Null until the request first finds no instance. */
    private InstanceWait wait;
    /** The table of the last review. */
    private RouteTable reviewedTable;
    private long bodyBytes;

    Exchange(ProxyLoop loop, Downstream client, RoutedRequest routed) {
        this.loop = loop;
        this.client = client;
        this.routed = routed;
        RouteTable.Match match = routed.match();
        request = routed.head();
        shared = loop.shared;
        role = routed.access().narrow(match.role(), shared.table);
        side = role.info();
        policy = new RequestPolicy(shared, routed);
        password = new PasswordCheck(loop, routed);
        limits = EffectiveLimits.of(role.info().policy().limits(), shared.settings);
        expectation = new Expectation(request, loop.times);
        startNanos = loop.nowNanos();
        replay = new ReplayBuffer(loop.limits, shared.replayBytes);
        call = client.isGrpc() ? new GrpcCall(request.headers(), startNanos) : null;
        answer = new AnswerRelay(loop, client, request, expectation, call, role.info().policy().compression());
        forwarder = new RequestForwarder(
                loop, client, request, match, routed.https(), expectation, replay, answer, startNanos, this);
        accounting = new RequestAccounting(shared, role.info(), request, routed.id(), startNanos);
    }

    void begin() {
        policy.scopeRequestCookies();
        Optional<Page> refusal = policy.mayReach(role) ? policy.throttle(startNanos) : Optional.of(Pages.WRONG_NETWORK);
        Optional<Page> redirect = call == null ? policy.redirect() : Optional.empty();
        if (refusal.isPresent()) {
            fail(refusal.get());
        } else if (redirect.isPresent()) {
            answerWith(redirect.get());
        } else if (policy.isInMaintenance(role)) {
            turnAway();
        } else if (password.isDue(role.info())) {
            checkPassword();
        } else if (role.signIn().isEmpty()) {
            proceed(startNanos);
        } else {
            admit(role.signIn());
        }
    }

    /** It comes before the sign-in, and keeps strangers from the demand as that does. */
    private void checkPassword() {
        enter(State.ADMITTING);
        password.decide(role.info(), this::passwordChecked, this::flushRequest);
    }

    private void passwordChecked(Optional<Page> refusal) {
        if (state == State.ADMITTING && refusal.isEmpty() && !hasPassed(role.signIn())) {
            admit(role.signIn());
        } else {
            admitted(refusal);
        }
    }

    /** Until it has passed, the request neither counts as demand nor takes a place among those that wait. */
    private void admit(List<SignInRule> rules) {
        enter(State.ADMITTING);
        if (shared.signIn == null) {
            fail(Pages.NO_SIGN_IN);
            return;
        }
        admission = new Admission(loop, policy.guarded(), rules, startNanos);
        admission.decide(this::admitted, this::flushRequest);
    }

    private void admitted(Optional<Page> ownAnswer) {
        if (state != State.ADMITTING) {
            return;
        }
        if (ownAnswer.isPresent()) {
            answerWith(ownAnswer.get());
        } else {
            enter(State.CHOOSING);
            role = policy.reachable(role.info());
            proceed(loop.nowNanos());
        }
    }

    private boolean hasPassed(List<SignInRule> rules) {
        return rules.isEmpty() || (admission != null && admission.rules().containsAll(rules));
    }

    /**
     * Checks the request anew if rules or another password have come since its admission. Returns whether it does so.
     *
     * @param ofInstance that is chosen, which may be newer than the table
     */
    private boolean admitAgain(SignInRule ofInstance) {
        if (password.isDue(role.info())) {
            forwarder.leaveUpstream();
            checkPassword();
            return true;
        }
        List<SignInRule> own = ofInstance.isOn() ? List.of(ofInstance) : List.of();
        if (hasPassed(role.signIn()) && hasPassed(own)) {
            return false;
        }
        forwarder.leaveUpstream();
        admit(Stream.of(role.signIn(), own).flatMap(List::stream).distinct().toList());
        return true;
    }

    private void proceed(long nowNanos) {
        if (!routed.internal()) {
            accounting.admittedVisitor(role.info());
        }
        accounting.countIn(role.demand(), nowNanos);
        if (request.bodyBytes() > limits.bodyBytes()) {
            fail(Page.bodyTooLarge(limits.bodyBytes()));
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
        role = policy.reachable(role.info());
        if (admitAgain(SignInRule.OFF)) {
            return;
        }
        // The shortcut may end at any instance.
        boolean barred = role.ready().isEmpty() || policy.isInMaintenance(role)
                || role.instances().size() != shared.table.role(role.info()).instances().size();
        Optional<CompletionStage<EntityShortcut.Answer>> taken = barred ? Optional.empty() : shared.entities
                .offer(role.info(), request.target().below(routed.match().strippedPrefix()),
                        ByteBufUtil.getBytes(replay.content()));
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
            amend(head);
            answer.passWhole(head, answered.response().body());
            answerCompleted();
        }
    }

    private void dispatch(long nowNanos) {
        if (admitAgain(SignInRule.OFF)) {
            return;
        }
        if (policy.isInMaintenance(role)) {
            turnAway();
        } else if (!acquireInstance(nowNanos)) {
            awaitInstance(nowNanos);
        } else if (cannotBeStored(forwarder.upstream().listed().gate())) {
            fail(Pages.CANNOT_STORE);
        } else {
            enter(State.CONNECTING);
            forwarder.connect(nowNanos);
        }
    }

    private boolean cannotBeStored(AnswerGate gate) {
        return HeldAnswer.isNeeded(gate, request) && shared.barriers.isStalled(gate);
    }

    private boolean acquireInstance(long nowNanos) {
        Optional<ServedRole> staged = policy.stagedRole(role);
        boolean onStaged = staged.isPresent() && forwarder.acquire(staged.get(), nowNanos);
        side = (onStaged ? staged.get() : role).info();
        return onStaged || forwarder.acquire(role, nowNanos);
    }

    @Override
    public boolean turnToOtherSide() {
        return policy.turnFrom(side);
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
        role = policy.reachable(role.info());
        dispatch(loop.nowNanos());
        flushRequest();
    }

    @Override
    public void connected() {
        if (!routed.access().reaches(forwarder.upstream().listed(), shared.table)) {
            forwarder.tryAnother();
            return;
        }
        if (admitAgain(forwarder.upstream().listed().signIn())) {
            return;
        }
        if (isBodyTooLarge()) {
            fail(Page.bodyTooLarge(limits.bodyBytes()));
            return;
        }
        enter(State.SENT);
        long nowNanos = loop.nowNanos();
        if (call != null) {
            call.sending(nowNanos);
        }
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
        if (call != null) {
            call.requestBody(content);
        }
        if (isBodyTooLarge()) {
            fail(Page.bodyTooLarge(limits.bodyBytes()));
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

    /** Any client can claim to speak gRPC, so only an instance that declares it gets a limit for each message. */
    private boolean isBodyTooLarge() {
        Upstream chosen = forwarder.upstream();
        boolean perMessage = call != null && (chosen == null || chosen.listed().protocol() == HttpProtocol.GRPC);
        return (perMessage ? call.largestRequestMessageBytes() : bodyBytes) > limits.bodyBytes();
    }

    /** Whether this is a call to a gRPC server, and its client has no message under way. */
    boolean isBetweenMessages() {
        return state == State.SENT && call != null && !call.isInRequestMessage()
                && forwarder.upstream().listed().protocol() == HttpProtocol.GRPC;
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
        policy.scopeAnswerCookies(head.headers());
        if (!interim) {
            amend(head);
        }
    }

    private void amend(HttpResponse head) {
        policy.amend(head.headers(), side.staged());
        password.amend(head.headers());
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
        if (call != null) {
            end(call.statusOfCancel(loop.nowNanos()).httpStatus());
        } else {
            end(answer.begun() ? answer.status() : STATUS_CLIENT_LEFT);
        }
    }

    /** Acts on the time that has passed, and on changes of instances. */
    void review(long nowNanos) {
        if (call != null && call.isOverdue(nowNanos)) {
            fail(timedOut());
        } else if (state != State.ADMITTING) {
            reviewAdmitted(nowNanos);
        } else if (client.silentNanos(nowNanos) >= loop.times.silenceNanos()) {
            fail(Pages.NO_SIGN_IN);
        }
    }

    private void reviewAdmitted(long nowNanos) {
        long silentNanos = client.silentNanos(nowNanos);
        if (admission != null) {
            admission.review(nowNanos, this::expel);
        }
        answer.reportTraffic(role.info().deployment());
        askForBodyIfDue(nowNanos);
        if (reviewedTable != shared.table) {
            reviewedTable = shared.table;
            role = policy.reachable(role.info());
            // A WebSocket can be older than its role's rule.
            accounting.countIn(role.demand(), nowNanos);
        }
        boolean mayLast = state == State.WAITING || answer.stream();
        if (mayLast && !policy.mayReach(role)) {
            expel(Pages.WRONG_NETWORK);
        } else if (mayLast && policy.isInMaintenance(role)) {
            turnAway();
        } else if (state == State.WAITING) {
            // A request that can be held no longer skips its line, because a Ready instance is better than a refusal.
            if (!wait.isHeld() || !wait.mayStayHeld(role, forwarder.waitedNanos(nowNanos), nowNanos)) {
                dispatchAgain();
            }
        } else if (state == State.CONNECTING || state == State.SENT) {
            reviewAttempt(forwarder.upstream(), silentNanos, nowNanos);
        } else if (silentNanos >= limits.silenceNanos()) {
            fail(state == State.SHORTCUT ? timedOut() : Pages.CLIENT_TOO_SLOW);
        }
    }

    private void reviewAttempt(Upstream upstream, long silentNanos, long nowNanos) {
        if (isReconnectable()) {
            long graceNanos = loop.times.streamGraceNanos();
            if (AttemptTimeout.ofStream(limits, upstream, graceNanos, silentNanos, nowNanos) != AttemptTimeout.NONE
                    || !hasPassed(role.signIn()) || password.isDue(role.info()) || upstream.isSuperseded()) {
                endStream();
            }
        } else if (upstream.isSuperseded()) {
            forwarder.leaveFormerHolder();
        } else if (upstream.availability() == Upstream.Availability.LOST && forwarder.mayRepeat()
                && (state == State.CONNECTING || !role.ready().isEmpty())) {
            forwarder.tryAnother();
        } else if (state == State.SENT && call != null && upstream.listed().protocol().isHttp2()) {
            reviewCall(AttemptTimeout.ofCall(limits, upstream, silentNanos, nowNanos), nowNanos);
        } else if (state == State.SENT && AttemptTimeout.ofRequest(limits, silentNanos) == AttemptTimeout.SILENT) {
            boolean awaitsBody = !client.requestComplete() && backlogBytes() == 0 && !expectation.isOpen();
            fail(awaitsBody || client.backlogBytes() > 0 ? Pages.CLIENT_TOO_SLOW : timedOut());
        }
    }

    private void reviewCall(AttemptTimeout timeout, long nowNanos) {
        if (timeout == AttemptTimeout.WITHDRAWN) {
            if (call.stop(nowNanos)) {
                endCall(GrpcStatus.UNAVAILABLE, GrpcCall.NOT_READY);
            }
        } else if (timeout == AttemptTimeout.SILENT) {
            endCall(GrpcStatus.UNAVAILABLE, "The call has been silent for too long.");
        } else if (call.isStream() && (!hasPassed(role.signIn()) || password.isDue(role.info()))) {
            endCall(GrpcStatus.UNAVAILABLE, "The sign-in has changed.");
        }
    }

    /** Whether this is a WebSocket or an event stream. Those are ended without an error, and their clients connect again. */
    private boolean isReconnectable() {
        return call == null && answer.stream();
    }

    /** Ends a request that would no longer be admitted. */
    private void expel(Page page) {
        if (state == State.ENDED) {
            return;
        }
        if (isReconnectable()) {
            endStream();
        } else {
            answerWith(page);
        }
    }

    private void turnAway() {
        accounting.turnedAway();
        expel(shared.customPages.maintenance(role.info(), Pages.MAINTENANCE));
    }

    private Page timedOut() {
        return shared.pages.failed(HttpResponseStatus.GATEWAY_TIMEOUT, role, "did not answer in time");
    }

    void stop(boolean force) {
        if (isReconnectable()) {
            endStream();
        } else if (force || answer.stream()) {
            fail(Pages.STOPPED);
        }
    }

    /** Of the request, waiting for the instance. */
    long backlogBytes() {
        return state == State.SENT ? forwarder.backlogBytes() : replay.length();
    }

    /** Ends the request with an error of the gateway, on the deployment's own page if it has one. */
    @Override
    public void fail(Page page) {
        // Any other error could invite a repetition of what the instance has done.
        answerWith(shared.customPages.error(role.info(), forwarder.isHolding() ? Pages.OUTCOME_UNKNOWN : page));
    }

    private void endCall(GrpcStatus status, String message) {
        if (status == GrpcStatus.UNAVAILABLE && forwarder.isHolding()) {
            fail(Pages.OUTCOME_UNKNOWN);
            return;
        }
        end(status.httpStatus());
        answer.endCall(status, message);
    }

    private void answerWith(Page page) {
        if (call != null) {
            endCall(GrpcStatus.ofRefusal(page.status()), page.text());
            return;
        }
        end(page.status().code());
        if (answer.begun()) {
            client.cutAnswer();
        } else {
            client.answer(policy.amend(page));
        }
    }

    @Override
    public void streamReset(long errorCode) {
        String reason = "reset the stream with the error " + errorCode;
        if (call == null) {
            instanceFailed(reason);
        } else {
            GrpcStatus status = call.statusOfReset(errorCode, forwarder.upstream().ready(), loop.nowNanos());
            endCall(status, "The instance " + reason + ".");
        }
    }

    @Override
    public void instanceFailed(String reason) {
        boolean undeclared = call != null
                && shared.table.role(side).instances().stream().anyMatch(instance -> !instance.protocol().isHttp2());
        fail(shared.pages.failed(HttpResponseStatus.BAD_GATEWAY, role,
                undeclared ? reason + ". A gRPC server needs the key protocol = grpc" : reason));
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
        answer.close();
        accounting.report(side, status, times);
        forwarder.leaveUpstream();
    }

    private void enter(State next) {
        if (state == State.WAITING) {
            wait.leave();
        }
        state = next;
    }
}
