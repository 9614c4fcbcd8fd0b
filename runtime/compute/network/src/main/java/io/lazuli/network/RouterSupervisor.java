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

    sealed interface Command {}

    /** Its reply gets the result of the router's start. A start that has failed is repeated by the next request. */
    record Require(CompletableFuture<CompletableFuture<SandboxRouter>> reply) implements Command {}

    private enum Ended implements Command { PROCESS }

    private final Supplier<SandboxRouter> starter;
    private final Executor blocking;
    private volatile CompletableFuture<SandboxRouter> lastStart = CompletableFuture.failedFuture(new IOException("not needed"));

    /** @param starter blocks */
    RouterSupervisor(Supplier<SandboxRouter> starter, Executor blocking) {
        this.starter = starter;
        this.blocking = blocking;
    }

    Behavior<Command> behavior() {
        return Behaviors.setup(context -> {
            if (ended().isPresent()) {
                var unused = start(context.getSelf()).exceptionally(failure -> {
                    LOG.warn("The node's network hub does not start again: {}", Failures.cause(failure).getMessage());
                    return null;
                });
            }
            return Behaviors.receiveMessage(command -> onCommand(command, context.getSelf()));
        });
    }

    private Behavior<Command> onCommand(Command command, ActorRef<Command> self) throws IOException {
        Optional<SandboxRouter> ended = ended();
        if (ended.isPresent()) {
            // A request can overtake the news of the end. The next router serves it.
            self.tell(command);
            throw new IOException(ended.get().ended().toCompletableFuture().resultNow());
        }
        if (command instanceof Require require) {
            require.reply().complete(lastStart.isCompletedExceptionally() ? start(self) : lastStart);
        }
        return Behaviors.same();
    }

    private CompletableFuture<SandboxRouter> start(ActorRef<Command> self) {
        lastStart = CompletableFuture.supplyAsync(starter, blocking);
        var unused = lastStart.thenCompose(SandboxRouter::ended).thenRun(() -> self.tell(Ended.PROCESS));
        return lastStart;
    }

    private Optional<SandboxRouter> ended() {
        return started().filter(router -> !router.isAlive());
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
