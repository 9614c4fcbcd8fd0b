package io.lazuli.admin;

import io.lazuli.api.Answer;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.RouteTable;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one place where replies and failures become HTTP. What is the node's own fault is logged and answered without detail. */
record Answers(RouteTable routes) {

    static final long NO_TIMEOUT = Long.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(Answers.class);

    /** Answers on the request's own event loop, whatever thread the result comes from. */
    <R> void send(RoutingContext context, CompletionStage<Answer<R>> result, long timeoutMillis) {
        CompletionStage<Answer<R>> bounded = timeoutMillis == NO_TIMEOUT ? result
                : result.toCompletableFuture().copy().orTimeout(timeoutMillis, TimeUnit.MILLISECONDS);
        Future.fromCompletionStage(bounded, context.vertx().getOrCreateContext())
                .andThen(done -> {
                    if (done.succeeded()) {
                        send(context, done.result());
                    }
                })
                .onFailure(failure -> fail(context, failure));
    }

    void fail(RoutingContext context, Throwable failure) {
        ApiException error = Optional.ofNullable(failure).flatMap(routes::errorOf).orElseGet(() -> {
            LOG.error("a management request has failed", failure);
            return new ApiException(500, "InternalError", "the node failed to handle the request; its log says why");
        });
        send(context, new Answer<>(error.status(), error.reply()));
    }

    static void send(RoutingContext context, Answer<?> answer) {
        HttpServerResponse response = context.response();
        if (response.ended() || response.closed()) {
            return;
        }
        boolean json = !(answer.reply() instanceof byte[]);
        byte[] body = json ? ApiJson.write(answer.reply()) : (byte[]) answer.reply();
        if (answer.status() == 401) {
            response.putHeader("WWW-Authenticate", "Bearer");
        }
        if (answer.status() == 408) {
            response.putHeader(HttpHeaders.CONNECTION, "close");
        }
        response.setStatusCode(answer.status())
                .putHeader(HttpHeaders.CONTENT_TYPE, json ? "application/json; charset=utf-8" : "application/octet-stream")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .end(Buffer.buffer(body));
    }
}
