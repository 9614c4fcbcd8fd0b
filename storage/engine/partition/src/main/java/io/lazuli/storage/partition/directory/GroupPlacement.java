package io.lazuli.storage.partition.directory;

import io.lazuli.storage.model.PartitionId;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Chooses the Raft groups of new queues, tables or containers. A node has one for each of these kinds. All directories run on the
 * leader of group 0, so that node's instance sees the creations of all accounts. Thread-safe; nothing is stored.
 *
 * <p>A directory's first choice after its start comes from a round that uses each group once. So accounts with one table fill
 * the groups evenly. Its further choices are round-robin from there, which spreads each account too.
 */
public final class GroupPlacement {

    private final Supplier<SortedSet<Integer>> groups;
    private final IntPredicate hasRoom;
    private final IntPredicate hasReachableLeader;
    private final Set<String> pinnedAccounts;
    private final Set<Integer> usedInRound = new HashSet<>();

    /** @param pinnedAccounts whose partitions begin in the group of their directory */
    public GroupPlacement(Supplier<SortedSet<Integer>> groups, IntPredicate hasRoom, IntPredicate hasReachableLeader,
            Set<String> pinnedAccounts) {
        this.groups = groups;
        this.hasRoom = hasRoom;
        this.hasReachableLeader = hasReachableLeader;
        this.pinnedAccounts = Set.copyOf(pinnedAccounts);
    }

    /** For groups that always have room and a leader. */
    public GroupPlacement(Supplier<SortedSet<Integer>> groups) {
        this(groups, group -> true, group -> true, Set.of());
    }

    public Cursor cursorFor(PartitionId directory) {
        return new Cursor(directory);
    }

    /** The choices of one directory's actor, for its thread. */
    public final class Cursor {

        private final PartitionId directory;
        private OptionalInt last = OptionalInt.empty();

        private Cursor(PartitionId directory) {
            this.directory = directory;
        }

        /**
         * Takes a turn, so call it only for a partition that is created. Returns the directory's group if none has room.
         *
         * @param number of the new partition in its directory
         */
        public int next(long number) {
            List<Integer> eligible = eligibleGroups();
            if (eligible.isEmpty() || pinnedAccounts.contains(directory.name())) {
                return directory.group();
            }
            last = OptionalInt.of(last.isEmpty()
                    ? takeFromRound(eligible, (directory + "/" + number).hashCode())
                    : eligible.stream().filter(group -> group > last.getAsInt()).findFirst().orElse(eligible.getFirst()));
            return last.getAsInt();
        }
    }

    private List<Integer> eligibleGroups() {
        List<Integer> withRoom = groups.get().stream().filter(hasRoom::test).toList();
        List<Integer> reachable = withRoom.stream().filter(hasReachableLeader::test).toList();
        return reachable.isEmpty() ? withRoom : reachable;
    }

    /** A fixed order would begin at the same group after every restart, so the hash decides. */
    private synchronized int takeFromRound(List<Integer> eligible, int hash) {
        if (usedInRound.containsAll(eligible)) {
            usedInRound.clear();
        }
        List<Integer> unused = eligible.stream().filter(group -> !usedInRound.contains(group)).toList();
        int group = unused.get(new SplittableRandom(hash).nextInt(unused.size()));
        usedInRound.add(group);
        return group;
    }
}
