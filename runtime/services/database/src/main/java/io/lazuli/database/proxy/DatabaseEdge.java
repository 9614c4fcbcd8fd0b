package io.lazuli.database.proxy;

import io.lazuli.database.model.Topology;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.wire.WireMessage;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** Opens the ports of an edge node with the first route. From then on it takes the cancels that have arrived at other edges. */
public final class DatabaseEdge {

    public static final ServiceKey<Cancel> SERVICE_KEY = ServiceKey.create(Cancel.class, "database-edge");

    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    sealed interface Command {}

    /** Answered when the server has taken the cancel, or at once if no session of this edge has the key. */
    public record Cancel(String key, ActorRef<Cancelled> replyTo) implements Command, WireMessage {

        /** Leaves out the key. */
        @Override
        public String toString() {
            return "Cancel";
        }
    }

    public record Cancelled(boolean found) implements WireMessage {}

    record RoutesChanged() implements Command {}

    private record Open() implements Command {}

    private record Opened(boolean all) implements Command {}

    private DatabaseEdge() {}

    static Behavior<Command> create(Topology topology, EdgePorts ports, Cancels cancels, Executor blocking) {
        return Behaviors.setup(context -> {
            context.getSelf().tell(new RoutesChanged());
            return Behaviors.receiveMessage(
                    any -> topology.routes().isEmpty() ? Behaviors.same() : serving(ports, cancels, blocking));
        });
    }

    private static Behavior<Command> serving(EdgePorts ports, Cancels cancels, Executor blocking) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            context.getSystem().receptionist().tell(Receptionist.register(SERVICE_KEY, context.getSelf().narrow()));
            context.getSelf().tell(new Open());
            return Behaviors.receiveMessage(command -> {
                switch (command) {
                    case Cancel cancel ->
                            cancels.atThisEdge(cancel.key()).thenAccept(found -> cancel.replyTo().tell(new Cancelled(found)));
                    case Open open -> context.pipeToSelf(CompletableFuture.supplyAsync(ports::open, blocking), (all, failure) -> {
                        if (failure != null) {
                            throw Failures.unchecked(failure);
                        }
                        return new Opened(all);
                    });
                    case Opened opened -> {
                        if (!opened.all()) {
                            timers.startSingleTimer(new Open(), RETRY_INTERVAL);
                        }
                    }
                    case RoutesChanged changed -> { }
                }
                return Behaviors.same();
            });
        }));
    }

    /** Completes as soon as one edge has found the session, so that a paused edge delays no cancel. */
    static CompletionStage<Boolean> cancelAtAll(ActorSystem<?> system, String key) {
        CompletableFuture<Receptionist.Listing> edges =
                Asking.ask(system.receptionist(), replyTo -> Receptionist.find(SERVICE_KEY, replyTo), CANCEL_TIMEOUT, system);
        return edges.thenCompose(listing -> {
            CompletableFuture<Boolean> found = new CompletableFuture<>();
            CompletableFuture<?>[] answers = listing.getServiceInstances(SERVICE_KEY).stream()
                    .map(edge -> Asking.<Cancel, Cancelled>ask(edge, replyTo -> new Cancel(key, replyTo), CANCEL_TIMEOUT, system)
                            .thenApply(answer -> answer.found() && found.complete(true)))
                    .toArray(CompletableFuture<?>[]::new);
            return found.applyToEither(CompletableFuture.allOf(answers).thenApply(all -> false), first -> first);
        });
    }
}
