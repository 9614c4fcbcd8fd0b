package io.lazuli.storage.partition.directory.queues;

import io.lazuli.storage.model.PartitionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * Which queues of one account move to another group, so that all groups have as many of them as any other, or one more. One queue
 * moves at a time, from the group that has the most to the one that has the fewest, if these differ by two at least: so each
 * move makes it better, and none undoes another. Pure; made anew from the account's entries when it is time to look.
 *
 * <p>Bounded: by {@value #MAX_CANDIDATES} queues of each group, picked by chance, so that long queues, which stay, do not stand
 * in the way of others for ever; {@value #MAX_STAYED} may stay, then the rest waits for the next look.
 */
final class QueueSpread {

    static final int MAX_CANDIDATES = 100;
    static final int MAX_STAYED = 4;

    record Move(String queue, PartitionId from, int group) {}

    private record Candidate(String queue, PartitionId partition) {}

    private final IntPredicate takesQueues;
    private final IntUnaryOperator random;
    private final Map<Integer, Integer> counts = new TreeMap<>();
    private final Map<Integer, List<Candidate>> candidates = new TreeMap<>();
    private int stayed;

    /**
     * @param groups all there are
     * @param takesQueues whether a group has room for more
     * @param random a number below the given one
     */
    QueueSpread(Collection<Integer> groups, IntPredicate takesQueues, IntUnaryOperator random) {
        this.takesQueues = takesQueues;
        this.random = random;
        groups.forEach(group -> counts.put(group, 0));
    }

    /** A queue that the account has. */
    void add(String queue, DirectoryEntry entry) {
        int count = counts.merge(entry.partition().group(), 1, Integer::sum);
        if (entry.state() != DirectoryEntry.State.LIVE) {
            return;
        }
        List<Candidate> known = candidates.computeIfAbsent(entry.partition().group(), group -> new ArrayList<>());
        Candidate candidate = new Candidate(queue, entry.partition());
        if (known.size() < MAX_CANDIDATES) {
            known.add(random.applyAsInt(known.size() + 1), candidate);
        } else {
            int place = random.applyAsInt(count);
            if (place < MAX_CANDIDATES) {
                known.set(place, candidate);
            }
        }
    }

    /** Empty if all is well, or nothing more can be done now. */
    Optional<Move> next() {
        Optional<Integer> to = first(counts.keySet().stream().filter(takesQueues::test), Comparator.comparing(counts::get));
        Optional<Integer> from = first(candidates.keySet().stream().filter(group -> !candidates.get(group).isEmpty()),
                Comparator.comparing(counts::get, Comparator.reverseOrder()));
        if (stayed >= MAX_STAYED || to.isEmpty() || from.isEmpty() || counts.get(from.get()) - counts.get(to.get()) < 2) {
            return Optional.empty();
        }
        Candidate next = candidates.get(from.get()).removeLast();
        return Optional.of(new Move(next.queue, next.partition, to.get()));
    }

    /** Among equals by chance: otherwise all accounts with few queues would choose the same group. */
    private Optional<Integer> first(Stream<Integer> groups, Comparator<Integer> order) {
        List<Integer> sorted = groups.sorted(order).toList();
        List<Integer> equals = sorted.stream().takeWhile(group -> order.compare(group, sorted.getFirst()) == 0).toList();
        return equals.isEmpty() ? Optional.empty() : Optional.of(equals.get(random.applyAsInt(equals.size())));
    }

    void moved(Move move) {
        counts.merge(move.from.group(), -1, Integer::sum);
        counts.merge(move.group, 1, Integer::sum);
    }

    void stayed() {
        stayed++;
    }

    /** Whether groups differ by more than they have to, though {@link #next} has nothing to do any more. */
    boolean isUneven() {
        return counts.values().stream().max(Comparator.naturalOrder()).orElse(0)
                - counts.values().stream().min(Comparator.naturalOrder()).orElse(0) >= 2;
    }
}
