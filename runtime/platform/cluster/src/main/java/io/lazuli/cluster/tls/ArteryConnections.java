package io.lazuli.cluster.tls;

import io.lazuli.net.listen.RefusalLog;
import io.lazuli.net.tls.NetLimits;
import io.lazuli.net.tls.NodeTls;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import javax.net.ssl.SSLException;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.stream.impl.FanIn;

/**
 * Watches the TLS actors of the cluster's connections, and ends handshakes that take too long. Pekko does not tell the address
 * of a caller. So where too many are in progress the oldest ends: a node's handshake is quick, and strangers cannot keep it out.
 */
final class ArteryConnections {

    /** The input of a TLS actor that comes from the network. */
    private static final int TRANSPORT_INPUT = 0;
    /** Longer than Pekko takes to send its last messages. */
    private static final Duration SHUTDOWN_GRACE = Duration.ofSeconds(1);

    sealed interface Command {}

    /** The actors of users have ended, so the transport ends next. */
    private enum Shutdown implements Command { BEGAN, OVERDUE }

    /** @param forget is run when the connection has ended */
    record Began(ActorRef connection, boolean inbound, Runnable forget) implements Command {}

    /** A client verifies again for each session ticket. */
    record Verified(ActorRef connection, NodeTls.Peer peer) implements Command {}

    private record Overdue(ActorRef connection) implements Command {}

    private record Ended(Began began) implements Command {}

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final NetLimits limits;
    private final RefusalLog log = new RefusalLog("cluster");
    private final SequencedSet<ActorRef> inboundHandshakes = new LinkedHashSet<>();
    /** Of all open connections; empty before the handshake. */
    private final Map<ActorRef, Optional<NodeTls.Peer>> peers = new HashMap<>();

    private ArteryConnections(ActorContext<Command> context, TimerScheduler<Command> timers, NetLimits limits,
            ActorRef userGuardian) {
        this.context = context;
        this.timers = timers;
        this.limits = limits;
        context.watchWith(Adapter.toTyped(userGuardian), Shutdown.BEGAN);
    }

    static Behavior<Command> create(NetLimits limits, ActorRef userGuardian) {
        return Behaviors.supervise(Behaviors.<Command>setup(context -> Behaviors.withTimers(timers ->
                Behaviors.receiveMessage(new ArteryConnections(context, timers, limits, userGuardian)::handle))))
                .onFailure(SupervisorStrategy.resume());
    }

    /** Fails the actor's stream, which resets the connection. To stop the actor would leave the socket open. */
    static void abort(ActorRef connection, String reason) {
        connection.tell(new FanIn.OnError(TRANSPORT_INPUT, new SSLException(reason)), ActorRef.noSender());
    }

    private Behavior<Command> handle(Command command) {
        switch (command) {
            case Shutdown.BEGAN -> timers.startTimerWithFixedDelay(Shutdown.OVERDUE, SHUTDOWN_GRACE);
            // A connection that is being opened can miss the end of the transport, which would then wait for it for ever.
            case Shutdown.OVERDUE -> peers.keySet().forEach(connection -> abort(connection, "the node ends"));
            case Began began -> begin(began);
            case Verified verified -> {
                endHandshake(verified.connection());
                Optional<NodeTls.Peer> now = Optional.of(verified.peer());
                Objects.requireNonNullElse(peers.replace(verified.connection(), now), now).ifPresent(NodeTls.Peer::close);
            }
            case Overdue overdue ->
                    refuse(overdue.connection(), "no handshake within " + limits.handshakeTimeoutMillis() + " ms");
            case Ended ended -> {
                endHandshake(ended.began().connection());
                peers.remove(ended.began().connection()).ifPresent(NodeTls.Peer::close);
                ended.began().forget().run();
            }
        }
        return Behaviors.same();
    }

    private void begin(Began began) {
        ActorRef connection = began.connection();
        peers.put(connection, Optional.empty());
        context.watchWith(Adapter.toTyped(connection), new Ended(began));
        timers.startSingleTimer(connection, new Overdue(connection), Duration.ofMillis(limits.handshakeTimeoutMillis()));
        if (began.inbound() && inboundHandshakes.add(connection) && inboundHandshakes.size() > limits.maxNodeHandshakes()) {
            refuse(inboundHandshakes.getFirst(), "too many handshakes are in progress");
        }
    }

    /** The timer stays, because an actor that has only just begun may miss this. */
    private void refuse(ActorRef connection, String reason) {
        inboundHandshakes.remove(connection);
        log.refused("a peer", reason);
        abort(connection, reason);
    }

    private void endHandshake(ActorRef connection) {
        inboundHandshakes.remove(connection);
        timers.cancel(connection);
    }
}
