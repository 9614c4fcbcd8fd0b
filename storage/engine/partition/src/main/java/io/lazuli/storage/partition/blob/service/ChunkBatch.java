package io.lazuli.storage.partition.blob.service;

import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.placement.ChunkPlacement;
import io.lazuli.storage.store.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * As many chunks of a page of rows as the nodes can be asked about at once. One row can name millions, so a batch may end in it.
 *
 * @param rows those that the ids come from
 * @param nextRow where the next batch begins; null at the container's end
 * @param nextChunk how many chunks of that row this batch and those before it have taken
 */
record ChunkBatch(List<ChunkId> ids, List<Row> rows, byte[] nextRow, long nextChunk) {

    /** Skips the first {@code fromChunk} chunks of the row {@code fromRow}, if the page still has it. */
    static ChunkBatch of(BlobReads.Page page, byte[] fromRow, long fromChunk) {
        List<ChunkId> ids = new ArrayList<>();
        List<Row> rows = new ArrayList<>();
        for (Row row : page.rows()) {
            rows.add(row);
            long skipped = Arrays.equals(row.key(), fromRow) ? fromChunk : 0;
            long before = 0;
            for (ChunkSpan span : ChunkSpan.namedBy(row)) {
                for (int i = Math.clamp(skipped - before, 0, span.count()); i < span.count(); i++) {
                    if (ids.size() == ChunkPlacement.MAX_LOCATED_IDS) {
                        return new ChunkBatch(ids, rows, row.key(), before + i);
                    }
                    ids.add(ChunkId.of(span.run(), span.firstIndex() + i));
                }
                before += span.count();
            }
        }
        return new ChunkBatch(ids, rows, page.next(), 0);
    }
}
