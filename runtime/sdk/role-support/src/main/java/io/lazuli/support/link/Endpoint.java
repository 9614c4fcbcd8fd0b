package io.lazuli.support.link;

import java.util.concurrent.CompletionStage;

/** What role code and its node are to each other. */
public interface Endpoint {

    /** Returns at once, on any thread. Dependents of the reply must not block. */
    CompletionStage<Reply> ask(Request request);

    /** For requests with one kind of reply. */
    default <R extends Reply> CompletionStage<R> ask(Request request, Class<R> replyType) {
        return ask(request).thenApply(replyType::cast);
    }
}
