package io.lazuli.storage.chunk.moves;

import io.lazuli.storage.chunk.ChunkNodeStatus.GroupProgress;
import io.lazuli.storage.chunk.ChunkNodeStatus.RepairTally;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.replication.ReplicationSettings;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** What this node reports about its moves. The counts hold from a complete survey until the table changes or a copy is lost. */
public final class MoveProgress {

    /** @param losses the value of {@link #losses} when the survey began */
    record Survey(long tableVersion, long losses, long atMillis) {}

    private static final Survey NONE = new Survey(0, 0, 0);

    private final DropFence fence;
    private final Map<Move.Kind, MoveMeter> meters = new EnumMap<>(Move.Kind.class);
    private final AtomicLong losses = new AtomicLong();
    private volatile Survey last = NONE;

    MoveProgress(DropFence fence, ReplicationSettings settings) {
        this.fence = fence;
        for (Move.Kind kind : Move.Kind.values()) {
            meters.put(kind, new MoveMeter(
                    kind == Move.Kind.REPAIR ? settings.fetchBytesPerSecond() : settings.rebalanceBytesPerSecond()));
        }
    }

    /** Notes that copies on this node were lost. */
    public void lost() {
        losses.incrementAndGet();
    }

    /** Returns the chunks that await repair by the groups of their runs. The result includes all {@code knownGroups}. */
    public List<GroupProgress> byGroup(Set<Integer> knownGroups, Map<Integer, Long> heldChunks) {
        long comparedAtMillis = validSurvey().atMillis();
        Map<Integer, Long> missing = meter(Move.Kind.REPAIR).pendingByGroup();
        return Stream.of(knownGroups, heldChunks.keySet(), missing.keySet()).flatMap(Set::stream).distinct().sorted()
                .map(group -> new GroupProgress(
                        group, true, heldChunks.getOrDefault(group, 0L), missing.getOrDefault(group, 0L), comparedAtMillis))
                .toList();
    }

    /** Returns the sum of these moves and {@code earlier} ones. */
    public RepairTally addedTo(RepairTally earlier) {
        MoveMeter repair = meter(Move.Kind.REPAIR);
        MoveMeter rebalance = meter(Move.Kind.REBALANCE);
        return new RepairTally(
                earlier.fetchedChunks() + repair.totalChunks() + rebalance.totalChunks(),
                earlier.fetchedBytes() + repair.totalBytes() + rebalance.totalBytes(),
                earlier.failedFetches() + repair.failures() + rebalance.failures(),
                earlier.handedOverChunks() + meter(Move.Kind.RELEASE).totalChunks());
    }

    MoveMeter meter(Move.Kind kind) {
        return meters.get(kind);
    }

    long losses() {
        return losses.get();
    }

    long movedChunks() {
        return meters.values().stream().mapToLong(MoveMeter::totalChunks).sum();
    }

    /** The meters must have the survey's counts before, because readers take the survey first and the counts after it. */
    void completed(Survey survey) {
        last = survey;
    }

    /** Makes the counts unknown, because a node that may have further chunks has not answered. */
    void invalidate() {
        last = NONE;
    }

    SlotStatus status(List<DiskStatus> disks, long nowNanos) {
        return new SlotStatus(disks, validSurvey().tableVersion(), meter(Move.Kind.REPAIR).progress(nowNanos),
                meter(Move.Kind.REBALANCE).progress(nowNanos), meter(Move.Kind.RELEASE).progress(nowNanos));
    }

    private Survey validSurvey() {
        Survey survey = last;
        return survey.losses() == losses.get() && survey.tableVersion() == fence.version() ? survey : NONE;
    }
}
