package io.lazuli.node;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.PeerRoutes;
import io.lazuli.service.Service;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What a node gets from whoever runs it, besides its configuration.
 *
 * @param clock of the node's machine. How long a peer has been silent is measured by the JVM's clock, as heartbeats are
 * @param routes where the node's Raft and chunk connections go
 * @param onActorSystem is given the actor system of each life of the node, before it joins the cluster
 * @param onStuck is called if the node's actors do not end; it must not return, since they may still use the node's data
 * @param services makes the services of each life, such as {@link Services#all}
 */
public record NodeSurroundings(Clock clock, PeerRoutes routes, Consumer<ActorSystem<?>> onActorSystem, Runnable onStuck,
        Supplier<List<Service>> services) {}
