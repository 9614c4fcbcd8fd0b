package io.lazuli.cluster.membership;

import io.lazuli.kernel.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.cluster.UniqueAddress;

/**
 * Decides which members are removed from the cluster because they are gone. Members are lives, not nodes: a node that
 * starts again is another one.
 *
 * <ol>
 * <li>A member is removed if a majority of the voters of the store's group 0 cannot reach it: at once if its ports are
 *     closed, otherwise after a time, which is longer if several are silent: that may be a busy machine. So nobody is
 *     removed without a majority, and at most one side of a divided network removes the other.
 * <li>Two members that cannot reach each other, while others reach both, keep everybody from joining and leaving. If
 *     that lasts, the leader of group 0 removes one of them. It does the same, sooner, if a member that is to be removed waits
 *     for it. The link counts against a member only if the leader itself hears the other end.
 * <li>A voter that reaches no majority of the voters removes nobody, and gives up its leaderships.
 * </ol>
 *
 * <p>Every node decides; they act one after the other, so that usually one does.
 */
final class DowningPlan {

    /** For so long two members may fail to reach each other before one has to go. */
    static final long DISAGREEMENT_NANOS = 10_000_000_000L;
    /** The same while a removal waits for them. */
    static final long BLOCKING_NANOS = 3_000_000_000L;
    /** For so long a voter may miss the majority before it gives up its leaderships. */
    static final long ISOLATION_NANOS = 4_000_000_000L;
    /** So much later than the one before it a node acts. */
    static final long TURN_NANOS = 400_000_000L;
    static final long MAX_SILENCE_NANOS = 30_000_000_000L;
    /** An election counts as so much silence: by default, voters miss their leader for so long before they hold one. */
    static final long ELECTION_NANOS = 1_000_000_000L;

    private static final Comparator<UniqueAddress> BY_ADDRESS = Comparator.comparing(UniqueAddress::toString);

    /** {@code observer} cannot reach {@code subject}. */
    record Broken(UniqueAddress observer, UniqueAddress subject) {

        UniqueAddress otherThan(UniqueAddress end) {
            return end.equals(observer) ? subject : observer;
        }
    }

    /**
     * @param members that are not being removed yet, with their nodes
     * @param removalWaits whether there are others, which are being removed
     * @param voters nodes that vote in group 0
     * @param majority how many voters are one
     * @param leadsStore whether this node leads group 0
     * @param ended members whose ports are closed
     * @param replaced members that have just lost a leadership, see {@link ReplacedLeaders}
     * @param silenceNanos for so long a member that is only silent may be unreachable, and two for twice as long
     * @param heartbeatAgeNanos how long this node has not heard each member that it monitors
     */
    record View(
            UniqueAddress self, Map<UniqueAddress, NodeId> members, boolean removalWaits, Set<Broken> broken, Set<NodeId> voters,
            int majority, boolean leadsStore, Set<UniqueAddress> ended, Set<UniqueAddress> replaced, long silenceNanos,
            Map<UniqueAddress, Long> heartbeatAgeNanos) {}

    private final Map<UniqueAddress, Long> goneSinceNanos = new HashMap<>();
    private final Map<Broken, Long> brokenSinceNanos = new HashMap<>();
    /** When this node last had no recent heartbeat of a member. The others need time to learn that it answers again. */
    private final Map<UniqueAddress, Long> lastUnheardNanos = new HashMap<>();
    private final long detectionNanos;

    /** @param detectionNanos how long this node needs to miss a member; one that misses it sooner is no disturber */
    DowningPlan(long detectionNanos) {
        this.detectionNanos = detectionNanos;
    }

    /** The members that this node should remove now. */
    Set<UniqueAddress> toRemove(View view, long nowNanos) {
        Set<UniqueAddress> gone = gone(view);
        goneSinceNanos.keySet().retainAll(gone);
        gone.forEach(member -> goneSinceNanos.putIfAbsent(member, nowNanos));
        brokenSinceNanos.keySet().retainAll(view.broken());
        view.broken().forEach(pair -> brokenSinceNanos.putIfAbsent(pair, nowNanos));

        Set<UniqueAddress> due = new HashSet<>();
        long silent = gone.stream().filter(member -> !view.ended().contains(member)).count();
        long silenceNanos = Math.min(silent * view.silenceNanos(), MAX_SILENCE_NANOS);
        long turnNanos = turn(view, gone) * TURN_NANOS;
        for (UniqueAddress member : gone) {
            long waitNanos = view.ended().contains(member) ? 0 : silenceNanos - headStartNanos(view, member, silenceNanos);
            if (nowNanos - goneSinceNanos.get(member) >= waitNanos + turnNanos) {
                due.add(member);
            }
        }
        if (gone.isEmpty() && view.leadsStore() && !isIsolated(view, nowNanos, 0)) {
            disturber(view, nowNanos).ifPresent(due::add);
        }
        return due;
    }

    /**
     * Whether this node must lead no group. Raft needs only one direction of a link, so a node behind a one-way cut can go on
     * leading although no other member reaches it. It follows {@link #toRemove}.
     */
    boolean mustStepDown(View view, long nowNanos) {
        return isIsolated(view, nowNanos, ISOLATION_NANOS);
    }

    /** Of two voters neither can tell which one is cut off. */
    private boolean isIsolated(View view, long nowNanos, long forNanos) {
        long missed = brokenSinceNanos.entrySet().stream()
                .filter(entry -> entry.getKey().observer().equals(view.self()) && nowNanos - entry.getValue() >= forNanos)
                .map(entry -> entry.getKey().subject()).filter(member -> isVoter(view, member))
                .map(view.members()::get).distinct().count();
        return view.voters().size() > view.majority() && isVoter(view, view.self())
                && view.voters().size() - missed < view.majority();
    }

    /**
     * The time counts from when the first voter missed the member, but the majority must agree for half of it. A leader that was
     * replaced has been missed by a majority before.
     */
    private long headStartNanos(View view, UniqueAddress member, long silenceNanos) {
        long earlierNanos = view.broken().stream()
                .filter(pair -> pair.subject().equals(member) && isVoter(view, pair.observer()))
                .mapToLong(pair -> goneSinceNanos.get(member) - brokenSinceNanos.get(pair))
                .max().orElse(0);
        long electionNanos = view.replaced().contains(member) ? Math.min(ELECTION_NANOS, silenceNanos) : 0;
        return Math.max(electionNanos, Math.min(earlierNanos, silenceNanos / 2));
    }

    private static Set<UniqueAddress> gone(View view) {
        Map<UniqueAddress, Set<NodeId>> witnesses = new HashMap<>();
        for (Broken pair : view.broken()) {
            if (isVoter(view, pair.observer()) && view.members().containsKey(pair.subject())) {
                witnesses.computeIfAbsent(pair.subject(), subject -> new HashSet<>()).add(view.members().get(pair.observer()));
            }
        }
        witnesses.remove(view.self());
        witnesses.values().removeIf(nodes -> view.majority() == 0 || nodes.size() < view.majority());
        return witnesses.keySet();
    }

    /** Not a member that is being removed: what it has said stays until it is gone. */
    private static boolean isVoter(View view, UniqueAddress member) {
        NodeId node = view.members().get(member);
        return node != null && view.voters().contains(node);
    }

    private static int turn(View view, Set<UniqueAddress> gone) {
        List<UniqueAddress> acting = view.members().keySet().stream()
                .filter(member -> !gone.contains(member) && isVoter(view, member))
                .sorted(BY_ADDRESS)
                .toList();
        int own = acting.indexOf(view.self());
        return own < 0 ? acting.size() : own;
    }

    /**
     * Of those that cannot reach each other never this node. First one that has ended, then the one that is in most such pairs:
     * an overloaded member misses many healthy ones. Then the greater address, which is the same seen from all.
     *
     * <p>A busy leader excuses the silence of a dead member for long, so no majority misses it yet. That is no broken link.
     */
    private Optional<UniqueAddress> disturber(View view, long nowNanos) {
        long limitNanos = Math.max(view.removalWaits() ? BLOCKING_NANOS : DISAGREEMENT_NANOS,
                detectionNanos + view.silenceNanos());
        lastUnheardNanos.keySet().retainAll(view.members().keySet());
        view.heartbeatAgeNanos().forEach((member, ageNanos) -> {
            if (ageNanos >= limitNanos / 2) {
                lastUnheardNanos.put(member, nowNanos);
            }
        });
        Map<UniqueAddress, Integer> pairs = new HashMap<>();
        Set<UniqueAddress> due = new HashSet<>();
        brokenSinceNanos.forEach((pair, sinceNanos) -> {
            List<UniqueAddress> both = List.of(pair.observer(), pair.subject());
            if (view.members().keySet().containsAll(both)) {
                for (UniqueAddress member : both) {
                    Long unheardNanos = lastUnheardNanos.get(pair.otherThan(member));
                    if (unheardNanos == null || nowNanos - unheardNanos >= limitNanos) {
                        pairs.merge(member, 1, Integer::sum);
                        if (nowNanos - sinceNanos >= limitNanos) {
                            due.add(member);
                        }
                    }
                }
            }
        });
        due.remove(view.self());
        return due.stream().max(Comparator.<UniqueAddress, Boolean>comparing(view.ended()::contains)
                .thenComparingInt(pairs::get).thenComparing(BY_ADDRESS));
    }
}
