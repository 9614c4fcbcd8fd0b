package io.lazuli.storage.protocol.http;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One request from its head to its answer. Lives on one event loop; the service's answer comes from another thread and is
 * brought back. Holds at most one body, of a size that its operation allows, or streams it ({@link IncomingBody}, {@link OutgoingBody}); keeps its place
 * among the requests under way, and its room in {@link BufferBudget}, until its answer has been sent.
 *
 * <pre>
 *    ┌──────────────────── body is streamed: it comes while the operation runs ───┐
 *    │                                                                            ▼
 *  begin ──room for the body──▶ READING ──body whole, room for the answer──▶ RUNNING ──answer──▶ ANSWERED ──sent──▶ released
 *    │ no room        ▲            │ too large, too slow     │ no room   ▲       │ too slow        ▲      too slow: closed
 *    └─────▶ WAITING ─┘            │                         └▶ WAITING ─┘       │ or lost         │
 *               │ too long         │                               │ too long    │                 │
 *               └──────────────────┴───────────────────────────────┴──── error ──┴─────────────────┘
 *                                    a connection lost before RUNNING also ends in ANSWERED
 * </pre>
 *
 * A request may wait for the directory before its body is read (AUTHORIZING), and for an event before it runs (PATIENT,
 * {@link StorageProtocol.Wait}). One that a principal's roles have allowed ends when they allow it no more.
 *
 * <p>Times: a body that is held whole, an operation and an answer that is held whole have each a time as a whole; for what is streamed, the client
 * and the service have that time for each step ({@link RequestTimes}), and the client one as a whole that grows with
 * the bytes that have moved. An operation that streams what is not its client's lasts as long as that moves ({@link StreamPace}).
 */
final class Exchange {

    enum State { AUTHORIZING, READING, PATIENT, WAITING, RUNNING, ANSWERED }

    /** How long a request with a large body, or whose answer may be large, waits for room. */
    private static final long MAX_WAIT_FOR_ROOM_MILLIS = 1_000;

    private static final long REVIEW_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final byte[] NO_BODY = new byte[0];

    private final EdgeLoop loop;
    private final HttpServerRequest http;
    private final String requestId;
    private final Context context = Vertx.currentContext();
    private final RequestTimes times;
    private final RequestBody body;
    private final HeldRoom room;
    private final ReplyWriter writer;
    private final RequestFacts facts;
    private State state = State.READING;
    private boolean begun;
    private boolean admitted;
    private boolean waits;
    /** Whether its place is one of the watchers', and not one among the requests under way. */
    private boolean watches;
    private boolean reviewing;
    private long reviewedNanos;
    private byte[] heldBody;
    private ServiceRequest request;
    private StorageProtocol.PlannedRequest plan;
    private IncomingBody incoming;
    private OutgoingBody outgoing;

    Exchange(EdgeLoop loop, HttpServerRequest http, String requestId) {
        this.loop = loop;
        this.http = http;
        this.requestId = requestId;
        this.times = new RequestTimes(loop.clock(), loop.settings());
        this.room = new HeldRoom(loop.buffers());
        this.body = new RequestBody(http, room, this);
        this.writer = new ReplyWriter(loop, http, requestId, times);
        this.facts = new RequestFacts(loop);
    }

    private void enter(State next) {
        facts.left(state);
        state = next;
    }

    long deadlineNanos() {
        return times.deadlineNanos();
    }

    /** A client that pipelines requests and does not read the answers waits until it does, so that answers do not pile up. */
    void begin(boolean requiresHttps) {
        begun = true;
        loop.began(http.connection());
        HttpServerResponse response = http.response();
        if (response.writeQueueFull()) {
            http.pause();
            response.drainHandler(drained -> {
                http.resume();
                plan(requiresHttps);
            });
        } else {
            plan(requiresHttps);
        }
    }

    private void plan(boolean requiresHttps) {
        try {
            loop.admit();
            admitted = true;
            times.awaitBody();
            loop.opened(this);
            http.exceptionHandler(failure -> lost());
            request = new ServiceRequest(http, requestId, loop.hosts(), loop.settings().trustedProxies());
            times.headRead(request);
            writer.headRead(request);
            if (requiresHttps && !request.isHttps()) {
                throw new StorageException(StorageErrorCode.ACCOUNT_REQUIRES_HTTPS);
            }
            if (body.framing().isLengthMissing()) {
                throw new StorageException(StorageErrorCode.MISSING_CONTENT_LENGTH_HEADER);
            }
            follow(loop.protocol().plan(request));
        } catch (RuntimeException failure) {
            fail(failure);
        }
    }

    private void follow(StorageProtocol.PlannedRequest planned) {
        if (planned.later() == null) {
            plan = planned;
            loop.listeners().forEach(listener -> listener.admit(request));
            receiveBody();
            return;
        }
        enter(State.AUTHORIZING);
        times.awaitService();
        if (body.isPending()) {
            ClientConnection.hold(http);
        }
        planned.later().whenComplete((planner, failure) -> context.runOnContext(now -> authorized(planner, failure)));
    }

    private void authorized(Supplier<StorageProtocol.PlannedRequest> planner, Throwable failure) {
        if (failure != null) {
            fail(failure);
        } else if (http.response().closed()) {
            lost();
        } else if (state == State.AUTHORIZING) {
            leaveLine();
            enter(State.READING);
            times.awaitBody();
            try {
                follow(planner.get());
            } catch (RuntimeException refused) {
                fail(refused);
            }
        }
    }

    /** Asks now and then whether the roles that have allowed a request which lasts still do. */
    void reviewRoles() {
        if (request == null || request.byRoles() == null || reviewing
                || times.sinceStartNanos() - reviewedNanos < REVIEW_INTERVAL_NANOS) {
            return;
        }
        reviewing = true;
        request.byRoles().withRolesNow().whenComplete((allowed, failure) -> onLoop(() -> {
            reviewing = false;
            reviewedNanos = times.sinceStartNanos();
            if (failure != null && admitted) {
                lostRoles(failure);
            }
        }));
    }

    /** An operation that has all its bytes may have been done already, so it is not refused. */
    private void lostRoles(Throwable refusal) {
        if (state == State.ANSWERED) {
            cut();
        } else if (state != State.RUNNING || body.isPending()) {
            writer.closeAfterwards();
            fail(refusal);
        }
    }

    /** Answers a request that could not even be parsed, and closes its connection. */
    void refuse(int status, StorageErrorCode error, String reason) {
        writer.closeAfterwards();
        Reply reply = writer.errorReply(new StorageException(error, Map.of("Reason", reason)));
        write(Reply.of(status, reply.contentType(), reply.body()).header("x-ms-error-code", error.code()));
    }

    void timeOut() {
        switch (state) {
            case READING, RUNNING -> {
                if (lasts()) {
                    times.awaitService();
                    return;
                }
                if (state == State.READING || incoming != null && incoming.isFlowing()) {
                    writer.closeAfterwards();
                }
                write(writer.errorReply(new StorageException(StorageErrorCode.OPERATION_TIMED_OUT)));
            }
            case PATIENT -> endWait();
            case AUTHORIZING, WAITING -> write(writer.errorReply(new StorageException(StorageErrorCode.SERVER_BUSY)));
            case ANSWERED -> {
                ClientConnection.cut(http.connection());
                release();
            }
        }
    }

    /** Whether an operation that streams what is not its client's gets on. */
    private boolean lasts() {
        return state == State.RUNNING && plan.lastingExecution() != null && times.getsOn();
    }

    /** Since when a client that holds memory of a transfer has not moved its bytes. */
    OptionalLong slowSinceNanos() {
        if (outgoing != null && state == State.ANSWERED) {
            return outgoing.slowSinceNanos();
        }
        return incoming != null && state == State.RUNNING ? incoming.slowSinceNanos() : OptionalLong.empty();
    }

    /** Others need what its client holds. */
    void cut() {
        lost();
        ClientConnection.cut(http.connection());
        closeStreams();
    }

    private void receiveBody() {
        long max = plan.maxBodyBytes();
        RequestFraming framing = body.framing();
        if (framing.contentLength() > max && max > 0) {
            throw tooLarge();
        }
        if (plan.streamingExecution() != null) {
            times.beginWriting();
            incoming = new IncomingBody(http, context, framing, max, times, this);
            run(() -> plan.streamingExecution().run(incoming));
        } else if (!framing.hasBody() || max == 0) {
            if (body.skip()) {
                writer.closeAfterwards();
            }
            whole(NO_BODY);
        } else {
            inRoom(BufferBudget.counted(framing.contentLength()), () -> {
                enter(State.READING);
                times.awaitBody();
                body.collect(plan.maxBodyBytes());
            });
        }
    }

    /** Nothing of the body is wanted any further. */
    void bodyIsTooLong() {
        if (state == State.ANSWERED) {
            http.connection().close();
        } else {
            writer.closeAfterwards();
        }
    }

    /** More of it has come than the operation allows. */
    void bodyIsTooLarge() {
        writer.closeAfterwards();
        StorageException failure = tooLarge();
        if (incoming != null) {
            incoming.fail(failure);
        }
        fail(failure);
    }

    /** There is no room for what has come of it. */
    void bodyHasNoRoom() {
        writer.closeAfterwards();
        fail(new StorageException(StorageErrorCode.SERVER_BUSY));
    }

    private StorageException tooLarge() {
        return new StorageException(
                StorageErrorCode.REQUEST_BODY_TOO_LARGE, Map.of("MaxLimit", Long.toString(plan.maxBodyBytes())));
    }

    boolean isReading() {
        return state == State.READING;
    }

    /** The body has come whole. */
    void whole(byte[] bytes) {
        if (plan.awaited() == null || !beginWait(plan.awaited())) {
            execute(bytes);
            return;
        }
        waits = true;
        enter(State.PATIENT);
        heldBody = bytes;
        long maxMillis = plan.awaited().maxMillis() + loop.settings().requestTimeoutMillis();
        times.endIn(watches ? Math.min(maxMillis, loop.maxWatchMillis()) : maxMillis);
        try {
            plan.awaited().event().get().whenComplete((done, failure) -> onLoop(this::endWait));
        } catch (RuntimeException failure) {
            endWait();
        }
    }

    private boolean beginWait(StorageProtocol.Wait wait) {
        if (wait.afterWatch() == null) {
            return loop.beginWait(wait.maxMillis());
        }
        watches = loop.beginWatch(request);
        return watches;
    }

    /** What it waits for has come, or is not waited for any longer. Does nothing if it does not wait. */
    void endWait() {
        if (state != State.PATIENT) {
            return;
        }
        leaveWait();
        if (http.response().closed()) {
            lost();
        } else {
            execute(heldBody);
        }
    }

    /** Whether its client has gone while it waits, of which nobody tells. */
    boolean isLeft() {
        return state == State.PATIENT && http.response().closed();
    }

    private void leaveWait() {
        if (waits) {
            waits = false;
            if (watches) {
                plan.awaited().afterWatch().run();
            } else {
                loop.endedWait();
            }
        }
    }

    private void execute(byte[] bytes) {
        inRoom(BufferBudget.counted(plan.expectedAnswerBytes()), () -> run(() -> {
            if (plan.lastingExecution() == null) {
                return plan.execution().run(bytes);
            }
            times.beginWriting();
            return plan.lastingExecution().run(times);
        }));
    }

    /** Goes on when there is room for so many bytes more. A client whose body is not read yet does not send on meanwhile. */
    private void inRoom(long countedBytes, Runnable next) {
        if (room.takeInTurn(countedBytes)) {
            next.run();
            return;
        }
        enter(State.WAITING);
        times.endIn(MAX_WAIT_FOR_ROOM_MILLIS);
        if (body.isPending()) {
            http.pause();
        }
        room.await(countedBytes, () -> {
            next.run();
            if (body.isPending()) {
                http.resume();
            }
        });
    }

    private void run(Supplier<CompletionStage<Reply>> execution) {
        enter(State.RUNNING);
        times.awaitService();
        CompletionStage<Reply> stage;
        try {
            stage = execution.get();
        } catch (RuntimeException failure) {
            fail(failure);
            return;
        }
        stage.whenComplete((reply, failure) -> onLoop(() -> {
            if (failure != null) {
                fail(failure);
            } else {
                answer(reply);
            }
        }));
    }

    private void onLoop(Runnable action) {
        if (Vertx.currentContext() == context) {
            action.run();
        } else {
            context.runOnContext(ignored -> action.run());
        }
    }

    private void fail(Throwable failure) {
        if (state != State.ANSWERED) {
            answer(writer.errorReply(ErrorReplies.toStorageException(failure, requestId)));
        }
    }

    private void answer(Reply reply) {
        if (reply.stream() != null) {
            outgoing = new OutgoingBody(reply.stream(), reply.lengthBytes(), context, times, http.connection());
        }
        if (state == State.ANSWERED) {
            closeStreams();
        } else if (reply.stream() == null || http.method() == HttpMethod.HEAD) {
            decorate(reply);
        } else {
            outgoing.open().onComplete(opened -> {
                if (opened.succeeded()) {
                    decorate(reply);
                } else {
                    fail(opened.cause());
                }
            });
        }
    }

    private void decorate(Reply reply) {
        if (state == State.RUNNING && Cors.appliesTo(request)) {
            loop.protocol().withCors(request, reply)
                    .whenComplete((decorated, failure) -> onLoop(() -> write(failure == null ? decorated : reply)));
        } else {
            write(reply);
        }
    }

    private void write(Reply wanted) {
        if (state == State.ANSWERED) {
            return;
        }
        leaveLine();
        Reply reply = room.resize(wanted.body().length) ? wanted : writer.errorReply(new StorageException(StorageErrorCode.SERVER_BUSY));
        if (body.isRestUnreadable(incoming)) {
            writer.closeAfterwards();
        }
        enter(State.ANSWERED);
        facts.answered(reply.status());
        body.drop();
        HttpServerResponse response = http.response();
        if (response.closed() || response.ended()) {
            release();
            return;
        }
        boolean streamed = reply.stream() != null && http.method() != HttpMethod.HEAD;
        if (streamed) {
            times.beginReading();
        } else {
            closeStreams();
        }
        times.awaitBody();
        writer.write(reply, streamed ? outgoing : null).onComplete(done -> {
            facts.sent(done.succeeded());
            release();
            writer.sent();
        });
    }

    /** The answer needs them no more. */
    private void closeStreams() {
        if (incoming != null) {
            incoming.fail(new StorageException(StorageErrorCode.OPERATION_TIMED_OUT));
        }
        if (outgoing != null) {
            outgoing.close();
        }
    }

    /** The streamed body has come whole. */
    void bodyHasCome() {
        body.hasCome();
        if (state == State.RUNNING) {
            times.awaitService();
        }
    }

    /** Its body, should one still come, is read over. */
    private void leaveLine() {
        if (state == State.AUTHORIZING && body.isPending()) {
            ClientConnection.letFlow(http);
        }
        if (state == State.WAITING) {
            room.leaveLine();
            if (body.isPending()) {
                http.resume();
            }
        }
    }

    /** The client has gone. What runs is left to end by itself and finds nobody to tell. */
    private void lost() {
        if (state != State.RUNNING && state != State.ANSWERED) {
            leaveLine();
            enter(State.ANSWERED);
            release();
        } else if (incoming != null) {
            incoming.fail(new StorageException(StorageErrorCode.OPERATION_TIMED_OUT));
        }
    }

    private void release() {
        leaveWait();
        closeStreams();
        if (admitted) {
            admitted = false;
            loop.closed(this, watches ? request : null);
        }
        if (begun) {
            begun = false;
            loop.ended(http.connection());
            facts.report(requestId, request, http, http.bytesRead() + (incoming == null ? 0 : incoming.directBytes()));
        }
        body.drop();
        room.giveAll();
    }
}
