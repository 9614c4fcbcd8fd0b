package io.lazuli.admin.proxy;

import io.lazuli.admin.access.SecurityHeaders;
import io.lazuli.api.ApiException;
import io.lazuli.security.StorageService;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.streams.Pipe;
import java.util.function.Function;

/**
 * One request on its way through the storage proxy, and its answer. Each body moves as fast as its receiver takes it. A body
 * that breaks off on one side breaks off on the other, so that nobody takes a part for the whole.
 */
final class StorageTransfer {

    private final HttpServerRequest request;
    private final StorageTarget target;
    private final Pipe<Buffer> body;
    private HttpClientRequest upstream;
    private boolean sent;
    private boolean received;
    private boolean closed;

    /** Pauses the request. */
    StorageTransfer(HttpServerRequest request, StorageTarget target) {
        this.request = request;
        this.target = target;
        this.body = request.pipe().endOnFailure(false);
    }

    /**
     * Completes when the answer has begun.
     *
     * @param record completes when the front end's answer may be passed on
     */
    Future<Void> run(Future<HttpClientRequest> connecting, Function<HttpClientResponse, Future<Void>> record) {
        return connecting.compose(this::send).transform(answered -> {
            if (answered.failed()) {
                return Future.failedFuture(new ApiException(503, "Unavailable",
                        "the " + target.service().label() + " service of this node did not answer; try again"));
            }
            HttpClientResponse answer = answered.result();
            Pipe<Buffer> content = answer.pipe().endOnComplete(false);
            return record.apply(answer).andThen(recorded -> answer(answer, content));
        });
    }

    private Future<HttpClientResponse> send(HttpClientRequest connected) {
        upstream = connected;
        // Its failures arrive with the answer.
        upstream.exceptionHandler(failure -> {});
        if (closed) {
            upstream.reset();
            return upstream.response();
        }
        upstream.setChunked(hasBodyOfUnknownLength());
        if ("100-continue".equalsIgnoreCase(request.getHeader(HttpHeaders.EXPECT))) {
            request.response().writeContinue();
        }
        body.to(upstream).onSuccess(done -> sent = true);
        return upstream.response();
    }

    private boolean hasBodyOfUnknownLength() {
        boolean mayHaveBody = request.version() == HttpVersion.HTTP_2 ? !isRead() && !request.method().equals(HttpMethod.DELETE)
                : request.headers().contains(HttpHeaders.TRANSFER_ENCODING);
        return mayHaveBody && !request.headers().contains(HttpHeaders.CONTENT_LENGTH);
    }

    private boolean isRead() {
        return request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
    }

    private void answer(HttpClientResponse answer, Pipe<Buffer> content) {
        if (closed) {
            return;
        }
        HttpServerResponse response = request.response().setStatusCode(answer.statusCode());
        StorageHeaders.ofAnswer(answer.headers(), response.headers());
        SecurityHeaders.sandbox(response);
        if (target.service() == StorageService.BLOB && isRead() && answer.statusCode() < 300) {
            response.putHeader(HttpHeaders.CONTENT_DISPOSITION,
                    StorageHeaders.disposition(target, answer.getHeader(HttpHeaders.CONTENT_TYPE)));
        }
        if (answer.headers().contains(HttpHeaders.TRANSFER_ENCODING)) {
            response.setChunked(true);
        }
        content.to(response).onComplete(piped -> {
            received = piped.succeeded();
            if (closed) {
                return;
            }
            if (received) {
                response.end();
            } else {
                request.connection().close();
            }
        });
    }

    /** The client has its answer, or is gone. What it still sends is dropped. */
    void close() {
        closed = true;
        if (!request.isEnded()) {
            request.handler(null).resume();
        }
        if (upstream != null && !request.isEnded() && !sent) {
            upstream.connection().close();
        } else if (upstream != null && !received) {
            upstream.reset();
        }
    }
}
