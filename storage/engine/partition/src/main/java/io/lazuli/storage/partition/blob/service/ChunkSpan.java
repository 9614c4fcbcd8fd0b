package io.lazuli.storage.partition.blob.service;

import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.partition.blob.BlobContent;
import io.lazuli.storage.partition.blob.BlobRowKey;
import io.lazuli.storage.partition.blob.BlobRows;
import io.lazuli.storage.partition.blob.BlockRef;
import io.lazuli.storage.partition.blob.PageWindow;
import io.lazuli.storage.store.Row;
import java.util.List;
import java.util.NavigableSet;

/** Consecutive chunks of a run that a row names, from {@code firstIndex} to {@code lastIndex} inclusive. */
record ChunkSpan(ChunkRun run, int firstIndex, int lastIndex) {

    static ChunkSpan of(ChunkRun run) {
        return new ChunkSpan(run, 0, run.chunks() - 1);
    }

    static ChunkSpan of(PageWindow.Slice slice) {
        return new ChunkSpan(slice.run(), Math.toIntExact(slice.runOffset() / ChunkRun.CHUNK_BYTES),
                Math.toIntExact((slice.runOffset() + slice.lengthBytes() - 1) / ChunkRun.CHUNK_BYTES));
    }

    /** Returns what a row of a container's index names, whether or not a state of the blob still uses that row. */
    static List<ChunkSpan> namedBy(Row row) {
        return switch (BlobRows.parse(row.key())) {
            case BlobRowKey.Current key -> ofState(row);
            case BlobRowKey.Snapshot key -> ofState(row);
            case BlobRowKey.Version key -> ofState(row);
            case BlobRowKey.Segment key -> ofBlocks(BlobRows.segment(row.value()));
            case BlobRowKey.Pages key -> PageWindow.decode(row.value()).slices().stream().map(ChunkSpan::of).toList();
            case BlobRowKey.UncommittedBlock key -> List.of(of(BlobRows.run(row.value())));
            case BlobRowKey.Uncommitted key -> List.of();
            case BlobRowKey.InlineBytes key -> List.of();
        };
    }

    private static List<ChunkSpan> ofState(Row row) {
        return BlobRows.state(row.key(), row.value()).content() instanceof BlobContent.Blocks content
                ? ofBlocks(content.blocks()) : List.of();
    }

    private static List<ChunkSpan> ofBlocks(List<BlockRef> blocks) {
        return blocks.stream().map(block -> of(block.run())).toList();
    }

    int count() {
        return lastIndex - firstIndex + 1;
    }

    boolean containsAny(NavigableSet<ChunkId> ids) {
        return !ids.subSet(ChunkId.of(run, firstIndex), true, ChunkId.of(run, lastIndex), true).isEmpty();
    }
}
