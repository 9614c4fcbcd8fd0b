package io.lazuli.cluster.membership;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.store.LeaderBoard;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out that this node is left behind in an old cluster: it stood still or was cut off, and meanwhile the others
 * have all started again and formed a new one. It asks the members that it cannot reach, and, while it knows of no
 * leader of the store's group 0 that is a member, all nodes that it knows. Only that leader answers, in a term that
 * this node has not heard of; then this life of the node ends, and the next one joins the others. One on every node,
 * under a path that the others know. Versions that do not know the question drop it.
 */
public final class OtherClusters extends AbstractBehavior<OtherClusters.Command> {

    public static final String NAME = "other-clusters";

    private static final Logger LOG = LoggerFactory.getLogger(OtherClusters.class);
    private static final Duration ASK_AGAIN = Duration.ofSeconds(5);

    /** What this actor is told. */
    public sealed interface Command {}

    /** @param member the asking node's address in its cluster, with the uid of this life */
    public record AskWhere(String member, long uid, ActorRef<Command> replyTo) implements Command, WireMessage {}

    /** The asking node is not in the cluster whose store is led in this term. */
    public record LedElsewhere(long term) implements Command, WireMessage {}

    private enum Tick implements Command { NOW }

    private final LeaderBoard board;
    private final BooleanSupplier leadsStore;
    private final List<Address> known;
    private final Cluster cluster;
    /** At the last tick. */
    private boolean wasMember;

    /**
     * @param leadsStore whether this node leads group 0
     * @param known other nodes that this one knew when it started
     */
    public static Behavior<Command> create(LeaderBoard board, BooleanSupplier leadsStore, List<Address> known) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new OtherClusters(context, timers, board, leadsStore, known)));
    }

    private OtherClusters(
            ActorContext<Command> context, TimerScheduler<Command> timers, LeaderBoard board, BooleanSupplier leadsStore,
            List<Address> known) {
        super(context);
        this.board = board;
        this.leadsStore = leadsStore;
        this.known = List.copyOf(known);
        this.cluster = Cluster.get(context.getSystem());
        timers.startTimerWithFixedDelay(Tick.NOW, ASK_AGAIN);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Tick.class, this::onTick)
                .onMessage(AskWhere.class, this::onAskWhere)
                .onMessage(LedElsewhere.class, this::onLedElsewhere)
                .build();
    }

    private Behavior<Command> onTick(Tick tick) {
        Member self = cluster.selfMember();
        boolean member = self.status() != MemberStatus.removed();
        // One that has just been taken in may still be unknown to the leader.
        boolean settled = member && wasMember;
        wasMember = member;
        if (settled && !leadsStore.getAsBoolean()) {
            AskWhere question = new AskWhere(self.address().toString(), self.uniqueAddress().longUid(), getContext().getSelf());
            for (Address address : strangers()) {
                Adapter.toClassic(getContext().getSystem())
                        .actorSelection(address + "/user/" + NAME)
                        .tell(question, org.apache.pekko.actor.ActorRef.noSender());
            }
        }
        return this;
    }

    /** Nodes that may be in another cluster. */
    private Set<Address> strangers() {
        Set<Address> strangers = new HashSet<>();
        cluster.state().getUnreachable().forEach(member -> strangers.add(member.address()));
        Set<UniqueAddress> members = new HashSet<>();
        cluster.state().getMembers().forEach(member -> members.add(member.uniqueAddress()));
        UniqueAddress self = cluster.selfMember().uniqueAddress();
        // This node does not lead now. If it is the newest leader that it knows of, there is a newer one or none.
        if (board.leaderOf(0).filter(leader -> members.contains(leader.member()) && !leader.member().equals(self)).isEmpty()) {
            // Also members: one may have been accepted here and have joined others.
            members.forEach(member -> strangers.add(member.address()));
            strangers.addAll(known);
            strangers.remove(self.address());
        }
        return strangers;
    }

    private Behavior<Command> onAskWhere(AskWhere question) {
        boolean here = false;
        for (Member member : cluster.state().getMembers()) {
            here |= member.address().toString().equals(question.member()) && member.uniqueAddress().longUid() == question.uid();
        }
        // A leader that is no member yet may be about to join the asking node.
        if (!here && leadsStore.getAsBoolean() && cluster.selfMember().status().equals(MemberStatus.up())) {
            board.leaderOf(0).ifPresent(leader -> question.replyTo().tell(new LedElsewhere(leader.term())));
        }
        return this;
    }

    private Behavior<Command> onLedElsewhere(LedElsewhere answer) {
        if (board.leaderOf(0).map(LeaderBoard.Leader::term).orElse(0L) < answer.term()) {
            LOG.warn("the others have formed a new cluster while this node could not reach them; it joins them");
            cluster.manager().tell(new Down(cluster.selfMember().address()));
        }
        return this;
    }
}
