package io.lazuli.api;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Where a service serves its endpoints. A handler gets a request whose declared names and ranges are checked. It runs on an event
 * loop and must not block. It reports an error by an {@link ApiException}, or by an exception that is {@link #explain explained}.
 */
public interface Routes {

    /** Serves an endpoint that always answers with its first status. */
    default <Q extends Record, R> void serve(Endpoint<Q, R> endpoint, Function<Q, CompletionStage<R>> handler) {
        serve(endpoint, (request, call) -> handler.apply(request));
    }

    /** The same for a handler that takes an upload or a stream, or needs to know more of the call. */
    default <Q extends Record, R> void serve(Endpoint<Q, R> endpoint, BiFunction<Q, Call, CompletionStage<R>> handler) {
        answer(endpoint, (request, call) ->
                handler.apply(request, call).thenApply(reply -> new Answer<>(endpoint.statuses().getFirst(), reply)));
    }

    /**
     * Serves an endpoint whose status depends on the result.
     *
     * @throws IllegalArgumentException if its method and path are served already
     */
    <Q extends Record, R> void answer(Endpoint<Q, R> endpoint, BiFunction<Q, Call, CompletionStage<Answer<R>>> handler);

    /**
     * Serves an endpoint that becomes a WebSocket, which ends with its caller's right. The server first reads when it has handed
     * the request to the audit log, and the WebSocket is open.
     */
    <Q extends Record> void serveWebSocket(Endpoint<Q, byte[]> endpoint, BiFunction<Q, Call, CompletionStage<Duplex>> handler);

    /** Adds events to {@code /live}. The server takes samples while a client listens, one at a time. */
    <T extends Record> void publish(Feed<T> feed, Supplier<CompletionStage<T>> sample);

    /** What the caller of a request may see, narrowed to its project. For the cloud's owner it needs no store. */
    default CompletionStage<View> view(Call call) {
        return view(call.caller(), call.project());
    }

    CompletionStage<View> view(Caller caller, Optional<String> project);

    /** Says from where views get the projects of deployments and accounts. Without it, none has a project. */
    void findOwnersBy(Supplier<CompletionStage<Map<Resource, String>>> owners);

    /** Lets a service add what it knows to the errors of all endpoints. */
    void amendErrors(UnaryOperator<ApiException> amendment);

    /** Says which error is answered if the handler of any endpoint fails with this exception. Others are answered 500. */
    <X extends Throwable> void explain(Class<X> failure, Function<X, ApiException> error);
}
