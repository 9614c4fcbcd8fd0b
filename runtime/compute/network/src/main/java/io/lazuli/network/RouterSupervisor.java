package io.lazuli.network;

import io.lazuli.kernel.Failures;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor that starts the node's {@link SandboxRouter} at first need. It fails when the router's process has ended, and starts
 * the next one when the node has restarted it with backoff. This object outlives those restarts.
 */
final class RouterSupervisor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RouterSupervisor.class);

    record Require(CompletableFuture<CompletableFuture<SandboxRouter>> reply) {}

    private final Supplier<SandboxRouter> starter;
    private final Executor blocking;
    private volatile CompletableFuture<SandboxRouter> lastStart = CompletableFuture.failedFuture(new IOException("not needed"));

    /** @param starter blocks */
    RouterSupervisor(Supplier<SandboxRouter> starter, Executor blocking) {
        this.starter = starter;
        this.blocking = blocking;
    }

    /** Completes with the router, which is started unless it runs. A start that has failed is repeated by the next request. */
    static CompletableFuture<SandboxRouter> require(ActorRef<Require> actor) {
        Require request = new Require(new CompletableFuture<>());
        actor.tell(request);
        return request.reply().thenCompose(start -> start);
    }

    Behavior<Require> behavior() {
        return Behaviors.receive((context, request) -> {
            ActorRef<Require> self = context.getSelf();
            Optional<SandboxRouter> ended = started().filter(router -> !router.isAlive());
            if (ended.isPresent()) {
                IOException failure = new IOException(ended.get().ended().toCompletableFuture().resultNow());
                lastStart = CompletableFuture.failedFuture(failure);
                // The request waits for the restart, and then starts the next router.
                self.tell(request);
                throw failure;
            }
            if (lastStart.isCompletedExceptionally()) {
                lastStart = CompletableFuture.supplyAsync(starter, blocking);
                var unused = lastStart.thenCompose(SandboxRouter::ended).thenCompose(end -> require(self).exceptionally(e -> {
                    LOG.warn("The node's network hub does not start again: {}", Failures.cause(e).getMessage());
                    return null;
                }));
            }
            request.reply().complete(lastStart);
            return Behaviors.same();
        });
    }

    /** The newest router, which may have ended. It is empty during a start and after one that has failed. Any thread. */
    Optional<SandboxRouter> started() {
        CompletableFuture<SandboxRouter> start = lastStart;
        return start.state() == Future.State.SUCCESS ? Optional.of(start.resultNow()) : Optional.empty();
    }

    /** For after the actor's end. It also ends a router that is still starting. */
    @Override
    public void close() {
        var unused = lastStart.thenAccept(SandboxRouter::close);
    }
}
