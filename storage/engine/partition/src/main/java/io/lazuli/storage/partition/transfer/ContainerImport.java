package io.lazuli.storage.partition.transfer;

import io.lazuli.kernel.Clock;
import io.lazuli.storage.chunk.ChunkStore;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobPart;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.LifecyclePause;
import io.lazuli.storage.partition.blob.RestoreDecisions;
import io.lazuli.storage.partition.blob.service.ContainerWays;
import io.lazuli.storage.partition.blob.service.ImmutableBlobs;
import io.lazuli.storage.partition.directory.StagedName;
import io.lazuli.storage.partition.routing.ServiceFailures;
import io.lazuli.storage.partition.transfer.RangeImport.Staged;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.RowStore;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Brings a container back from a backup: its bytes as new runs, its blobs as {@link RestoreDecisions} says. The methods mean what
 * those of {@link RangeImport} mean, and block and fail as they do.
 */
public final class ContainerImport {

    /** A part names a run that may be collected before upkeep sees the part. The run must be uploaded again. */
    public static final class RunTooOldException extends RuntimeException {

        private RunTooOldException(String blob) {
            super("bytes of the blob \"" + blob + "\" were uploaded too long ago");
        }
    }

    /**
     * @param ranges of containers
     * @param working where pages of rows are looked at
     */
    public record Needs(RangeImport ranges, RowStore store, ChunkStore chunks, LeaderBoard leaders, Executor working,
            Clock clock) {}

    private final Needs needs;
    private final ImmutableBlobs immutableBlobs;
    private final long maxUnnamedMillis;
    private final AtomicInteger uploads = new AtomicInteger();

    /** @param maxUnnamedMillis for how long after its upload began a run may be named for the first time */
    public ContainerImport(Needs needs, Duration requestTimeout, long maxUnnamedMillis) {
        this.needs = needs;
        this.immutableBlobs =
                new ImmutableBlobs(ContainerWays.rangesByNumber(needs.store, requestTimeout), needs.store, needs.working,
                        needs.clock);
        this.maxUnnamedMillis = maxUnnamedMillis;
    }

    /** @param version of a container that is deleted softly, otherwise null */
    public boolean exists(String account, String name, String version) {
        return needs.ranges.exists(account, name, version);
    }

    public boolean hasName(Staged staged, String name, String version) {
        return needs.ranges.hasName(staged, name, version);
    }

    /** @param version of a container that is deleted softly, otherwise null */
    public Staged begin(String account, String name, String version) {
        return needs.ranges.begin(account, name, version);
    }

    /** A new run, in the next group that has room. A staged container begins as one range, so its group would get too much. */
    public ChunkRun upload(long lengthBytes, InputStream bytes) throws IOException {
        List<Integer> known = List.copyOf(needs.leaders.groups());
        List<Integer> groups = known.stream().filter(needs.leaders::takesGrowth).toList();
        if (groups.isEmpty()) {
            throw new StorageException(known.isEmpty() ? StorageErrorCode.SERVER_BUSY : StorageErrorCode.INSUFFICIENT_STORAGE);
        }
        int group = groups.get(Math.floorMod(uploads.getAndIncrement(), groups.size()));
        return RunStreams.write(needs.chunks, group, lengthBytes, bytes);
    }

    /**
     * All blobs of one import move by the same time: from the backup to the import's beginning.
     *
     * @param parts as they were exported, but with the runs that {@link #upload} gave
     * @throws RunTooOldException before anything is written
     */
    public void write(Staged staged, List<BlobPart> parts, long backupMillis) {
        long oldestMillis = needs.clock.epochMillis() - maxUnnamedMillis;
        for (BlobPart part : parts) {
            if (part.runs().stream().anyMatch(run -> run.createdMillis() < oldestMillis)) {
                throw new RunTooOldException(part.blob());
            }
        }
        LifecyclePause pause = new LifecyclePause(backupMillis, StagedName.begunMillis(staged.name()));
        List<BlobPart> restored = parts.stream().map(part -> RestoreDecisions.restored(part, pause)).toList();
        needs.ranges.write(staged, restored.stream().map(BlobPart::row).toList(),
                restored.stream().mapToLong(BlobPart::latestTicks).max().orElse(0));
    }

    /**
     * A container without the immutability mark is searched first. The directory's checkpoint is earlier than those of the
     * ranges, so a backup may have an immutable blob and lack the mark.
     *
     * @param exported its number does not matter
     */
    public void finish(Staged staged, ContainerState exported, long backupMillis, boolean replace) {
        boolean lacksMark = !exported.immutabilityMark() && needs.ranges.isStaged(staged)
                && hasImmutableBlob(staged.account(), staged.number());
        ContainerState state = RestoreDecisions.restored(exported, new LifecyclePause(backupMillis, needs.clock.epochMillis()));
        needs.ranges.finishContainer(staged, lacksMark ? state.withImmutabilityMark() : state, replace);
    }

    /** Whether the live container of that name cannot be replaced now. */
    public boolean holdsImmutableBlob(String account, String name) {
        return needs.ranges.find(account, name, null).filter(entry -> entry.container().immutabilityMark())
                .filter(entry -> hasImmutableBlob(account, entry.number())).isPresent();
    }

    /** Each page has a time limit. The whole search has none, because it grows with the container. */
    private boolean hasImmutableBlob(String account, long number) {
        return ServiceFailures.inProtocol(immutableBlobs.apply(account, number)).toCompletableFuture().join();
    }

    public void abort(Staged staged) {
        needs.ranges.abort(staged);
    }
}
