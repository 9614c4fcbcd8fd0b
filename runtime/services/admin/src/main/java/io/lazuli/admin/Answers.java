package io.lazuli.admin;

import io.lazuli.admin.access.AdminRequestContext;
import io.lazuli.admin.access.Recorder;
import io.lazuli.api.Answer;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Download;
import io.lazuli.api.RouteTable;
import io.lazuli.api.StreamedDownload;
import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.kernel.FormatLevel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one place where replies and failures become HTTP. Each outcome goes to the audit log first, also if the client has gone.
 * What is the node's own fault is logged and answered without detail.
 */
record Answers(RouteTable routes, Recorder recorder) {

    static final long NO_TIMEOUT = Long.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(Answers.class);

    /** Answers on the request's own event loop, whatever thread the result comes from. */
    <R> void send(RoutingContext context, CompletionStage<Answer<R>> result, long timeoutMillis) {
        Future<Answer<R>> outcome = Future.fromCompletionStage(result, context.vertx().getOrCreateContext());
        Promise<Void> givenUp = Promise.promise();
        AdminRequestContext.of(context).worksUntil(Future.any(outcome.otherwiseEmpty(), givenUp.future()));
        if (timeoutMillis != NO_TIMEOUT && !outcome.isComplete()) {
            // The handler goes on after the time-out, so the log gets its outcome as a second entry.
            long timer = context.vertx().setTimer(timeoutMillis, late -> {
                givenUp.complete();
                fail(context, new TimeoutException());
                AdminRequestContext.of(context).note("it has ended after its answer");
            });
            outcome.onComplete(done -> context.vertx().cancelTimer(timer));
        }
        send(context, outcome);
    }

    <R> void send(RoutingContext context, Future<Answer<R>> outcome) {
        outcome.map(answer -> send(context, answer, "")).onFailure(failure -> fail(context, failure));
    }

    void fail(RoutingContext context, Throwable failure) {
        ApiException error = Optional.ofNullable(failure).flatMap(routes::errorOf).orElseGet(() -> {
            LOG.error("a management request has failed", failure);
            return new ApiException(500, "InternalError", "the node failed to handle the request; its log says why");
        });
        send(context, new Answer<>(error.status(), error.reply()), error.code());
    }

    private Future<Void> send(RoutingContext context, Answer<?> answer, String code) {
        if (answer.reply() instanceof Download file) {
            return recorder.record(context, answer.status(), code).onComplete(recorded -> new FileAnswer(context, file).send());
        }
        if (answer.reply() instanceof StreamedDownload download) {
            return recorder.record(context, answer.status(), code)
                    .onComplete(recorded -> new StreamedAnswer(context, download).send(failure -> fail(context, failure)));
        }
        boolean json = !(answer.reply() instanceof byte[]);
        byte[] body = json ? ApiJson.write(answer.reply()) : (byte[]) answer.reply();
        return recorder.record(context, answer.status(), code).onComplete(recorded -> write(context, answer, json, body));
    }

    private static void write(RoutingContext context, Answer<?> answer, boolean json, byte[] body) {
        HttpServerResponse response = context.response();
        if (response.headWritten() || response.closed()) {
            return;
        }
        if (answer.status() == 401) {
            response.putHeader("WWW-Authenticate", "Bearer");
        }
        String clientLevel = context.request().getHeader(UpgradeApi.LEVEL_HEADER);
        String ownLevel = Integer.toString(FormatLevel.UNDERSTOOD.highest());
        if (clientLevel != null && !clientLevel.equals(ownLevel) && answer.status() != 401) {
            response.putHeader(UpgradeApi.LEVEL_HEADER, ownLevel);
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
