package io.lazuli.cluster.membership;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.JoinSeedNodes;

/**
 * Makes this node a member of the cluster, and ends then. It asks the others that it knows, again and again, until one
 * takes it in.
 *
 * <p>If there is no cluster, the leader of the store's group 0 forms it: as soon as all others have said that they are
 * no members either, or after {@code seed-node-timeout} if somebody does not answer. There is one such leader, and it
 * has a majority of the group's voters behind it, whichever nodes these are. The others find it by asking. A node that
 * was told to form the cluster does it only if no such leader has for a while. As long as there may be nodes that do not
 * know this rule, it does it at once, and later the one with the lowest address does, too, as they expect.
 */
public final class Entering extends AbstractBehavior<Entering.Tick> {

    private static final Duration TICK = Duration.ofMillis(250);
    /** Each time twice as long, so that an answer of a busy machine is not missed. */
    private static final long FIRST_ASK_AGAIN_NANOS = 500_000_000L;
    private static final long MAX_ASK_AGAIN_NANOS = 2_000_000_000L;
    /** The wait is at least this part of the time that the node has been asking, up to the limit below. */
    private static final int PART_OF_WAITED = 10;
    private static final long SLOW_MEMBER_NANOS = 6_000_000_000L;
    private static final long MAX_PATIENCE_NANOS = 30_000_000_000L;
    private static final long LOWEST_FORMS_AFTER_NANOS = 25_000_000_000L;
    private static final long ORDERED_FORMS_AFTER_NANOS = 15_000_000_000L;

    /**
     * So many nodes are asked, and others only after a while: each question costs a member as much as many heartbeats do, and
     * who has asked a node that does not run goes on trying to connect to it.
     */
    private static final int MAX_ASKED = 5;
    private static final long ASK_OTHERS_AFTER_NANOS = 3_000_000_000L;

    /** Time to look. */
    enum Tick { NOW }

    private final List<Address> seeds;
    private final BooleanSupplier leadsStore;
    private final Crowding crowding;
    private final BooleanSupplier storeHasLeader;
    private final boolean ordered;
    private final boolean lowest;
    private final Clock clock;
    private final Cluster cluster;
    private final long startedNanos;
    private long askedNanos;
    private long askAgainNanos = FIRST_ASK_AGAIN_NANOS;
    /** Time as {@link #inTurn} counts it: a long wait skips no turn. */
    private long turnNanos;
    private boolean forming;

    /**
     * @param seeds whom to ask; only this node itself if it is to form the cluster at once
     * @param leadsStore whether this node leads group 0
     * @param storeHasLeader whether this node has a replica of it that follows a leader
     * @param ordered whether this node was told to form the cluster
     * @param lowest whether this node has the lowest address of the members that it remembers
     */
    public static Behavior<Tick> create(
            List<Address> seeds, BooleanSupplier leadsStore, BooleanSupplier storeHasLeader, boolean ordered, boolean lowest,
            Clock clock) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new Entering(context, timers, seeds, leadsStore, storeHasLeader, ordered, lowest, clock)));
    }

    private Entering(
            ActorContext<Tick> context, TimerScheduler<Tick> timers, List<Address> seeds, BooleanSupplier leadsStore,
            BooleanSupplier storeHasLeader, boolean ordered, boolean lowest, Clock clock) {
        super(context);
        this.seeds = seeds;
        this.leadsStore = leadsStore;
        this.crowding = Findings.of(context.getSystem()).crowding();
        this.storeHasLeader = storeHasLeader;
        this.ordered = ordered;
        this.lowest = lowest;
        this.clock = clock;
        this.cluster = Cluster.get(context.getSystem());
        this.startedNanos = clock.nanos();
        this.askedNanos = startedNanos;
        ask(startedNanos);
        timers.startTimerWithFixedDelay(Tick.NOW, TICK);
    }

    @Override
    public Receive<Tick> createReceive() {
        return newReceiveBuilder().onMessage(Tick.class, this::onTick).build();
    }

    private Behavior<Tick> onTick(Tick tick) {
        if (cluster.selfMember().status() != MemberStatus.removed()) {
            return Behaviors.stopped();
        }
        long nowNanos = clock.nanos();
        boolean mayForm = mayForm(nowNanos);
        // Whoever forms is not asked to begin anew: a member that has accepted this node must not find it in another cluster.
        boolean due = !mayForm
                && nowNanos - askedNanos >= patienceNanos(askAgainNanos, nowNanos - startedNanos, crowding.current());
        if (mayForm != forming || due) {
            forming = mayForm;
            askAgainNanos = Math.min(2 * askAgainNanos, MAX_ASK_AGAIN_NANOS);
            ask(nowNanos);
        }
        return this;
    }

    /**
     * How long an answer is waited for. Pekko drops the answers to earlier questions, so a node that always asked again sooner
     * than the members answer would never join, and would keep them busy.
     */
    static long patienceNanos(long usualNanos, long waitedNanos, double crowding) {
        long forSlowMembers = Math.min(waitedNanos / PART_OF_WAITED, SLOW_MEMBER_NANOS);
        return Math.min(Math.max(Math.round(usualNanos * crowding), forSlowMembers), MAX_PATIENCE_NANOS);
    }

    private boolean mayForm(long nowNanos) {
        long waitedNanos = nowNanos - startedNanos;
        if (leadsStore.getAsBoolean()) {
            return true;
        }
        return allKnowTheRule()
                ? ordered && waitedNanos >= ORDERED_FORMS_AFTER_NANOS && !storeHasLeader.getAsBoolean()
                : ordered || lowest && waitedNanos >= LOWEST_FORMS_AFTER_NANOS;
    }

    private boolean allKnowTheRule() {
        return FormatLevels.of(getContext().getSystem()).hasReached(FormatLevel.SELF_HEALING);
    }

    /** The first seed node joins itself if none of the others takes it in. */
    private void ask(long nowNanos) {
        turnNanos += Math.min(nowNanos - askedNanos, ASK_OTHERS_AFTER_NANOS);
        askedNanos = nowNanos;
        Address self = cluster.selfMember().address();
        // Told to form among nodes that do not know the rule: at once, so that whoever forms later finds it.
        List<Address> asked = forming && ordered && !allKnowTheRule() ? new ArrayList<>()
                : forming ? new ArrayList<>(seeds) : inTurn(seeds, turnNanos);
        if (forming && !seeds.contains(self)) {
            asked.addFirst(self);
        }
        cluster.manager().tell(new JoinSeedNodes(asked));
    }

    /** All get their turn, whichever of them is a member. */
    static <T> List<T> inTurn(List<T> seeds, long waitedNanos) {
        int turn = (int) (waitedNanos / ASK_OTHERS_AFTER_NANOS);
        List<T> some = new ArrayList<>();
        for (int i = 0; i < Math.min(MAX_ASKED, seeds.size()); i++) {
            some.add(seeds.get((turn * MAX_ASKED + i) % seeds.size()));
        }
        return some;
    }
}
