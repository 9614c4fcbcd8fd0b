package io.lazuli.fabric.service;

import io.lazuli.host.NodeAgentProtocol;
import io.lazuli.host.agent.NodeAgent;
import io.lazuli.kernel.Asking;
import io.lazuli.node.NodeStart;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Ends a node's instances as the first step of its shutdown. Both time limits fit into {@code before-service-unbind}. */
public final class InstanceShutdown {

    /** For so long web instances go on serving while their successors start on other nodes. */
    private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(9);

    private InstanceShutdown() {}

    public static void register(ActorSystem<?> system, ActorRef<NodeAgentProtocol.Command> agent) {
        CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
        shutdown.addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "instances", () -> {
            // A node that the others have removed has nobody to hand over to: its instances run elsewhere already.
            boolean planned = shutdown.getShutdownReason().equals(Optional.of(CoordinatedShutdown.jvmExitReason()));
            CompletionStage<Done> handedOver = planned
                    ? NodeStart.done(Asking.ask(agent, NodeAgent.HandOver::new, HAND_OVER_TIMEOUT, system))
                    : CompletableFuture.completedFuture(Done.getInstance());
            return handedOver.thenCompose(
                    done -> NodeStart.done(Asking.ask(agent, NodeAgent.StopAll::new, STOP_TIMEOUT, system)));
        });
    }
}
