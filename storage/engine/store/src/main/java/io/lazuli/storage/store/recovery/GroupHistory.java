package io.lazuli.storage.store.recovery;

import io.lazuli.storage.store.raft.SalvagedLog.Stretch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The longest history of one group that can be put together from its surviving replicas. Pure.
 *
 * <p>The newest replica is the one that would win an election. Another one adds its rows, and the entries that the newest
 * lacks, if both are of one history. That is so for what was committed, unless they contradict each other. It is also so up
 * to an entry whose term the newest has at the same index or later, since only one leader has written that term.
 *
 * @param base the rows to begin with; empty to begin with nothing
 * @param pieces all entries that are left, ascending; also those that {@code base} has applied
 * @param holes entries behind {@code base} that are in no log, ascending
 */
public record GroupHistory(SurvivingReplica newest, Optional<Base> base, List<Piece> pieces, List<Hole> holes) {

    /** Rows of which less is left are not worth more than older ones that are sound. */
    private static final double MIN_SOUND_SHARE = 0.5;

    public record Base(SurvivingReplica replica, SurvivingRows rows) {}

    public record Piece(SurvivingReplica replica, Stretch entries) {}

    /** Both indexes are inclusive. @param synced whether a mark says that a replica had synced them */
    public record Hole(long first, long last, boolean synced) {}

    /** Of replicas of one group. Empty if none has or had an entry. */
    public static Optional<GroupHistory> of(List<SurvivingReplica> replicas) {
        // Rows without a log do not tell their term, but what they have applied was committed.
        long applied = replicas.stream().flatMap(replica -> replica.rows().stream())
                .mapToLong(SurvivingRows::index).max().orElse(0);
        return replicas.stream()
                .filter(replica -> replica.last().index() >= Math.max(applied, 1))
                .max(Comparator.comparing(SurvivingReplica::last))
                .map(newest -> of(newest, Stream.concat(Stream.of(newest),
                        replicas.stream().filter(other -> !other.equals(newest) && !contradicts(other, newest))).toList()));
    }

    /** @param agreeing begins with {@code newest} */
    private static GroupHistory of(SurvivingReplica newest, List<SurvivingReplica> agreeing) {
        List<Piece> pieces = pieces(newest, agreeing);
        Optional<Base> base = base(newest, agreeing, pieces);
        long synced = agreeing.stream().map(SurvivingReplica::synced)
                .mapToLong(mark -> mark.compareTo(newest.last()) > 0 ? mark.index()
                        : Math.min(mark.index(), newest.last().index()))
                .max().orElse(0);
        List<Hole> holes = new ArrayList<>();
        long next = indexOf(base) + 1;
        for (Piece piece : pieces) {
            if (piece.entries.first() > next) {
                holes.add(new Hole(next, piece.entries.first() - 1, piece.entries.first() - 1 <= synced));
            }
            next = Math.max(next, piece.entries.last() + 1);
        }
        long end = Math.max(synced, agreeing.stream().mapToLong(SurvivingReplica::committed).max().orElse(0));
        if (end >= next) {
            holes.add(new Hole(next, end, end <= synced));
        }
        return new GroupHistory(newest, base, pieces, holes);
    }

    private static boolean contradicts(SurvivingReplica other, SurvivingReplica newest) {
        // Terms never fall along a log.
        return other.entries().stream().filter(its -> its.first() <= other.committed()).anyMatch(its ->
                newest.entries().stream().anyMatch(ours -> its.term() > ours.term() ? its.first() <= ours.last()
                        : its.term() < ours.term() && Math.min(its.last(), other.committed()) >= ours.first()));
    }

    private static List<Piece> pieces(SurvivingReplica newest, List<SurvivingReplica> agreeing) {
        List<Piece> offered = new ArrayList<>();
        for (SurvivingReplica replica : agreeing) {
            long shared = Math.max(replica.committed(), replica.entries().stream().flatMapToLong(its -> newest.entries().stream()
                    .filter(ours -> ours.term() == its.term()).mapToLong(ours -> Math.min(its.last(), ours.last())))
                    .max().orElse(0));
            for (Stretch its : replica.entries()) {
                if (its.first() <= shared) {
                    offered.add(new Piece(replica, new Stretch(its.term(), its.first(), Math.min(its.last(), shared))));
                }
            }
        }
        List<Piece> pieces = new ArrayList<>();
        while (true) {
            long next = pieces.isEmpty() ? 1 : pieces.getLast().entries.last() + 1;
            Optional<Piece> piece = offered.stream().filter(one -> one.entries.last() >= next)
                    .min(Comparator.comparingLong(one -> Math.max(next, one.entries.first())));
            if (piece.isEmpty()) {
                return pieces;
            }
            Stretch its = piece.get().entries;
            pieces.add(new Piece(piece.get().replica, new Stretch(its.term(), Math.max(next, its.first()), its.last())));
        }
    }

    /** Damaged rows are taken only if they lead further than all sound ones. */
    private static Optional<Base> base(SurvivingReplica newest, List<SurvivingReplica> agreeing, List<Piece> pieces) {
        List<Base> all = agreeing.stream().flatMap(replica -> replica.rows().stream().map(rows -> new Base(replica, rows)))
                .toList();
        Comparator<Base> further = Comparator.<Base>comparingLong(base -> reach(base.rows.index(), pieces))
                .thenComparingDouble(base -> base.rows.soundShare())
                .thenComparing(base -> base.replica.equals(newest))
                .thenComparingLong(base -> base.rows.index());
        Optional<Base> sound = all.stream().filter(base -> base.rows.sound() && base.rows.index() > 0).max(further);
        long soundReach = reach(indexOf(sound), pieces);
        List<Base> damaged = all.stream().filter(base -> reach(base.rows.index(), pieces) > soundReach).toList();
        return damaged.stream().filter(base -> base.rows.soundShare() >= MIN_SOUND_SHARE).max(further)
                .or(() -> sound)
                .or(() -> damaged.stream().max(Comparator.comparingDouble(base -> base.rows.soundShare())));
    }

    /** The last entry before the first hole behind {@code index}. */
    private static long reach(long index, List<Piece> pieces) {
        long reached = index;
        for (Piece piece : pieces) {
            reached = piece.entries.has(reached + 1) ? piece.entries.last() : reached;
        }
        return reached;
    }

    private static long indexOf(Optional<Base> base) {
        return base.map(found -> found.rows.index()).orElse(0L);
    }

    /** The entry that the rows to begin with are as of. */
    public long baseIndex() {
        return indexOf(base);
    }

    public long lastIndex() {
        return Math.max(baseIndex(), pieces.isEmpty() ? 0 : pieces.getLast().entries.last());
    }

    public boolean isSalvaged() {
        return base.filter(found -> !found.rows.sound()).isPresent();
    }

    /** Whether it leads to a state that the group had, or could have had. */
    boolean isExact() {
        return !isSalvaged() && reach(baseIndex(), pieces) == lastIndex();
    }

    /** The entries from {@code first} to {@code last} that are left. */
    public List<Piece> between(long first, long last) {
        return pieces.stream()
                .map(piece -> new Piece(piece.replica, new Stretch(
                        piece.entries.term(), Math.max(first, piece.entries.first()), Math.min(last, piece.entries.last()))))
                .filter(piece -> piece.entries.first() <= piece.entries.last()).toList();
    }
}
