package io.lazuli.node;

import io.lazuli.cluster.directory.NodeFormats;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.files.StoppingFile;
import io.lazuli.service.Steps;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One life of a node as a member of the cluster, from its start until it has left or has been downed by the others.
 * {@link NodeStart} builds it; {@code DESIGN.md} tells in which order its parts start and end.
 */
final class Node {

    /** For all phases of the end but the wait for programs. */
    private static final long END_TIMEOUT_MILLIS = 120_000;
    /** For the whole end. Service managers should wait longer. */
    static final long MAX_END_MILLIS = END_TIMEOUT_MILLIS + StoppingFile.MAX_MILLIS;

    final NodeWarnings warnings;
    private final ActorSystem<?> system;
    private final Runnable closeRest;
    /** Completes if the end has begun and takes too long. */
    private final CompletableFuture<Done> overdue = new CompletableFuture<>();

    /** @param closeRest ends what has no actors, after the actor system */
    Node(ActorSystem<?> system, NodeWarnings warnings, Runnable closeRest) {
        this.warnings = warnings;
        this.system = system;
        this.closeRest = closeRest;
        limitEndFrom(CoordinatedShutdown.PhaseBeforeServiceUnbind(), MAX_END_MILLIS);
        limitEndFrom(CoordinatedShutdown.PhaseServiceUnbind(), END_TIMEOUT_MILLIS);
    }

    private void limitEndFrom(String phase, long timeoutMillis) {
        CoordinatedShutdown.get(system).addTask(phase, "watch-the-end", () -> {
            overdue.completeOnTimeout(Done.getInstance(), timeoutMillis, TimeUnit.MILLISECONDS);
            return CompletableFuture.completedFuture(Done.getInstance());
        });
    }

    /** Begins to leave in order; does nothing if the end has begun already. */
    void leave() {
        CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.jvmExitReason());
    }

    /** See {@link NodeRunner#abort}. */
    void abort() {
        system.terminate();
    }

    /** Why the cloud did not take this node, if that is what ended it; in one sentence. */
    Optional<String> refusal() {
        return NodeFormats.refusal(system);
    }

    /** Returns when all parts of the node have ended, whoever ended them. */
    void awaitTermination(Runnable onStuck) throws InterruptedException {
        try {
            CompletableFuture.anyOf(terminated(), overdue).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the actor system ended with a failure", e.getCause());
        }
        if (!terminated().isDone()) {
            onStuck.run();
        }
        closeRest.run();
    }

    /** Ends an actor system that is still running, for a start that failed on the way. Returns whether it has ended in time. */
    boolean leaveAndAwait() {
        if (!terminated().isDone()) {
            leave();
        }
        return Steps.logged(terminated()).thenApply(done -> true).toCompletableFuture()
                .completeOnTimeout(false, END_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).join();
    }

    private CompletableFuture<Done> terminated() {
        return system.getWhenTerminated().toCompletableFuture();
    }
}
