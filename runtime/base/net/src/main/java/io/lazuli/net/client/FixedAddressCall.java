package io.lazuli.net.client;

import io.lazuli.net.certificate.KeyStores;
import io.netty.channel.ChannelConfig;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * One HTTP request to an address that the caller has judged, and the body of its answer. It looks up no name, uses no proxy and
 * follows no redirect. For one thread that may block.
 */
public final class FixedAddressCall extends InputStream {

    private static final int MAX_CONNECT_MILLIS = 8_000;
    /** Signed URLs in redirects are long. */
    private static final int MAX_HEADER_BYTES = 64 << 10;
    private static final int MAX_PIECE_BYTES = 64 << 10;
    private static final int MAX_WAITING_PIECES = 16;

    /**
     * @param url its host must be in the server's certificate
     * @param body with one, the method is POST
     * @param roots if there are any, only these are trusted
     * @param idleTimeout for the head of the answer, and for each piece of its body
     */
    public record Request(
            URI url, InetSocketAddress address, Map<String, String> headers, Optional<String> body, List<X509Certificate> roots,
            Duration idleTimeout) {

        @Override
        public String toString() {
            return "a request to " + address;
        }
    }

    private sealed interface Event {}

    private record Head(HttpClientResponse response) implements Event {}

    private record Piece(Buffer bytes) implements Event {}

    private record End() implements Event {}

    private record Failure(Throwable cause) implements Event {}

    /** {@link #throttle} limits it, but for what the socket has received already. */
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final Context context;
    private final HttpClientAgent client;
    private final Duration idleTimeout;
    /** Only for the event loop. */
    private ChannelConfig socket;
    private HttpClientResponse response;
    private InputStream piece = InputStream.nullInputStream();
    private boolean ended;

    private FixedAddressCall(OutsideClient outside, Request request) {
        context = outside.vertx().getOrCreateContext();
        idleTimeout = request.idleTimeout();
        client = outside.vertx().createHttpClient(new HttpClientOptions().setConnectTimeout(MAX_CONNECT_MILLIS)
                .setMaxHeaderSize(MAX_HEADER_BYTES).setMaxChunkSize(MAX_PIECE_BYTES).setTrustOptions(
                        TrustOptions.wrap(request.roots().isEmpty() ? outside.trust() : KeyStores.trusting(request.roots()))));
    }

    /** Waits for the head of the answer. The caller closes the result. */
    public static FixedAddressCall send(OutsideClient outside, Request request) throws IOException {
        FixedAddressCall call = new FixedAddressCall(outside, request);
        try {
            call.context.runOnContext(now -> call.begin(request));
            call.awaitEvent();
            return call;
        } catch (IOException | RuntimeException e) {
            call.close();
            throw e;
        }
    }

    private void begin(Request request) {
        Future.succeededFuture(request).map(FixedAddressCall::optionsOf).compose(client::request)
                .compose(open -> write(open, request.body()))
                .onFailure(cause -> events.add(new Failure(cause)))
                .onSuccess(answer -> {
                    events.add(new Head(answer));
                    answer.exceptionHandler(cause -> events.add(new Failure(cause))).endHandler(end -> events.add(new End()));
                    answer.handler(bytes -> {
                        events.add(new Piece(bytes));
                        throttle();
                    });
                });
    }

    private Future<HttpClientResponse> write(HttpClientRequest open, Optional<String> body) {
        socket = ((ConnectionBase) open.connection()).channel().config();
        return body.map(open::send).orElseGet(open::send);
    }

    /** A response that is paused in Vert.x can lose its end when the server closes the connection. */
    private void throttle() {
        socket.setAutoRead(events.size() < MAX_WAITING_PIECES);
    }

    private static RequestOptions optionsOf(Request request) {
        RequestOptions options = new RequestOptions().setMethod(request.body().isPresent() ? HttpMethod.POST : HttpMethod.GET)
                .setAbsoluteURI(request.url().toASCIIString()).setSsl(request.url().getScheme().equalsIgnoreCase("https"))
                .setServer(SocketAddress.inetSocketAddress(request.address())).setFollowRedirects(false);
        request.headers().forEach(options::putHeader);
        return options;
    }

    public int status() {
        return response.statusCode();
    }

    /** Several values are joined by commas. It is empty if there is none. */
    public String header(String name) {
        return String.join(", ", response.headers().getAll(name));
    }

    @Override
    public int read() throws IOException {
        return filled().read();
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        return length == 0 ? 0 : filled().read(into, offset, length);
    }

    private InputStream filled() throws IOException {
        while (piece.available() == 0 && !ended) {
            awaitEvent();
        }
        return piece;
    }

    private void awaitEvent() throws IOException {
        try {
            switch (events.poll(idleTimeout.toMillis(), TimeUnit.MILLISECONDS)) {
                case null -> throw new IOException("nothing has arrived for " + idleTimeout.toSeconds() + " s");
                case Head head -> response = head.response();
                case Piece next -> {
                    piece = new ByteArrayInputStream(next.bytes().getBytes());
                    context.runOnContext(now -> throttle());
                }
                case End end -> ended = true;
                case Failure(Throwable cause) ->
                        throw cause instanceof IOException io ? io : new IOException(cause.getMessage(), cause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the request was cancelled");
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
