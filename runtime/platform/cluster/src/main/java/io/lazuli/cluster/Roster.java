package io.lazuli.cluster;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.ReleasedKeys;
import io.lazuli.kernel.wire.WireMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/**
 * What the nodes tell each other of themselves beyond {@link io.lazuli.kernel.MemberFacts}: process, start, endpoints, warnings.
 * Every node runs one; each introduces itself to those that are newly listed, to all when its warnings change, and
 * every {@link #INTRODUCE_AGAIN}, since a message may be lost. Nothing is
 * kept over a restart: a restarted node is told again. A node that is gone stays listed, as the last that was known of
 * it; bounded by {@link #MAX_NODES}.
 */
public final class Roster extends AbstractBehavior<Roster.Command> {

    public static final ServiceKey<Command> SERVICE_KEY = ReleasedKeys.of("io.lazuli.node.Roster$Command", "roster");
    private static final int MAX_NODES = 1_000;
    private static final Duration INTRODUCE_AGAIN = Duration.ofSeconds(10);

    public sealed interface Command {}

    /** {@code card} is the sender's own. */
    record Introduce(NodeCard card) implements Command, WireMessage {}

    public record Ask(ActorRef<Known> replyTo) implements Command {}

    private enum IntroduceAgain implements Command { NOW }

    private record Listed(Set<ActorRef<Command>> rosters) implements Command {}

    /** Reply to {@link Ask}. */
    public record Known(Map<NodeId, NodeCard> cards) {
        public Known {
            cards = Map.copyOf(cards);
        }
    }

    /**
     * @param endpoints URL or {@code host:port} by {@code blob, queue, table, admin, gateway, cluster, raft}
     * @param clusterAddress {@code host:port}, as in the cluster's member addresses
     * @param warnings {@link NodeWarnings} of that node
     */
    public record NodeCard(
            NodeId node, long pid, long startedAtMillis, String clusterAddress, Set<String> roles, String faultDomain, Map<String, String> endpoints,
            List<String> warnings) implements WireMessage {
        public NodeCard {
            roles = Set.copyOf(roles);
            endpoints = Map.copyOf(endpoints);
            warnings = List.copyOf(warnings);
        }

        private NodeCard with(List<String> currentWarnings) {
            return new NodeCard(node, pid, startedAtMillis, clusterAddress, roles, faultDomain, endpoints, currentWarnings);
        }
    }

    public static Behavior<Command> create(NodeCard own, NodeWarnings warnings) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(IntroduceAgain.NOW, INTRODUCE_AGAIN);
            return new Roster(context, own, warnings);
        }));
    }

    private final NodeCard own;
    private final NodeWarnings warnings;
    private final Map<NodeId, NodeCard> cards = new HashMap<>();
    private Set<ActorRef<Command>> others = Set.of();

    private Roster(ActorContext<Command> context, NodeCard own, NodeWarnings warnings) {
        super(context);
        this.own = own;
        this.warnings = warnings;
        cards.put(own.node(), own);
        ActorRef<Command> self = context.getSelf();
        warnings.onChange(() -> self.tell(IntroduceAgain.NOW));
        ActorRef<Receptionist.Listing> listings =
                context.messageAdapter(Receptionist.Listing.class, listing -> new Listed(listing.getServiceInstances(SERVICE_KEY)));
        context.getSystem().receptionist().tell(Receptionist.register(SERVICE_KEY, context.getSelf()));
        context.getSystem().receptionist().tell(Receptionist.subscribe(SERVICE_KEY, listings));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Introduce.class, this::onIntroduce)
                .onMessage(Ask.class, this::onAsk)
                .onMessage(Listed.class, this::onListed)
                .onMessage(IntroduceAgain.class, again -> introduceExceptTo(Set.of()))
                .build();
    }

    private Behavior<Command> onIntroduce(Introduce introduce) {
        if (cards.size() < MAX_NODES || cards.containsKey(introduce.card().node())) {
            cards.put(introduce.card().node(), introduce.card());
        }
        return this;
    }

    private Behavior<Command> onAsk(Ask ask) {
        ask.replyTo().tell(new Known(cards));
        return this;
    }

    private Behavior<Command> onListed(Listed listed) {
        Set<ActorRef<Command>> before = others;
        others = listed.rosters().stream()
                .filter(roster -> !roster.equals(getContext().getSelf()))
                .collect(Collectors.toUnmodifiableSet());
        return introduceExceptTo(before);
    }

    private Behavior<Command> introduceExceptTo(Set<ActorRef<Command>> informed) {
        NodeCard card = own.with(warnings.current());
        cards.put(card.node(), card);
        others.stream().filter(roster -> !informed.contains(roster)).forEach(roster -> roster.tell(new Introduce(card)));
        return this;
    }
}
