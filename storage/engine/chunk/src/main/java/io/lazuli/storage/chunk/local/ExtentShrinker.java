package io.lazuli.storage.chunk.local;

import io.lazuli.storage.chunk.ChunkDamagedException;
import io.lazuli.storage.chunk.ChunkMissingException;
import io.lazuli.storage.model.ChunkRun;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts one closed extent from its end. It appends the live records again, and truncates the file whenever it has borrowed as
 * much space as it may. So it needs the room of one chunk, whatever the extent's size. For one thread at a time.
 *
 * <p>The index is flushed before bytes go, or a crash would bring back entries without bytes. A crash before that leaves chunks
 * twice, and the later copy counts.
 */
final class ExtentShrinker {

    static final int BATCH_BYTES = RecordFormat.recordBytes(ChunkRun.CHUNK_BYTES);
    private static final Logger LOG = LoggerFactory.getLogger(ExtentShrinker.class);
    /** Bounds the memory. An extent with more live records takes several calls. */
    private static final int MAX_LISTED_RECORDS = 32_768;

    private final Extents extents;
    private final ChunkIndex index;
    private final ChunkReader reader;
    private final ChunkWriter writer;
    private final DiskSpace space;
    private final CompactionPolicy policy;
    private final Pace pace;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BATCH_BYTES);

    ExtentShrinker(Extents extents, ChunkIndex index, ChunkReader reader, ChunkWriter writer, DiskSpace space,
            CompactionPolicy policy, Pace pace) {
        this.extents = extents;
        this.index = index;
        this.reader = reader;
        this.writer = writer;
        this.space = space;
        this.policy = policy;
        this.pace = pace;
    }

    /** Returns false if it had to stop: the node closes, a chunk is damaged, or the disk has no room for one. */
    boolean shrink(Extent extent) throws IOException {
        ExtentTail tail = ExtentTail.read(extent, index, MAX_LISTED_RECORDS);
        long borrowedBytes = 0;
        while (!tail.isEmpty()) {
            if (!policy.mayBorrow(borrowedBytes + BATCH_BYTES, space.freeBytes() + borrowedBytes)) {
                truncate(extent, tail.endBytes());
                borrowedBytes = 0;
                if (index.tallies().liveBytes(extent.number) == extent.sizeBytes()) {
                    return true;
                } else if (space.freeBytes() - BATCH_BYTES < CompactionPolicy.MIN_FREE_BYTES) {
                    LOG.debug("{} stays for now: there is no room to move a chunk", extent.path);
                    return false;
                }
            }
            long endBytes = tail.endBytes();
            List<ExtentTail.Live> batch = tail.take(BATCH_BYTES).stream().filter(this::isInPlace).toList();
            long batchBytes = batch.stream().mapToLong(live -> live.entry().recordBytes()).sum();
            if (!move(batch) || !pace.worked(batchBytes)) {
                truncate(extent, endBytes);
                return false;
            }
            borrowedBytes += batchBytes;
            space.ask();
        }
        // The last file stays, because a start takes the next number from it.
        if (tail.endBytes() > 0 || extent == extents.last()) {
            truncate(extent, tail.endBytes());
        } else {
            index.flush(true);
            extents.delete(extent);
            index.forget(extent);
            LOG.info("{} is compacted and deleted", extent.path);
        }
        return true;
    }

    /** Returns whether all have left their place. One that is found damaged, here or by a reader, has not. */
    private boolean move(List<ExtentTail.Live> batch) {
        Map<ExtentTail.Live, ByteBuffer> contents = new LinkedHashMap<>();
        int offset = 0;
        for (ExtentTail.Live live : batch) {
            ByteBuffer content = buffer.slice(offset, live.entry().lengthBytes());
            offset += content.remaining();
            try {
                reader.fill(live.id(), live.entry(), 0, content);
                contents.put(live, content);
            } catch (ChunkDamagedException | ChunkMissingException e) {
                LOG.info("a chunk is not moved: {}", e.getMessage());
            }
        }
        CompletableFuture.allOf(contents.entrySet().stream()
                .map(read -> writer.move(read.getKey().id(), read.getKey().entry(), read.getValue()))
                .toArray(CompletableFuture[]::new)).join();
        return batch.stream().noneMatch(this::isInPlace);
    }

    private boolean isInPlace(ExtentTail.Live live) {
        return index.get(live.id()) instanceof IndexEntry now && now.liesAt(live.entry());
    }

    private void truncate(Extent extent, long sizeBytes) throws IOException {
        if (sizeBytes >= extent.sizeBytes()) {
            return;
        }
        index.put(List.of(), new ChunkIndex.Place(extent.number, ChunkIndex.Place.TRUNCATED));
        index.flush(true);
        try (FileChannel channel = FileChannel.open(extent.path, StandardOpenOption.WRITE)) {
            channel.truncate(sizeBytes);
            extent.size(sizeBytes);
            channel.force(true);
        }
        space.ask();
    }
}
