package io.lazuli.host.session;

import io.lazuli.host.StartFailure;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A session as the node sees it. The node completes {@link #started} and {@link #ended}, and the caller {@link #closed}.
 *
 * @param abandoned whether the caller has closed it before its end
 */
public record OpenSession(
        SystemCalls calls, Optional<Terminal> terminal, CompletableFuture<SessionStreams> started, CompletableFuture<Exit> ended,
        CompletableFuture<Void> closed, AtomicBoolean abandoned) implements Session {

    OpenSession(SystemCalls calls, Optional<Terminal> terminal) {
        this(calls, terminal, new CompletableFuture<>(), new CompletableFuture<>(), new CompletableFuture<>(),
                new AtomicBoolean());
    }

    /** What its command gets beside the variables of its role. */
    public Map<String, String> variables() {
        return terminal.map(present -> Map.of("TERM", present.type())).orElse(Map.of());
    }

    /** It does nothing after the start. */
    public void refuse(String reason) {
        StartFailure failure = new StartFailure(StartFailure.Kind.LASTING, reason);
        if (started.completeExceptionally(failure)) {
            ended.completeExceptionally(failure);
        }
    }

    @Override
    public void close() {
        abandoned.compareAndSet(false, !ended.isDone());
        refuse("the session was closed");
        closed.complete(null);
    }
}
