package io.lazuli.storage.store.keeper;

import io.lazuli.kernel.BroadcastPace;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.disk.DiskCapacity;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.routing.RemoteGroup;
import io.lazuli.storage.store.routing.StoreGate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Tells every member which groups this node leads and who their voters are, and writes what it hears into this node's {@link LiveLeaderBoard}. One on
 * every node, under a path that the others know. A storage node announces at once when its leaderships or the members change,
 * and otherwise at an interval, so that a lost message costs little. Nothing survives a crash.
 */
public final class LeaderBoardActor extends AbstractBehavior<LeaderBoardActor.Command> {

    public static final String NAME = "lazuli-leader-board";

    public sealed interface Command {}

    /**
     * @param address and uid of the announcing member
     * @param whole groups of which it has all bytes
     * @param groups all groups that it knows of
     * @param leadsNothing whether it should lead nothing, see {@link LeadershipBan}
     * @param kept groups of which it keeps a replica
     * @param full whether its disk is, see {@link DiskCapacity}
     * @param changing groups whose voters it is changing
     * @param planTerm of group 0, from whose leader the plan comes that this node knows; 0 if it knows none. See {@link CloudPlan}
     * @param leaving Raft addresses of nodes that are to hold nothing
     * @param dispensable of these, those whose replicas need no others in their place
     * @param moveGroup of which {@code moveNode} is to become a voter; none if that is empty
     */
    public record Announcement(
            String node, String address, long uid, ActorRef<StoreGate.Command> gate, ActorRef<StoreKeeper.Command> keeper,
            List<Leadership> led, List<WholeGroup> whole, List<Integer> groups, boolean leadsNothing,
            List<Integer> kept, boolean full, List<Integer> changing, long planTerm, List<String> leaving, List<String> dispensable,
            int moveGroup, String moveNode) implements Command, WireMessage {}

    /** @param nodes of the voters, as far as known */
    public record Leadership(int group, long term, int voters, List<String> nodes) implements WireMessage {}

    /** @param comparedWith nodes of whose bytes it has all */
    public record WholeGroup(int group, List<String> comparedWith) implements WireMessage {}

    /** This node's leaderships, groups or the cluster's members have changed, or it is time again. */
    private enum Announce implements Command { NOW }

    /** What a storage node announces. */
    public record Announcer(
            StoreNode node, ActorRef<StoreGate.Command> gate, ActorRef<StoreKeeper.Command> keeper,
            Supplier<Map<Integer, Set<NodeId>>> whole) {}

    private final LiveLeaderBoard board;
    private final Optional<Announcer> announcer;
    private final Duration attemptTimeout;
    private final Cluster cluster;
    private final BroadcastPace pace = new BroadcastPace();
    /** Nodes by Raft address, also of those that have left; one for each address that a storage node ever had meanwhile. */
    private final Map<String, String> nodesByRaftAddress = new HashMap<>();

    /** To be told when this node's leaderships or its ban have changed. */
    public static Command announceNow() {
        return Announce.NOW;
    }

    public static Behavior<Command> create(LiveLeaderBoard board, Optional<Announcer> announcer, StoreSettings settings) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new LeaderBoardActor(context, timers, board, announcer, settings)));
    }

    private LeaderBoardActor(
            ActorContext<Command> context, TimerScheduler<Command> timers, LiveLeaderBoard board, Optional<Announcer> announcer,
            StoreSettings settings) {
        super(context);
        this.board = board;
        this.announcer = announcer;
        this.attemptTimeout = Duration.ofMillis(settings.attemptTimeoutMillis());
        this.cluster = Cluster.get(context.getSystem());
        if (announcer.isPresent()) {
            ActorRef<Command> self = context.getSelf();
            ActorRef<MemberEvent> members = context.messageAdapter(MemberEvent.class, event -> Announce.NOW);
            cluster.subscriptions().tell(Subscribe.create(members, MemberEvent.class));
            timers.startTimerWithFixedDelay(Announce.NOW, Duration.ofMillis(settings.announceIntervalMillis()));
            self.tell(Announce.NOW);
        }
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Announcement.class, this::onAnnouncement)
                .onMessage(Announce.class, this::onAnnounce)
                .build();
    }

    private Behavior<Command> onAnnouncement(Announcement announcement) {
        NodeId node = new NodeId(announcement.node());
        UniqueAddress member = new UniqueAddress(AddressFromURIString.parse(announcement.address()), announcement.uid());
        List<LiveLeaderBoard.Entry> led = announcement.led().stream()
                .map(leadership -> new LiveLeaderBoard.Entry(
                        new LeaderBoard.Leader(leadership.group(), leadership.term(), node, member),
                        new RemoteGroup(leadership.group(), member, announcement.gate(),
                                getContext().getSystem(), attemptTimeout)))
                .toList();
        List<LeaderBoard.Replicas> voted = announcement.led().stream()
                .filter(leadership -> leadership.voters() > 0)
                .map(leadership -> new LeaderBoard.Replicas(
                        leadership.group(), leadership.term(), leadership.voters(), leadership.nodes().stream().map(NodeId::new).toList()))
                .toList();
        Map<Integer, Set<NodeId>> whole = announcement.whole().stream().collect(Collectors.toMap(
                WholeGroup::group, one -> one.comparedWith().stream().map(NodeId::new).collect(Collectors.toUnmodifiableSet())));
        board.heard(node, announcement.keeper(), led, voted, whole, announcement.groups(), announcement.leadsNothing(),
                Set.copyOf(announcement.kept()), announcement.full(), Set.copyOf(announcement.changing()));
        boolean own = announcer.filter(self -> self.node().node().equals(node)).isPresent();
        if (announcement.planTerm() > 0 && !own) {
            board.learnPlan(planOf(announcement));
        }
        return this;
    }

    private static CloudPlan planOf(Announcement announcement) {
        Optional<CloudPlan.NewReplica> move = Optional.ofNullable(announcement.moveNode()).filter(node -> !node.isEmpty())
                .map(node -> new CloudPlan.NewReplica(announcement.moveGroup(), new NodeId(node)));
        return new CloudPlan(announcement.planTerm(), Set.copyOf(announcement.leaving()), Set.copyOf(announcement.dispensable()), move);
    }

    private Behavior<Command> onAnnounce(Announce announce) {
        announcer.ifPresent(own -> {
            UniqueAddress self = cluster.selfMember().uniqueAddress();
            learnAddresses();
            List<Leadership> led = own.node().led().entrySet().stream().map(e -> leadership(own.node(), e.getKey(), e.getValue())).toList();
            List<WholeGroup> whole = own.whole().get().entrySet().stream()
                    .map(group -> new WholeGroup(group.getKey(), group.getValue().stream().map(NodeId::value).toList()))
                    .toList();
            // Only its author tells a plan: what others have heard is older.
            CloudPlan plan = board.plan().term() == own.node().led().getOrDefault(0, -1L) ? board.plan() : CloudPlan.NONE;
            Announcement announcement = new Announcement(
                    own.node().node().value(), self.address().toString(), self.longUid(), own.gate(), own.keeper(), led, whole,
                    List.copyOf(board.groups()), own.node().leadershipBan().isImposed(), List.copyOf(own.node().kept()),
                    own.node().room().level() == DiskCapacity.Level.FULL, List.copyOf(board.changingHere()), plan.term(),
                    List.copyOf(plan.leaving()), List.copyOf(plan.dispensable()), plan.move().map(CloudPlan.NewReplica::group).orElse(0),
                    plan.move().map(move -> move.node().value()).orElse(""));
            onAnnouncement(announcement);
            Set<Member> members = Set.copyOf(CollectionConverters.asJava(cluster.state().members()));
            if (!pace.isDue(announcement, members, Clock.system().nanos())) {
                return;
            }
            for (Member member : members) {
                if (!member.uniqueAddress().equals(self)) {
                    Adapter.toClassic(getContext().getSystem())
                            .actorSelection(member.address() + "/system/" + NAME)
                            .tell(announcement, org.apache.pekko.actor.ActorRef.noSender());
                }
            }
        });
        return this;
    }

    private void learnAddresses() {
        for (Member member : cluster.state().getMembers()) {
            MemberFacts facts = MemberFacts.ofClusterRoles(member.getRoles());
            facts.raftAddress().ifPresent(address -> nodesByRaftAddress.put(address, facts.node().value()));
        }
    }

    private Leadership leadership(StoreNode node, int group, long term) {
        List<RaftPeer> voters = node.replica(group).map(replica -> replica.raft().status().peers()).orElse(List.of());
        List<String> nodes = voters.stream()
                .map(voter -> nodesByRaftAddress.get(voter.address()))
                .filter(Objects::nonNull)
                .sorted()
                .toList();
        return new Leadership(group, term, voters.size(), nodes);
    }
}
