package io.lazuli.admin.access;

import io.lazuli.kernel.Failures;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Brings results to the event loop of a request. */
public final class OnLoop {

    private OnLoop() {}

    /** To be called on that loop. A result that is there already is passed on at once, so most requests never wait for a turn. */
    public static <T> Future<T> of(CompletionStage<T> stage) {
        CompletableFuture<T> result = stage.toCompletableFuture();
        return result.isDone() && !result.isCompletedExceptionally() ? Future.succeededFuture(result.join())
                : Future.fromCompletionStage(result, Vertx.currentContext())
                        .recover(failure -> Future.failedFuture(Failures.cause(failure)));
    }
}
