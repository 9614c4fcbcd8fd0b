package io.lazuli.gateway;

import io.lazuli.gateway.grpc.GrpcHeaders;
import io.lazuli.gateway.http.ForwardedHeaders;
import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.Refusal;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.http2.Http2Fields;
import io.lazuli.gateway.http2.MessageStream;
import io.lazuli.gateway.http2.StreamRequests;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One request of a client over HTTP/2. It keeps its slot until its answer has reached the socket. */
final class ClientStream extends MessageStream implements BufferedConnection, Downstream {

    /** The first window of 64 KiB would hold an upload to 1.3 MB/s at a round trip of 50 ms. */
    static final int UPLOAD_WINDOW_BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(ClientStream.class);
    /** About the memory of a stream that was refused a slot, which no other limit of the node counts. */
    private static final int REFUSED_STREAM_BYTES = 2 << 10;
    /** About the memory of a decoded field's objects, which a few bytes of the client can create. */
    private static final int FIELD_OBJECT_BYTES = 128;

    /** In AWAITING_END the next frame tells whether the request has a body. */
    private enum State { NEW, AWAITING_END, EXCHANGING, ANSWERED }

    private final ProxyLoop loop;
    private final ClientSession session;
    private final RequestRouter router;
    private final StreamSlots slots;
    private Optional<Runnable> slot;
    private State state = State.NEW;
    private Http2Headers requestFields;
    private HttpHeaders trailers = EmptyHttpHeaders.INSTANCE;
    private String requestId;
    private Exchange exchange;
    /** It waits for the next call, because it may have to end the stream. */
    private Http2Headers heldHead;
    private boolean grpc;
    private boolean headRequest;
    private boolean requestComplete;
    private boolean answerBegun;
    private boolean hasUploadWindow;
    private long progressAtNanos;
    private long intervalSinceNanos;
    private long intervalBodyBytes;

    ClientStream(ProxyLoop loop, ClientSession session, RequestRouter router, StreamSlots slots) {
        super(session);
        this.loop = loop;
        this.session = session;
        this.router = router;
        this.slots = slots;
        slot = session.channel().isActive() ? slots.tryAcquire() : Optional.empty();
        progressAtNanos = loop.nowNanos();
        intervalSinceNanos = progressAtNanos;
    }

    @Override
    protected void headersReceived(Http2Headers fields, boolean last) {
        if (state != State.NEW) {
            trailersReceived(fields);
            return;
        }
        requestFields = fields;
        requestComplete = last;
        grpc = GrpcHeaders.isGrpc(fields.get(HttpHeaderNames.CONTENT_TYPE));
        headRequest = StreamRequests.hasMethod(fields, HttpMethod.HEAD);
        if (slot.isEmpty()) {
            answer(Pages.TOO_MANY_CONNECTIONS);
        } else if (!last && StreamRequests.expectsNoBody(fields)) {
            state = State.AWAITING_END;
        } else {
            route(!last);
        }
    }

    private void trailersReceived(Http2Headers fields) {
        try {
            trailers = StreamRequests.trailers(fields, loop.limits.headBytes());
            dataReceived(Unpooled.EMPTY_BUFFER, true);
        } catch (Refusal refusal) {
            fail(refusal.page());
        }
    }

    private void route(boolean hasBody) {
        state = State.EXCHANGING;
        try {
            RequestHead request = StreamRequests.head(requestFields, hasBody, loop.limits.headBytes());
            requestFields = null;
            requestId = router.requestId(request);
            exchange = router.route(this, request, requestId);
            if (exchange != null) {
                exchange.begin();
            }
        } catch (Refusal refusal) {
            answer(refusal.page());
        } catch (RuntimeException e) {
            abort(e);
        }
    }

    @Override
    protected void dataReceived(ByteBuf data, boolean last) {
        if (state == State.AWAITING_END && data.isReadable()) {
            route(true);
        }
        requestComplete = last;
        if (state == State.AWAITING_END && last) {
            route(false);
        } else if (exchange != null && (last || data.isReadable())) {
            progressed();
            intervalBodyBytes += data.readableBytes();
            exchange.bodyReceived(data);
        }
    }

    @Override
    protected void readComplete() {
        if (exchange == null) {
            return;
        }
        if (!requestComplete && !hasUploadWindow && !isPaused() && intervalBodyBytes >= Http2CodecUtil.DEFAULT_WINDOW_SIZE
                && loop.uploadWindows.tryAcquire()) {
            hasUploadWindow = true;
            growWindow(UPLOAD_WINDOW_BYTES - Http2CodecUtil.DEFAULT_WINDOW_SIZE);
        }
        exchange.flushRequest();
    }

    @Override
    protected void written() {
        progressed();
    }

    @Override
    protected void drained() {
        if (exchange != null) {
            exchange.clientDrained();
        }
    }

    @Override
    protected void closed(long errorCode) {
        Exchange abandoned = exchange;
        leaveExchange();
        slot.ifPresent(Runnable::run);
        slot = Optional.empty();
        if (hasUploadWindow) {
            loop.uploadWindows.release();
        }
        session.streamClosed(this);
        if (abandoned != null) {
            abandoned.clientLeft();
        }
    }

    private void leaveExchange() {
        state = State.ANSWERED;
        exchange = null;
        requestFields = null;
    }

    Channel clientChannel() {
        return session.channel();
    }

    @Override
    public boolean isGrpc() {
        return grpc;
    }

    @Override
    public boolean isActive() {
        return !isClosed() && session.channel().isActive();
    }

    @Override
    public boolean requestComplete() {
        return requestComplete;
    }

    @Override
    public HttpHeaders requestTrailers() {
        return trailers;
    }

    @Override
    public void pauseBody() {
        pause();
    }

    @Override
    public void resumeBody() {
        resume();
    }

    @Override
    public void beginHold() {
        slot = slots.beginHold(slot);
    }

    @Override
    public void endHold() {
        if (slot.isEmpty() && isActive()) {
            slot = slots.tryAcquireAfterHold(loop.shared.extraConnections);
            if (slot.isEmpty()) {
                loop.execute(() -> fail(Pages.TOO_MANY_CONNECTIONS));
            }
        }
    }

    private void fail(Page page) {
        if (exchange != null) {
            exchange.fail(page);
        } else if (state != State.ANSWERED) {
            answer(page);
        }
    }

    @Override
    public void answer(Page page) {
        beginAnswer(grpc ? GrpcHeaders.refusal(page) : page.head(), false);
        if (!grpc && !headRequest) {
            ByteBuf body = Unpooled.wrappedBuffer(page.body());
            writeBody(body);
            body.release();
        }
        endBody(EmptyHttpHeaders.INSTANCE);
        endAnswer();
    }

    @Override
    public void interimAnswer(HttpResponse head) {
        writeHeaders(Http2Fields.ofAnswer(head), false);
    }

    @Override
    public void beginAnswer(HttpResponse head, boolean openEnded) {
        answerBegun = true;
        head.headers().set(ForwardedHeaders.REQUEST_ID, requestId == null ? loop.newRequestId() : requestId);
        heldHead = Http2Fields.ofAnswer(head);
    }

    @Override
    public void beginTunnel(HttpResponse head) {
        throw new IllegalStateException("a stream cannot ask for a WebSocket");
    }

    private void writeHeldHead(boolean last) {
        if (heldHead != null) {
            Http2Headers head = heldHead;
            heldHead = null;
            writeHeaders(head, last);
        }
    }

    @Override
    public void writeBody(ByteBuf content) {
        if (content.isReadable()) {
            writeHeldHead(false);
            writeData(content);
        }
    }

    @Override
    public void endBody(HttpHeaders answerTrailers) {
        writeHeldHead(answerTrailers.isEmpty());
        writeEnd(answerTrailers);
    }

    @Override
    public void flush() {
        writeHeldHead(false);
        super.flush();
    }

    @Override
    public void endAnswer() {
        leaveExchange();
        progressed();
        resume();
        flush();
    }

    @Override
    public void cutAnswer() {
        leaveExchange();
        flush();
        session.flushNow();
        cut();
    }

    @Override
    public void abort(RuntimeException cause) {
        LOG.warn("Resetting a stream of {}", session.channel().remoteAddress(), cause);
        cut();
    }

    void review(long nowNanos) {
        reviewBodyRate(nowNanos);
        long silentNanos = silentNanos(nowNanos);
        switch (state) {
            case NEW, AWAITING_END -> {
                if (silentNanos >= loop.times.headNanos()) {
                    answer(Pages.CLIENT_TOO_SLOW);
                }
            }
            case EXCHANGING -> exchange.review(nowNanos);
            case ANSWERED -> {
                // The rest of an upload is read for a while, because some clients take an early reset for a failure.
                if (backlogBytes() == 0 && (grpc || silentNanos >= HttpConnection.LINGER_NANOS)) {
                    reset(Http2Error.NO_ERROR);
                } else if (backlogBytes() > 0 && silentNanos >= loop.times.silenceNanos()) {
                    cut();
                }
            }
        }
    }

    /** A request whose answer has begun may be a conversation, which owes no bytes. */
    private boolean owesBytes() {
        return !requestComplete && !answerBegun && !isPaused() && (exchange == null || !exchange.isBetweenMessages());
    }

    private void reviewBodyRate(long nowNanos) {
        long intervalMillis = loop.shared.settings.security().limits().bodyRateIntervalMillis();
        if (nowNanos - intervalSinceNanos >= TimeUnit.MILLISECONDS.toNanos(intervalMillis)) {
            if (owesBytes() && slot.isPresent() && slots.isTooSlow(intervalBodyBytes)) {
                fail(Pages.CLIENT_TOO_SLOW);
            }
            intervalSinceNanos = nowNanos;
            intervalBodyBytes = 0;
        }
    }

    void stop(boolean force) {
        if (exchange != null) {
            exchange.stop(force);
        } else if (state == State.ANSWERED && backlogBytes() == 0) {
            reset(Http2Error.NO_ERROR);
        }
    }

    @Override
    public void cut() {
        reset(Http2Error.INTERNAL_ERROR);
    }

    @Override
    public long bufferedBytes() {
        if (exchange != null) {
            return backlogBytes() + exchange.backlogBytes();
        }
        if (state == State.AWAITING_END) {
            return Http2Fields.listBytes(requestFields) + (long) FIELD_OBJECT_BYTES * requestFields.size();
        }
        return backlogBytes() + (slot.isEmpty() ? REFUSED_STREAM_BYTES : 0);
    }

    @Override
    public long silentNanos(long nowNanos) {
        return nowNanos - progressAtNanos;
    }

    @Override
    public void progressed() {
        progressAtNanos = loop.nowNanos();
    }
}
