package io.lazuli.storage.protocol.http;

import io.lazuli.storage.model.StorageException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the answer to one request with what every answer of every service has: who serves, when, the request's id, the version. Then closes the
 * connection if it is of no more use. Event loop only.
 */
final class ReplyWriter {

    /** How long a client that still sends may read its answer before its connection is closed: a reset would destroy the answer. */
    private static final long LINGER_MILLIS = 500;

    private static final Logger log = LoggerFactory.getLogger("io.lazuli.storage.protocol.http.requests");
    private static final CharSequence X_MS_REQUEST_ID = HttpHeaders.createOptimized("x-ms-request-id");
    private static final CharSequence X_MS_VERSION = HttpHeaders.createOptimized("x-ms-version");
    private static final CharSequence X_MS_CLIENT_REQUEST_ID = HttpHeaders.createOptimized("x-ms-client-request-id");
    private static final CharSequence CLOSE = HttpHeaders.createOptimized("close");

    /** What an answer's own headers replace, in lower case. */
    private static final Set<String> OF_EVERY_ANSWER = Set.of("server", "date", "x-ms-request-id", "x-ms-version", "x-ms-client-request-id");

    private final EdgeLoop loop;
    private final HttpServerRequest http;
    private final String requestId;
    private final RequestTimes times;
    private final Context context = Vertx.currentContext();
    /** Null until its head has been read. */
    private ServiceRequest request;
    private boolean closeAfterwards;

    ReplyWriter(EdgeLoop loop, HttpServerRequest http, String requestId, RequestTimes times) {
        this.loop = loop;
        this.http = http;
        this.requestId = requestId;
        this.times = times;
    }

    void headRead(ServiceRequest head) {
        request = head;
    }

    /** The connection is closed after the answer. */
    void closeAfterwards() {
        closeAfterwards = true;
    }

    Reply errorReply(StorageException failure) {
        return ErrorReplies.reply(loop.protocol(), request, failure, requestId, loop.clock().epochMillis(), loop.settings().retryAfterMillis());
    }

    /**
     * Completes when the answer has been handed to the operating system.
     *
     * @param stream the reply's streamed body, ready to be sent; null if it has none or it is not wanted
     */
    Future<Void> write(Reply reply, OutgoingBody stream) {
        closeAfterwards |= loop.stopping() || endsWithConnection(reply);
        writeHead(reply);
        Future<Void> sent = writeBody(reply, stream, http.response());
        logAnswer(reply);
        return sent;
    }

    private Future<Void> writeBody(Reply reply, OutgoingBody stream, HttpServerResponse response) {
        if (stream != null) {
            return stream.send(response);
        }
        return reply.body().length == 0 || http.method() == HttpMethod.HEAD ? response.end() : response.end(Buffer.buffer(reply.body()));
    }

    /** HTTP/1.0 knows no chunks: nothing else tells its clients that a body of unknown length is over. */
    private boolean endsWithConnection(Reply reply) {
        return reply.lengthBytes() == Reply.UNKNOWN_LENGTH && http.version() == HttpVersion.HTTP_1_0;
    }

    private void writeHead(Reply reply) {
        HttpServerResponse response = http.response();
        MultiMap headers = response.headers();
        headers.add(HttpHeaders.SERVER, loop.protocol().serverName());
        headers.add(HttpHeaders.DATE, loop.date());
        headers.add(X_MS_REQUEST_ID, requestId);
        headers.add(X_MS_VERSION, request == null ? ServiceVersion.DEFAULT.date() : request.version().date());
        String clientRequestId = http.headers().get(X_MS_CLIENT_REQUEST_ID);
        if (clientRequestId != null && (request != null || ServiceRequest.isClientRequestId(clientRequestId))) {
            headers.add(X_MS_CLIENT_REQUEST_ID, clientRequestId);
        }
        List<String> own = reply.headers();
        for (int i = 0; i < own.size(); i += 2) {
            if (OF_EVERY_ANSWER.contains(own.get(i).toLowerCase(Locale.ROOT))) {
                headers.set(own.get(i), own.get(i + 1));
            } else {
                headers.add(own.get(i), own.get(i + 1));
            }
        }
        if (closeAfterwards) {
            headers.set(HttpHeaders.CONNECTION, CLOSE);
        }
        response.setStatusCode(reply.status());
        if (reply.contentType() != null && !headers.contains(HttpHeaders.CONTENT_TYPE)) {
            headers.add(HttpHeaders.CONTENT_TYPE, reply.contentType());
        }
        if (reply.lengthBytes() == Reply.UNKNOWN_LENGTH) {
            response.setChunked(true);
        } else if (reply.lengthBytes() > 0 || reply.status() != 204 && reply.status() != 304) {
            headers.add(HttpHeaders.CONTENT_LENGTH, Long.toString(reply.lengthBytes()));
        }
    }

    /** The answer has been sent, or could not be. */
    void sent() {
        if (!closeAfterwards) {
            return;
        }
        if (http.isEnded()) {
            http.connection().close();
        } else {
            context.owner().setTimer(LINGER_MILLIS, timer -> http.connection().close());
        }
    }

    private void logAnswer(Reply reply) {
        if (log.isDebugEnabled()) {
            log.debug("{} {} {} -> {} {} bytes in {} µs", requestId, http.method(), request == null ? "?" : request.rawPath(),
                    reply.status(), reply.lengthBytes(), times.sinceStartNanos() / 1000);
        }
    }
}
