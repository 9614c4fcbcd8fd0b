package io.lazuli.cluster.clock;

import io.lazuli.cluster.directory.NodeDirectory;
import io.lazuli.kernel.BroadcastPace;
import io.lazuli.kernel.CloudClock;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.TimeMemory;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.store.disk.LeadershipBan;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Tells every other member what this machine's clock says, once a second ({@link BroadcastPace}) and when members come and go,
 * and compares what it hears ({@link CloudClock}). Says in the node's warnings when its clock is wrong, and lets the node lead
 * nothing then. Keeps the node's memory of time in its directory, so it runs on the blocking dispatcher. One on every
 * node, under a path that the others know.
 */
public final class ClockExchange extends AbstractBehavior<ClockExchange.Command> {

    public static final String NAME = "clock";
    private static final String CAUSE = "clock";
    private static final String JUMP_CAUSE = "clock-jump";
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final long READING_HOLDS_NANOS = 10_000_000_000L;
    private static final long WRITE_INTERVAL_NANOS = 60_000_000_000L;
    private static final int MAX_MEMBERS = 1_000;

    sealed interface Command {}

    /** What a member says of time, as {@link CloudClock.Reading} has it. */
    public record Told(NodeId node, long clockMillis, long agreedMillis, long settledMillis) implements Command, WireMessage {}

    private enum Compare implements Command { NOW }

    private record Heard(CloudClock.Reading reading, long atNanos) {

        private CloudClock.Reading asOf(long nanos) {
            long ageMillis = (nanos - atNanos) / 1_000_000;
            return new CloudClock.Reading(reading.clockMillis() + ageMillis,
                    reading.agreedMillis() == 0 ? 0 : reading.agreedMillis() + ageMillis, reading.settledMillis());
        }
    }

    /** @param ban of a storage node */
    public record Needs(
            NodeId node, CloudClock clock, NodeDirectory directory, NodeWarnings warnings,
            Optional<LeadershipBan> ban) {}

    private final Needs needs;
    private final Cluster cluster;
    private final BroadcastPace pace = new BroadcastPace();
    private final Map<NodeId, Heard> heard = new HashMap<>();
    private TimeMemory written;
    private long writtenNanos;

    public static Behavior<Command> create(Needs needs) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new ClockExchange(context, timers, needs)));
    }

    private ClockExchange(ActorContext<Command> context, TimerScheduler<Command> timers, Needs needs) {
        super(context);
        this.needs = needs;
        this.cluster = Cluster.get(context.getSystem());
        cluster.subscriptions().tell(Subscribe.create(
                context.messageAdapter(MemberEvent.class, event -> Compare.NOW), MemberEvent.class));
        timers.startTimerWithFixedDelay(Compare.NOW, INTERVAL);
        write();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Told.class, this::onTold)
                .onMessage(Compare.class, this::onCompare)
                .onSignal(PostStop.class, signal -> onStop())
                .build();
    }

    private Behavior<Command> onTold(Told told) {
        boolean known = heard.containsKey(told.node());
        if (known || heard.size() < MAX_MEMBERS) {
            CloudClock.Reading reading =
                    new CloudClock.Reading(told.clockMillis(), told.agreedMillis(), told.settledMillis());
            heard.put(told.node(), new Heard(reading, needs.clock().nanos()));
        }
        if (!known) {
            compare();
        }
        return this;
    }

    private Behavior<Command> onCompare(Compare compare) {
        compare();
        CloudClock clock = needs.clock();
        Told own = new Told(needs.node(), clock.machineMillis(), clock.agreedMillis(), clock.settledMillis());
        Set<Member> members = Set.copyOf(CollectionConverters.asJava(cluster.state().members()));
        // That time passes is no news; that this node has come to agree with the others is.
        if (!pace.isDue(own.agreedMillis() != 0, members, clock.nanos())) {
            return this;
        }
        for (Member member : members) {
            if (!member.uniqueAddress().equals(cluster.selfMember().uniqueAddress())) {
                Adapter.toClassic(getContext().getSystem())
                        .actorSelection(member.address() + "/user/" + NAME)
                        .tell(own, org.apache.pekko.actor.ActorRef.noSender());
            }
        }
        return this;
    }

    private void compare() {
        long nanos = needs.clock().nanos();
        long holdsNanos = READING_HOLDS_NANOS + (members() > BroadcastPace.FEW_NODES ? 2 * BroadcastPace.RARE_REPEAT_NANOS : 0);
        heard.values().removeIf(one -> nanos - one.atNanos() > holdsNanos);
        List<CloudClock.Reading> others = heard.values().stream().map(one -> one.asOf(nanos)).toList();
        needs.clock().adjust(others, Math.max(members(), 1));
        tellOperator();
        boolean due = needs.clock().nanos() - writtenNanos > WRITE_INTERVAL_NANOS;
        if (due || !needs.clock().memory().jumps().equals(written.jumps())) {
            write();
        }
    }

    private int members() {
        int members = 0;
        for (Member member : cluster.state().getMembers()) {
            members += member.status() == MemberStatus.joining() || member.status() == MemberStatus.weaklyUp() ? 0 : 1;
        }
        return members;
    }

    private void tellOperator() {
        CloudClock clock = needs.clock();
        OptionalLong wrongBy = clock.wrongByMillis();
        if (wrongBy.isPresent()) {
            String difference = ClockWords.difference(wrongBy.getAsLong());
            needs.warnings().raise(CAUSE, "the clock of " + needs.node().value() + " is " + difference
                    + " the others'; correct it: until then the node uses their time and leads no groups");
            needs.ban().ifPresent(ban -> ban.impose(CAUSE, "its clock is " + difference + " the majority's"));
        } else {
            needs.ban().ifPresent(ban -> ban.lift(CAUSE));
            OptionalLong disputedBy = clock.disputedByMillis();
            if (disputedBy.isPresent()) {
                needs.warnings().raise(CAUSE, "the clock of " + needs.node().value() + " is "
                        + ClockWords.difference(disputedBy.getAsLong())
                        + " another node's, and there is no majority to tell which is right; correct the wrong one");
            } else if (clock.isBehindMemory()) {
                needs.warnings().raise(CAUSE, "the clock of " + needs.node().value()
                        + " is earlier than when the node last ran; correct it");
            } else {
                needs.warnings().clear(CAUSE);
            }
        }
        tellOfJump(clock.epochMillis(), clock.settledMillis());
    }

    /** A night's pause is not worth a word, nor is that an older version has left no memory. */
    private void tellOfJump(long nowMillis, long settledMillis) {
        if (settledMillis > 0 && nowMillis - settledMillis > 2 * TimeMemory.DAY_MILLIS) {
            needs.warnings().raise(JUMP_CAUSE, "the date jumped ahead from " + ClockWords.date(settledMillis)
                    + ", after a pause or by a wrong clock; what expired by this is hidden and will be deleted after a day:"
                    + " if the clock is wrong, set it back before");
        } else {
            needs.warnings().clear(JUMP_CAUSE);
        }
    }

    private void write() {
        written = needs.clock().memory();
        writtenNanos = needs.clock().nanos();
        try {
            needs.directory().remember(written);
        } catch (UncheckedIOException e) {
            getContext().getLog().warn(
                    "the date cannot be written down; the next start may take this run for a pause", e);
        }
    }

    private Behavior<Command> onStop() {
        write();
        return this;
    }
}
