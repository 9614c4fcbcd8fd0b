package io.lazuli.gateway;

import io.lazuli.gateway.http.ForwardedHeaders;
import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.Refusal;
import io.lazuli.gateway.http.RequestDecoder;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.http.RequestTrailers;
import io.lazuli.gateway.http2.PrefaceDetector;
import io.lazuli.net.listen.ClientAcceptor;
import io.lazuli.net.listen.TlsChannels;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The HTTP/1 connection of one client. It takes one request at a time, and the next when the answer has left. */
final class ClientConnection extends Connection implements HttpConnection, BufferedConnection, Downstream {

    private static final int RESET_ON_CLOSE = 0;
    private static final int CLOSE_NORMALLY = -1;
    /** Before the virtual address moves, a busy client is told to close with its next answer. Others are closed after this. */
    private static final long YIELD_IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private enum State { IDLE, READING_HEAD, EXCHANGING, FLUSHING, LINGERING }

    private final ProxyLoop loop;
    private final Channel channel;
    private final RequestDecoder decoder;
    private final RequestRouter router;
    /** Null for a client of the gateway's ports. */
    private final PrivateClient privateClient;
    private State state = State.IDLE;
    /** When the state began, or a byte of a request under way last moved. */
    private long progressAtNanos;
    private long reviewedBacklogBytes;
    private RequestHead request;
    private String requestId;
    private HttpHeaders trailers = EmptyHttpHeaders.INSTANCE;
    /** Null if the connection cannot turn to HTTP/2. */
    private PrefaceDetector preface;
    private boolean requestComplete;
    private boolean keepAlive;
    private boolean answerEndsByClose;
    private boolean answerIsChunked;
    private boolean decodingScheduled;
    /** Whether it counts among {@link SharedState#extraConnections}, and not among those of the port. */
    private boolean extra;
    private Exchange exchange;

    ClientConnection(ProxyLoop loop, Channel channel, boolean requiresTls, PrivateClient privateClient) {
        this.privateClient = privateClient;
        this.loop = loop;
        this.channel = channel;
        decoder = new RequestDecoder(loop.limits.headBytes());
        router = new RequestRouter(loop, channel, requiresTls, privateClient);
        progressAtNanos = loop.nowNanos();
        channel.pipeline().addLast(decoder, this);
        ClientAcceptor.watchRequests(channel.pipeline().lastContext());
    }

    /** A {@link ClientSession} takes over if the client begins with the preface of HTTP/2. */
    void offerHttp2(StreamSlots slots) {
        if (!loop.shared.settings.http2()) {
            return;
        }
        ChannelHandlerContext position = channel.pipeline().context(decoder);
        preface = new PrefaceDetector(() -> {
            if (channel.isActive() && (state == State.IDLE || state == State.READING_HEAD)) {
                channel.pipeline().remove(this);
                loop.replace(this, new ClientSession(loop, position, router, slots));
            }
        });
        channel.pipeline().addBefore(position.name(), null, preface);
    }

    @Override
    public Channel channel() {
        return channel;
    }

    @Override
    void received(Object message) {
        if (message instanceof HttpRequest head) {
            if (channel.isActive()) {
                headReceived(head);
            }
        } else if (state == State.EXCHANGING && message instanceof HttpContent content) {
            contentReceived(content);
        } else if (exchange != null && message instanceof ByteBuf tunnelled) {
            exchange.tunnelReceived(tunnelled);
        }
    }

    private void headReceived(HttpRequest head) {
        enter(State.EXCHANGING);
        try {
            request = RequestHead.of(head);
        } catch (Refusal refusal) {
            refuse(refusal.page());
            return;
        }
        requestId = router.requestId(request);
        if (request.bodyBytes() != 0) {
            route();
        }
    }

    private void contentReceived(HttpContent content) {
        requestComplete = content instanceof LastHttpContent && content.decoderResult().isSuccess();
        if (requestComplete) {
            trailers = RequestTrailers.filtered(((LastHttpContent) content).trailingHeaders());
        }
        if (request.bodyBytes() == 0) {
            route();
        } else if (content.decoderResult().isFailure()) {
            exchange.fail(Pages.INVALID_CHUNK);
        } else {
            exchange.bodyReceived(content.content());
        }
    }

    private void route() {
        exchange = router.route(this, request, requestId);
        if (exchange != null) {
            exchange.begin();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (exchange != null) {
            progressed();
            exchange.flushRequest();
        } else if (state == State.IDLE && (decoder.inRequest() || (preface != null && preface.inPreface()))) {
            enter(State.READING_HEAD);
        }
    }

    @Override
    void drained() {
        if (exchange != null) {
            progressed();
            exchange.clientDrained();
        }
    }

    @Override
    void ended() {
        if (exchange != null) {
            exchange.clientLeft();
        }
        exchange = null;
        state = State.LINGERING;
    }

    /** A held request leaves the port's connections to the roles that can answer. */
    @Override
    public void beginHold() {
        if (privateClient == null) {
            ClientAcceptor.placeOf(channel).leave();
        }
    }

    /** Closes the connection if there is no room for it any more. */
    @Override
    public void endHold() {
        if (extra || privateClient != null || !channel.isActive() || ClientAcceptor.placeOf(channel).tryReturn()) {
            return;
        }
        extra = loop.shared.extraConnections.tryAcquire();
        if (extra) {
            channel.closeFuture().addListener(closed -> loop.shared.extraConnections.release());
        } else {
            channel.eventLoop().execute(() -> TlsChannels.abort(channel));
        }
    }

    @Override
    public boolean isGrpc() {
        return false;
    }

    @Override
    public boolean isActive() {
        return channel.isActive();
    }

    @Override
    public HttpHeaders requestTrailers() {
        return trailers;
    }

    @Override
    public void pauseBody() {
        reading(false);
    }

    @Override
    public void flush() {
        channel.flush();
    }

    @Override
    public void abort(RuntimeException cause) {
        channel.pipeline().fireExceptionCaught(cause);
    }

    @Override
    public boolean requestComplete() {
        return requestComplete;
    }

    /** Reads on, unless requests that were sent ahead wait already: they would pile up faster than they are served. */
    @Override
    public void resumeBody() {
        reading(!requestComplete || decoder.bufferedBytes() == 0);
    }

    /** Answers without a valid request, and closes. */
    void refuse(Page page) {
        requestId = loop.newRequestId();
        answer(page);
    }

    @Override
    public void answer(Page page) {
        beginAnswer(page.head(), false);
        if (request == null || !request.isHead()) {
            channel.write(Unpooled.wrappedBuffer(page.body()));
        }
        endAnswer();
    }

    @Override
    public void interimAnswer(HttpResponse head) {
        loop.encoder.answerHead(channel, head);
    }

    @Override
    public void beginAnswer(HttpResponse head, boolean openEnded) {
        boolean endsByClose = openEnded && request.http10();
        answerIsChunked = openEnded && !endsByClose;
        if (answerIsChunked) {
            head.headers().add("Transfer-Encoding", "chunked");
        }
        keepAlive = requestComplete && request.keepAlive() && !endsByClose && !loop.shared.stopping && !extra
                && !router.shouldReconnect();
        if (!keepAlive || request.http10()) {
            head.headers().add("Connection", keepAlive ? "keep-alive" : "close");
        }
        answerEndsByClose = endsByClose;
        if (endsByClose && channel.isActive()) {
            // Whatever cuts this answer off, even the death of the process, must not look like its end.
            channel.config().setOption(ChannelOption.SO_LINGER, RESET_ON_CLOSE);
        }
        writeHead(head);
    }

    @Override
    public void beginTunnel(HttpResponse head) {
        keepAlive = false;
        answerIsChunked = false;
        requestComplete = false;
        writeHead(head);
        decoder.stopDecoding();
        readOn();
    }

    private void writeHead(HttpResponse head) {
        head.headers().set(ForwardedHeaders.REQUEST_ID, requestId);
        loop.encoder.answerHead(channel, head);
    }

    @Override
    public void writeBody(ByteBuf content) {
        loop.encoder.body(channel, content, answerIsChunked);
    }

    @Override
    public void endBody(HttpHeaders trailers) {
        if (answerIsChunked) {
            loop.encoder.lastChunk(channel, trailers);
        }
    }

    @Override
    public void endAnswer() {
        exchange = null;
        enter(State.FLUSHING);
        boolean linger = !requestComplete || decoder.bufferedBytes() > 0;
        if (!keepAlive) {
            decoder.stopDecoding();
            reading(true);
        }
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
            if (!written.isSuccess() || !channel.isActive()) {
                channel.close();
            } else if (keepAlive) {
                awaitRequest();
            } else {
                closeAfterAnswer(linger);
            }
        });
    }

    @Override
    public void cutAnswer() {
        exchange = null;
        state = State.LINGERING;
        TlsChannels.abort(channel.flush());
    }

    private void awaitRequest() {
        enter(State.IDLE);
        request = null;
        trailers = EmptyHttpHeaders.INSTANCE;
        requestComplete = false;
        decoder.expectRequest();
        readOn();
    }

    /** Bytes that came ahead are decoded first, in a task of their own, because the decoder may be the caller. */
    private void readOn() {
        if (decoder.bufferedBytes() == 0) {
            reading(true);
        } else if (!decodingScheduled) {
            decodingScheduled = true;
            channel.eventLoop().execute(() -> {
                decodingScheduled = false;
                reading(true);
                TlsChannels.decodeAgain(channel);
            });
        }
    }

    private void closeAfterAnswer(boolean linger) {
        enter(State.LINGERING);
        if (answerEndsByClose) {
            channel.config().setOption(ChannelOption.SO_LINGER, CLOSE_NORMALLY);
        }
        if (linger) {
            TlsChannels.shutdownOutput(channel);
        } else {
            channel.close();
        }
    }

    @Override
    public void review(long nowNanos) {
        long backlogBytes = backlogBytes();
        if (backlogBytes < reviewedBacklogBytes) {
            progressed();
        }
        reviewedBacklogBytes = backlogBytes;
        long silentNanos = silentNanos(nowNanos);
        switch (state) {
            case IDLE -> closeIf(silentNanos >= (router.shouldReconnect() ? YIELD_IDLE_NANOS : loop.times.clientIdleNanos()));
            case READING_HEAD -> {
                if (silentNanos >= loop.times.headNanos()) {
                    refuse(Pages.CLIENT_TOO_SLOW);
                }
            }
            case EXCHANGING -> exchange.review(nowNanos);
            case FLUSHING -> closeIf(silentNanos >= loop.times.silenceNanos());
            case LINGERING -> closeIf(silentNanos >= LINGER_NANOS);
        }
    }

    @Override
    public void stop(boolean force) {
        if (exchange != null) {
            exchange.stop(force);
        }
        closeIf(force || state == State.IDLE);
    }

    @Override
    public void forEachBuffered(Consumer<BufferedConnection> action) {
        action.accept(this);
    }

    @Override
    public boolean lingers() {
        return state == State.LINGERING;
    }

    @Override
    public void cut() {
        TlsChannels.abort(channel);
    }

    @Override
    public long bufferedBytes() {
        return backlogBytes() + decoder.bufferedBytes() + (exchange == null ? 0 : exchange.backlogBytes());
    }

    @Override
    public long silentNanos(long nowNanos) {
        return nowNanos - progressAtNanos;
    }

    @Override
    public void progressed() {
        progressAtNanos = loop.nowNanos();
    }

    private void enter(State next) {
        state = next;
        progressed();
    }

    private void closeIf(boolean due) {
        if (due) {
            TlsChannels.abort(channel);
        }
    }
}
