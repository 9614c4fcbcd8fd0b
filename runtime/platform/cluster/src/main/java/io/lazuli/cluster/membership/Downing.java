package io.lazuli.cluster.membership;

import com.typesafe.config.Config;
import io.lazuli.cluster.membership.DowningPlan.Broken;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.store.LeaderBoard;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityChanged;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.Reachability;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.cluster.typed.Subscribe;
import org.apache.pekko.remote.DefaultFailureDetectorRegistry;
import org.apache.pekko.remote.artery.ThisActorSystemQuarantinedEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * Removes members that are gone ({@link DowningPlan}), and ends this life of the node if the others have removed it:
 * the process then starts a new one and joins again. One on every node. Keeps nothing that is not in the cluster's own
 * state.
 */
public final class Downing extends AbstractBehavior<Downing.Command> {

    private static final Logger LOG = LoggerFactory.getLogger(Downing.class);
    private static final Duration TICK = Duration.ofMillis(200);
    /** Less than a node needs to start again. An older closed port may be that of its former life. */
    private static final long MAX_LATE_EVIDENCE_NANOS = 2_000_000_000L;

    /** What this actor is told. */
    public sealed interface Command {}

    /** A storage node's Raft port was found closed. */
    private record RaftPortClosed(String raftAddress) implements Command {}

    private record Reachable(Set<Broken> broken) implements Command {}

    private record Quarantined(UniqueAddress by) implements Command {}

    private enum Tick implements Command { NOW }

    private final TimerScheduler<Command> timers;
    private final LeaderBoard board;
    private final BooleanSupplier leadsStore;
    private final Runnable stepDown;
    private final Clock clock;
    private final Cluster cluster;
    private final DefaultFailureDetectorRegistry<Address> detectors;
    private final long silenceNanos;
    private final DowningPlan plan;
    private final Quarantines quarantines = new Quarantines();
    private final ReplacedLeaders replaced = new ReplacedLeaders();
    private final Lateness lateness;
    private final Findings findings;
    /** The silent node may be on this machine, and it may have too much to do. */
    private final Crowding crowding;
    private final PortProbe ports;
    private Set<Broken> broken = Set.of();
    private long nextStepDownNanos;

    /**
     * @param board who votes in group 0
     * @param leadsStore whether this node leads it
     * @param stepDown hands this node's leaderships to other voters, and does not block
     * @param silenceMillis for how long a member that is only silent may be unreachable, on a machine that is not busy
     */
    public static Behavior<Command> create(
            LeaderBoard board, BooleanSupplier leadsStore, Runnable stepDown, long silenceMillis, Clock clock) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new Downing(context, timers, board, leadsStore, stepDown, silenceMillis, clock)));
    }

    /** To be told when a storage node's Raft port refuses connections, as often as it does. */
    public static Command raftPortClosed(String raftAddress) {
        return new RaftPortClosed(raftAddress);
    }

    private Downing(
            ActorContext<Command> context, TimerScheduler<Command> timers, LeaderBoard board, BooleanSupplier leadsStore,
            Runnable stepDown, long silenceMillis, Clock clock) {
        super(context);
        this.stepDown = stepDown;
        this.nextStepDownNanos = clock.nanos();
        this.timers = timers;
        this.board = board;
        this.findings = Findings.of(context.getSystem());
        this.crowding = findings.crowding();
        this.ports = new PortProbe(findings.ended());
        this.leadsStore = leadsStore;
        this.clock = clock;
        this.cluster = Cluster.get(context.getSystem());
        this.detectors = (DefaultFailureDetectorRegistry<Address>)
                org.apache.pekko.cluster.Cluster.get(context.getSystem().classicSystem()).failureDetector();
        this.silenceNanos = silenceMillis * 1_000_000;
        Config detector = context.getSystem().settings().config().getConfig("pekko.cluster.failure-detector");
        this.plan = new DowningPlan(
                detector.getDuration("heartbeat-interval").plus(detector.getDuration("acceptable-heartbeat-pause")).toNanos());
        this.lateness = new Lateness(TICK.toNanos(), clock.nanos());
        cluster.subscriptions().tell(Subscribe.create(
                context.messageAdapter(ReachabilityChanged.class, change -> new Reachable(broken(change.reachability()))),
                ReachabilityChanged.class));
        ActorRef<ThisActorSystemQuarantinedEvent> refusals = context.messageAdapter(
                ThisActorSystemQuarantinedEvent.class,
                event -> new Quarantined(new UniqueAddress(event.remoteAddress().address(), event.remoteAddress().uid())));
        context.getSystem().eventStream().tell(new EventStream.Subscribe<>(ThisActorSystemQuarantinedEvent.class, refusals));
        timers.startSingleTimer(Tick.NOW, TICK);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(RaftPortClosed.class, this::onRaftPortClosed)
                .onMessage(Reachable.class, this::onReachable)
                .onMessage(Quarantined.class, this::onQuarantined)
                .onMessage(Tick.class, this::onTick)
                .build();
    }

    private Behavior<Command> onRaftPortClosed(RaftPortClosed closed) {
        for (Member member : cluster.state().getMembers()) {
            Optional<String> raftAddress = MemberFacts.ofClusterRoles(member.getRoles()).raftAddress();
            if (raftAddress.filter(closed.raftAddress()::equals).isPresent()) {
                ports.probe(member.address());
            }
        }
        return this;
    }

    private Behavior<Command> onReachable(Reachable change) {
        // Pekko tells of every gossip that it receives, also if it brings no news.
        if (!broken.equals(change.broken())) {
            broken = change.broken();
            probe(Set.of());
            decide();
        }
        return this;
    }

    private Behavior<Command> onTick(Tick tick) {
        // A repeating timer would fire together with all others, whose threads would look like a crowd.
        timers.startSingleTimer(Tick.NOW, TICK);
        lateness.tick(clock.nanos());
        int threads = MachineLoad.runningThreads();
        crowding.tick(threads, threads > 0 ? 0 : ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        endIfRemoved();
        for (int group : board.groups()) {
            board.leaderOf(group).ifPresent(leader -> replaced.observe(group, leader.member(), clock.nanos()));
        }
        Set<String> overdue = findings.overdue().drain();
        if (!broken.isEmpty() || !overdue.isEmpty()) {
            probe(overdue);
            decide();
        }
        return this;
    }

    private Behavior<Command> onQuarantined(Quarantined quarantined) {
        quarantines.add(quarantined.by(), clock.nanos());
        endIfRemoved();
        return this;
    }

    private void endIfRemoved() {
        if (quarantines.isEmpty()) {
            return;
        }
        DowningPlan.View view = view(clock.nanos());
        if (view.members().containsKey(view.self()) && quarantines.proveRemoval(view.members().keySet(), clock.nanos())) {
            LOG.warn("the others have removed this node from the cluster");
            down(view.self().address());
        }
    }

    /**
     * A silent member may turn out to have ended. Only voters ask, since they decide: in a large cloud the questions of all
     * would keep a member that is merely late from accepting what it needs.
     *
     * @param overdue addresses to probe besides those of unreachable members
     */
    private void probe(Set<String> overdue) {
        NodeId self = MemberFacts.ofClusterRoles(cluster.selfMember().getRoles()).node();
        if (board.replicasOf(0).filter(voters -> voters.nodes().contains(self)).isEmpty()) {
            return;
        }
        for (Member member : cluster.state().getMembers()) {
            if (overdue.contains(member.address().toString())) {
                ports.probe(member.address());
            }
        }
        broken.stream().map(pair -> pair.subject().address()).distinct()
                .filter(address -> !address.equals(cluster.selfMember().address()))
                .forEach(ports::probe);
    }

    private void decide() {
        long nowNanos = clock.nanos();
        DowningPlan.View view = view(nowNanos);
        for (UniqueAddress gone : plan.toRemove(view, nowNanos)) {
            LOG.warn("removing {} from the cluster: {}", gone.address(),
                    hasEnded(gone.address(), nowNanos) ? "it has ended" : "it does not answer");
            down(gone.address());
        }
        if (plan.mustStepDown(view, nowNanos) && nowNanos - nextStepDownNanos >= 0) {
            nextStepDownNanos = nowNanos + DowningPlan.ISOLATION_NANOS;
            stepDown.run();
        }
    }

    private DowningPlan.View view(long nowNanos) {
        Map<UniqueAddress, NodeId> members = new HashMap<>();
        boolean removalWaits = false;
        for (Member member : cluster.state().getMembers()) {
            if (member.status() == MemberStatus.down()) {
                removalWaits = true;
            } else {
                members.put(member.uniqueAddress(), MemberFacts.ofClusterRoles(member.getRoles()).node());
            }
        }
        Optional<LeaderBoard.Replicas> voters = board.replicasOf(0);
        UniqueAddress self = cluster.selfMember().uniqueAddress();
        return new DowningPlan.View(
                self, members, removalWaits, broken,
                voters.map(known -> Set.copyOf(known.nodes())).orElse(Set.of()),
                voters.map(LeaderBoard.Replicas::majority).orElse(0),
                leadsStore.getAsBoolean(),
                members.keySet().stream().filter(member -> hasEnded(member.address(), nowNanos)).collect(Collectors.toSet()),
                replaced.members(),
                Math.min(Math.round(silenceNanos * crowding.current()) + lateness.excuseNanos(),
                        DowningPlan.MAX_SILENCE_NANOS),
                heartbeatAgeNanos(members.keySet()));
    }

    private Map<UniqueAddress, Long> heartbeatAgeNanos(Set<UniqueAddress> members) {
        Map<UniqueAddress, Long> ageNanos = new HashMap<>();
        for (UniqueAddress member : members) {
            if (OptionConverters.toJava(detectors.failureDetector(member.address())).orElse(null)
                    instanceof PeerFailureDetector detector) {
                ageNanos.put(member, detector.nanosSinceHeartbeat());
            }
        }
        return ageNanos;
    }

    /** Within two ticks, also late ones, since it is looked for at each of them. */
    private boolean hasEnded(Address address, long nowNanos) {
        long lateNanos = Math.min(lateness.worstNanos(), MAX_LATE_EVIDENCE_NANOS);
        return findings.ended().foundSince(address.toString(), nowNanos - 2 * TICK.toNanos() - lateNanos);
    }

    private void down(Address address) {
        cluster.manager().tell(new Down(address));
    }

    private static Set<Broken> broken(Reachability reachability) {
        Set<Broken> broken = new HashSet<>();
        for (Reachability.Record record : CollectionConverters.asJava(reachability.records())) {
            if (!(record.status() instanceof Reachability.Reachable$)) {
                broken.add(new Broken(record.observer(), record.subject()));
            }
        }
        return Set.copyOf(broken);
    }
}
