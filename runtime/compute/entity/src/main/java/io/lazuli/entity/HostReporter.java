package io.lazuli.entity;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.spec.role.RoleKind;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;

/**
 * Tells the oldest members, one of which places the shards, what this node hosts. On the oldest it also starts the shards that
 * nobody serves, so that their reminders fire. A node without such instances says nothing.
 */
final class HostReporter extends AbstractBehavior<HostReporter.Command> {

    static final String NAME = "entity-hosts";
    private static final Duration TICK = Duration.ofSeconds(1);
    /** So that the next coordinator knows everything when it starts. */
    private static final int RECEIVERS = 3;
    /** Counted in ticks, so that a paused node forgets nothing. */
    private static final int REPORT_LIFE_TICKS = 15;

    sealed interface Command {}

    /** @param memberUid of the node that reports */
    record Reported(long memberUid, HostReport report) implements Command, WireMessage {}

    enum Prompt implements Command { TICK, CHANGED }

    private record Heard(HostReport report, long tick) {}

    private final Cluster cluster;
    private final LocalHosts hosts;
    private final ShardRegion region;
    private final Map<Long, Heard> heardByMember = new HashMap<>();
    private HostReport told = HostReport.EMPTY;
    private long ticks;

    /** Blocks once, when it starts the region. */
    static Behavior<Command> create(LocalHosts hosts, ShardRegion region) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Prompt.TICK, Prompt.TICK, Duration.ZERO, TICK);
            return new HostReporter(context, hosts, region);
        }));
    }

    private HostReporter(ActorContext<Command> context, LocalHosts hosts, ShardRegion region) {
        super(context);
        this.cluster = Cluster.get(context.getSystem());
        this.hosts = hosts;
        this.region = region;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        if (!region.start()) {
            return this;
        }
        List<Member> byAge = StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .filter(member -> member.status() != MemberStatus.down()).sorted(Member.ageOrdering()).toList();
        switch (command) {
            case Reported reported -> heardByMember.put(reported.memberUid(), new Heard(reported.report(), ticks));
            case Prompt.CHANGED -> tell(byAge, false);
            case Prompt.TICK -> {
                ticks++;
                heardByMember.values().removeIf(heard -> ticks - heard.tick() > REPORT_LIFE_TICKS);
                tell(byAge, true);
            }
        }
        Map<Address, HostReport> reports = new HashMap<>();
        byAge.forEach(member -> Optional.ofNullable(heardByMember.get(member.uniqueAddress().longUid()))
                .ifPresent(heard -> reports.put(member.address(), heard.report())));
        region.setReports(reports);
        if (command == Prompt.TICK && !byAge.isEmpty() && byAge.getFirst().address().equals(cluster.selfAddress())) {
            wakeUnserved(reports.values());
        }
        return this;
    }

    private void tell(List<Member> byAge, boolean again) {
        HostReport report = hosts.report();
        if (!report.equals(told) || (again && !report.equals(HostReport.EMPTY))) {
            told = report;
            byAge.stream().limit(RECEIVERS).forEach(member -> Adapter.toClassic(getContext().getSystem())
                    .actorSelection(getContext().getSelf().path().toStringWithAddress(member.address()))
                    .tell(new Reported(cluster.selfUniqueAddress().longUid(), report), null));
        }
    }

    private void wakeUnserved(Collection<HostReport> reports) {
        Set<ShardId> served = reports.stream().flatMap(report -> report.served().stream()).collect(Collectors.toSet());
        reports.stream().flatMap(report -> report.instances().stream()).filter(ready -> ready.kind() == RoleKind.ENTITY)
                .flatMap(ready -> ShardId.all(ready.key().deployment(), ready.key().role())).distinct()
                .filter(id -> !served.contains(id)).forEach(id -> region.tell(new ShardActor.Locate(id, Optional.empty())));
    }
}
