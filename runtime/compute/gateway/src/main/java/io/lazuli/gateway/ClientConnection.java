package io.lazuli.gateway;

import io.lazuli.gateway.http.ForwardedHeaders;
import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.Refusal;
import io.lazuli.gateway.http.RequestDecoder;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.routing.Access;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.host.RoleNetwork;
import io.lazuli.net.listen.ClientAcceptor;
import io.lazuli.net.listen.TlsChannels;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/** The connection of one client. It takes one request at a time, and the next when the answer has left. */
final class ClientConnection extends Connection implements BufferedConnection {

    /** Closing with unread bytes resets a connection, and the client could lose its answer. So they are read for so long. */
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int RESET_ON_CLOSE = 0;
    private static final int CLOSE_NORMALLY = -1;

    private enum State { IDLE, READING_HEAD, EXCHANGING, FLUSHING, LINGERING }

    private final ProxyLoop loop;
    private final Channel channel;
    private final boolean requiresTls;
    private final RequestDecoder decoder;
    private final ForwardedHeaders forwarded;
    /** Null for a client of the gateway's ports. */
    private final PrivateClient privateClient;
    private State state = State.IDLE;
    /** When the state began, or a byte of a request under way last moved. */
    private long progressAtNanos;
    private long reviewedBacklogBytes;
    private RequestHead request;
    private String requestId;
    private boolean requestComplete;
    private boolean keepAlive;
    private boolean answerEndsByClose;
    private boolean decodingScheduled;
    /** Whether it counts among {@link SharedState#extraConnections}, and not among those of the port. */
    private boolean extra;
    private Exchange exchange;

    ClientConnection(ProxyLoop loop, Channel channel, boolean requiresTls, PrivateClient privateClient) {
        this.privateClient = privateClient;
        this.loop = loop;
        this.requiresTls = requiresTls;
        this.channel = channel;
        decoder = new RequestDecoder(loop.limits.headBytes());
        forwarded = privateClient != null ? new ForwardedHeaders(privateClient.address(), List.of()) : new ForwardedHeaders(
                ((InetSocketAddress) channel.remoteAddress()).getAddress(), loop.shared.settings.trustedProxies());
        progressAtNanos = loop.nowNanos();
        channel.pipeline().addLast(decoder, this);
        ClientAcceptor.watchRequests(channel.pipeline().lastContext());
    }

    @Override
    Channel channel() {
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
        requestId = forwarded.requestId(request.headers(), loop.newRequestId());
        if (request.bodyBytes() != 0) {
            route();
        }
    }

    private void contentReceived(HttpContent content) {
        requestComplete = content instanceof LastHttpContent && content.decoderResult().isSuccess();
        if (request.bodyBytes() == 0) {
            route();
        } else if (content.decoderResult().isFailure()) {
            exchange.fail(Pages.INVALID_CHUNK);
        } else {
            exchange.bodyReceived(content.content());
        }
    }

    private void route() {
        RouteTable table = loop.shared.table;
        Access access = privateClient != null ? privateClient.access()
                : new Access("", false, false, OptionalInt.empty(), forwarded.clientOf(request.headers()));
        RouteTable.Match found = access.byPrivateName() ? privateClient.match(table) : matchByAddress(table);
        RouteTable.Match match = found != null && access.sees(found.role().info().exposure()) ? found : null;
        boolean secure = TlsChannels.isSecure(channel);
        boolean https = secure || forwarded.saysHttps(request.headers());
        Optional<Page> own = secure || access.byPrivateName() ? Optional.empty()
                : loop.shared.pages.ofPlainRequest(request, requiresTls && !https, match);
        if (own.isPresent()) {
            answer(own.get());
        } else if (match == null) {
            answer(access.byPrivateName() ? Pages.NO_PRIVATE_ROLE : loop.shared.pages.unrouted(request, table));
        } else {
            forwarded.addTo(request, secure, match.strippedPrefix(), requestId);
            exchange = new Exchange(loop, this, request, requestId, match, https, access);
            exchange.begin();
        }
    }

    private RouteTable.Match matchByAddress(RouteTable table) {
        if (request.target().path().startsWith(RoleNetwork.ROLES_PATH) && table.namesGateway(request.target().host())) {
            request = request.withRoleSecretApart();
        }
        return table.match(request.target().host(), request.target().path());
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (exchange != null) {
            progressed();
            exchange.flushRequest();
        } else if (state == State.IDLE && decoder.inRequest()) {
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
    void beginHold() {
        if (privateClient == null) {
            ClientAcceptor.placeOf(channel).leave();
        }
    }

    /** Closes the connection if there is no room for it any more. */
    void endHold() {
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

    boolean isLocal() {
        return forwarded.isLocal();
    }

    boolean requestComplete() {
        return requestComplete;
    }

    /** Reads on, unless requests that were sent ahead wait already: they would pile up faster than they are served. */
    void resumeBody() {
        reading(!requestComplete || decoder.bufferedBytes() == 0);
    }

    /** Answers without a valid request, and closes. */
    void refuse(Page page) {
        requestId = loop.newRequestId();
        answer(page);
    }

    void answer(Page page) {
        beginAnswer(page.head(), false);
        if (request == null || !request.isHead()) {
            channel.write(Unpooled.wrappedBuffer(page.body()));
        }
        endAnswer();
    }

    /** @param endsByClose whether nothing but the end of the connection shows the end of the body */
    void beginAnswer(HttpResponse head, boolean endsByClose) {
        keepAlive = requestComplete && request.keepAlive() && !endsByClose && !loop.shared.stopping && !extra;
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

    void beginTunnel(HttpResponse head) {
        keepAlive = false;
        requestComplete = false;
        writeHead(head);
        decoder.stopDecoding();
        readOn();
    }

    private void writeHead(HttpResponse head) {
        head.headers().set(ForwardedHeaders.REQUEST_ID, requestId);
        loop.encoder.answerHead(channel, head);
    }

    void endAnswer() {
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

    /** Ends an answer so that the client sees that it is incomplete. */
    void cutAnswer() {
        exchange = null;
        state = State.LINGERING;
        TlsChannels.abort(channel.flush());
    }

    private void awaitRequest() {
        enter(State.IDLE);
        request = null;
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

    /** Acts on the time that has passed, and on changes of instances. */
    void review(long nowNanos) {
        long backlogBytes = backlogBytes();
        if (backlogBytes < reviewedBacklogBytes) {
            progressed();
        }
        reviewedBacklogBytes = backlogBytes;
        long silentNanos = silentNanos(nowNanos);
        switch (state) {
            case IDLE -> closeIf(silentNanos >= loop.times.clientIdleNanos());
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

    /** Ends what would not end by itself; with {@code force} everything. */
    void stop(boolean force) {
        if (exchange != null) {
            exchange.stop(force);
        }
        closeIf(force || state == State.IDLE);
    }

    /** Whether the client has been sent all that it will get. */
    boolean lingers() {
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

    void progressed() {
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
