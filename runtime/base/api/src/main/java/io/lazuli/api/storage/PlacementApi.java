package io.lazuli.api.storage;

import io.lazuli.api.Omittable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The field {@code placement} of {@code GET /chunks} and {@code GET /status}. It is missing until chunks are placed by slots. */
public final class PlacementApi {

    private PlacementApi() {}

    /**
     * @param tableVersion of the slot table; if it is 0, nothing is known yet
     * @param copies how many each chunk gets
     * @param complete whether all holders answer, have compared their chunks under this table, and have nothing to repair
     * @param storedBytes an estimate of the content, which is one copy of each chunk
     * @param roomBytes the content that still fits with all its copies, or with two while only two nodes answer
     * @param repairHeadroomBytes the content that can be added while the loss of the largest node can still be repaired. It is
     *     negative past that point, and null below four nodes or while a node is away
     */
    public record Placement(
            long tableVersion, int copies, boolean complete, long storedBytes, long roomBytes,
            @Omittable Long repairHeadroomBytes, List<Member> members, List<Move> moves, List<Concern> concerns) {

        public static final Placement UNKNOWN = new Placement(0, 0, false, 0, 0, null, List.of(), List.of(), List.of());

        public boolean known() {
            return tableVersion > 0;
        }

        /** Finds a member by its id or Raft address. If a new node has the address of a lost one, the new one is meant. */
        public Optional<Member> member(String name) {
            return members.stream().filter(member -> member.node().equals(name) || member.address().equals(name))
                    .max(Comparator.comparing(Member::answered).thenComparing(Member::active));
        }

        public Placement withConcerns(List<Concern> others) {
            return new Placement(
                    tableVersion, copies, complete, storedBytes, roomBytes, repairHeadroomBytes, members, moves, others);
        }
    }

    /**
     * A storage node in the slot table. One that has not answered has no disks, and counts no chunks.
     *
     * @param address of its Raft port
     * @param state {@code active, lost, leaving}, or {@code dispensable} if it leaves with fewer copies
     * @param slots of how many of the 1,024 it is a holder
     * @param surveyed whether it has compared its chunks under this version of the table; if not, its counts are outdated
     * @param missingChunks that have too few copies, and that it fetches
     * @param surplusChunks that it drops when others have confirmed theirs
     */
    public record Member(
            String node, String address, String faultDomain, String state, int slots, boolean answered, boolean surveyed,
            long missingChunks, long surplusChunks, List<Disk> disks) {

        public boolean active() {
            return state.equals("active");
        }

        /** Returns why chunks may lack a copy on this node, as a sentence. Rebalancing is no such reason. */
        public Optional<String> whyIncomplete() {
            if (!answered) {
                return slots == 0 ? Optional.empty() : Optional.of(node + " holds chunks and does not answer");
            }
            if (slots == 0 && !active()) {
                return Optional.empty();
            }
            if (!surveyed || disks.stream().anyMatch(Disk::opening)) {
                return Optional.of(node + " has not compared its chunks yet");
            }
            return missingChunks == 0 ? Optional.empty() : Optional.of(node + " lacks " + missingChunks + " of its chunks");
        }
    }

    /**
     * @param state {@code in_use, emptying, opening, offline}
     * @param problem such as slow syncs; empty if there is none
     * @param freeBytes of its file system, the reserve included
     */
    public record Disk(
            String path, String state, String problem, long usedBytes, long garbageBytes, long freeBytes, long reserveBytes) {

        public boolean opening() {
            return state.equals("opening");
        }

        public boolean offline() {
            return state.equals("offline");
        }
    }

    /** A cleanup drops the copies that a rebalancing or an upgrade has made surplus. */
    public enum MoveKind {
        REPAIR, REMOVAL, EMPTYING, REBALANCE, CLEANUP;

        public boolean isOf(Move move) {
            return name().equalsIgnoreCase(move.kind());
        }
    }

    /**
     * @param kind a {@link MoveKind} in lower case
     * @param node that is removed, or whose {@code disk} is emptied
     * @param remainingSeconds null if it stands still, or its rate is not known yet
     * @param stalledBy why it stands still; null if it does not
     */
    public record Move(
            String kind, @Omittable String node, @Omittable String disk, long doneBytes, long pendingBytes, long bytesPerSecond,
            @Omittable Long remainingSeconds, @Omittable String stalledBy) {}

    public enum ConcernKind {
        ABSENT_NODE, STALLED_REPAIR, REPAIR_ROOM, DISK;

        public boolean isOf(Concern concern) {
            return name().equalsIgnoreCase(concern.kind());
        }
    }

    /**
     * Something that an operator should act on.
     *
     * @param kind a {@link ConcernKind} in lower case
     * @param node empty if it concerns no single node
     * @param disk the path, if it concerns one
     */
    public record Concern(String kind, String node, @Omittable String disk, String problem, String consequence, String remedy) {

        /** Returns it in the form of the status' problems. */
        public String sentence() {
            return problem + "; " + consequence + ". " + Character.toUpperCase(remedy.charAt(0)) + remedy.substring(1);
        }

        /** Returns whether one of the status' problems, or of the node's own warnings, says the same. */
        public boolean repeats(List<String> sentences) {
            return sentences.stream().anyMatch(text -> ConcernKind.ABSENT_NODE.isOf(this)
                    ? text.startsWith(node + " is gone") : disk != null && text.contains(disk));
        }
    }
}
