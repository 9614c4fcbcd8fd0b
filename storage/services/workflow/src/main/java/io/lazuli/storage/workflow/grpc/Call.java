package io.lazuli.storage.workflow.grpc;

import io.lazuli.storage.workflow.client.HubClient;
import io.vertx.core.Context;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.LoggerFactory;

/** One call that was admitted. Its methods are for the port's event loop, unless they say otherwise. */
final class Call<A> {

    final Gate.Pass pass;
    final HubClient hub;
    final Peer peer;
    final Context context;

    private final GrpcServerRequest<?, A> request;
    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private final boolean answer;

    /** @param answer whether it brings the answer of a worker */
    Call(GrpcServerRequest<?, A> request, Gate.Pass pass, Peer peer, Context context, boolean answer) {
        this.answer = answer;
        this.request = request;
        this.pass = pass;
        this.hub = pass.hub();
        this.peer = peer;
        this.context = context;
    }

    /** Empty if there is none. */
    String header(String name) {
        return Objects.requireNonNullElse(request.headers().get(name), "");
    }

    /** Whether the client still waits. Any thread. */
    boolean isOpen() {
        return !over.isDone();
    }

    /** Runs on the event loop when the call has ended, however it did. */
    void onEnd(Runnable action) {
        over.thenRun(action);
    }

    /** The client has cancelled it, or its connection is closed. */
    void lost() {
        over.complete(null);
    }

    /** Any thread. */
    void answerWith(CompletionStage<A> reply) {
        reply.whenComplete((value, failure) -> context.runOnContext(now -> {
            if (failure != null) {
                fail(CallException.of(failure));
            } else {
                finish(() -> request.response().end(value));
            }
        }));
    }

    /** Sends one message of a stream. It completes when that has left, and with false if the call is over. */
    CompletionStage<Boolean> write(A message) {
        if (!isOpen() || request.response().isCancelled()) {
            return CompletableFuture.completedStage(false);
        }
        try {
            return request.response().write(message).toCompletionStage().handle((written, failure) -> failure == null);
        } catch (IllegalStateException reset) {
            lost();
            return CompletableFuture.completedStage(false);
        }
    }

    void end() {
        finish(() -> request.response().end());
    }

    /** No worker repeats an answer. So its streams end, and their items are offered again. */
    void fail(CallException reason) {
        boolean endsStreams = answer && isOpen();
        finish(() -> refuse(request, reason));
        if (endsStreams) {
            peer.endStreams(reason);
        }
    }

    static void refuse(GrpcServerRequest<?, ?> request, CallException reason) {
        request.response().status(reason.status()).statusMessage(reason.getMessage()).end();
    }

    private void finish(Runnable last) {
        try {
            if (isOpen() && !request.response().isCancelled()) {
                last.run();
            }
        } catch (IllegalStateException reset) {
            LoggerFactory.getLogger(Call.class).debug("a client has gone before its answer: {}", reset.toString());
        }
        over.complete(null);
    }
}
