package io.lazuli.storage.chunk.disks;

import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.PooledBuffers;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.model.ChunkRun;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Moves single chunks between a node's disks. A copy is removed only after the one that stays has been read and verified. */
final class ChunkMover implements AutoCloseable {

    static final int MAX_IN_FLIGHT = 4;

    private final DiskSet disks;
    private final DiskAppender appender;
    private final long timeoutMillis;
    private final PooledBuffers buffers;

    ChunkMover(DiskSet disks, DiskAppender appender, DiskSettings settings) {
        this.disks = disks;
        this.appender = appender;
        timeoutMillis = settings.timeoutMillis();
        buffers = new PooledBuffers((long) MAX_IN_FLIGHT * ChunkRun.CHUNK_BYTES, MAX_IN_FLIGHT, timeoutMillis);
    }

    /** Moves a chunk to the target, or without one to any disk that takes it. Returns its length. */
    CompletableFuture<Integer> move(ChunkId id, OpenDisk source, Optional<OpenDisk> target) {
        return disks.change(id, () -> source.read(id, 0, ChunkRun.CHUNK_BYTES, buffers)
                .thenCompose(part -> appender
                        .store(target.map(List::of).orElseGet(() -> appender.targetsFor(id)), id, part.checksums(),
                                part.buffer().bytes())
                        .whenComplete((disk, failure) -> part.buffer().release()))
                .thenCompose(keeper -> keepOnly(id, keeper, List.of(source))));
    }

    /** Removes all copies but one, damaged ones too. Returns the chunk's length, or 0 if no disk has a sound copy. */
    CompletableFuture<Integer> removeDuplicates(ChunkId id) {
        return disks.change(id, () -> {
            List<OpenDisk> all = disks.changeable();
            return DiskSet.onEach(all, disk -> disk.holds(id)).thenCompose(held -> all.stream()
                    .filter(disk -> held.get(all.indexOf(disk)))
                    .min(Comparator.comparing(OpenDisk::isFailing).thenComparing(OpenDisk::isEmptying)
                            .thenComparingDouble(disk -> DiskShares.fillLevel(disk.diskStatus())))
                    .map(keeper -> keepOnly(id, keeper, all)).orElse(CompletableFuture.completedFuture(0)));
        });
    }

    private CompletableFuture<Integer> keepOnly(ChunkId id, OpenDisk keeper, List<OpenDisk> holders) {
        List<OpenDisk> others = holders.stream().filter(disk -> disk != keeper).toList();
        return disks.afterPresentLookups().orTimeout(timeoutMillis, TimeUnit.MILLISECONDS)
                .thenCompose(ended -> keeper.readDurable(id, buffers))
                .thenCompose(verified -> {
                    verified.buffer().release();
                    return DiskSet.onEach(others, disk -> disk.forget(id)).thenApply(done -> verified.chunkBytes());
                }).whenComplete((bytes, failure) -> {
                    if (failure != null) {
                        disks.suspectDuplicates(Slots.of(id));
                    }
                });
    }

    @Override
    public void close() {
        buffers.close();
    }
}
