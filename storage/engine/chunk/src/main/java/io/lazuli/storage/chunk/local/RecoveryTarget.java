package io.lazuli.storage.chunk.local;

import io.lazuli.storage.model.ChunkRun;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A new directory of a {@link DiskChunks} that {@link RecoveredChunks} fills. It is for one thread, and blocks. */
final class RecoveryTarget implements AutoCloseable {

    private final Path directory;
    private final long weight;
    private final LocalSettings settings;
    private final Extents extents;
    private final ByteBuffer record = ByteBuffer.allocateDirect(RecordFormat.recordBytes(ChunkRun.CHUNK_BYTES));
    private Extent extent;
    private FileChannel channel;
    private long writtenBytes;

    RecoveryTarget(Path directory, long weight, LocalSettings settings) throws IOException {
        this.directory = directory;
        this.weight = weight;
        this.settings = settings;
        extents = Extents.open(directory.resolve("extents"));
    }

    /** Returns the bytes for each unit of weight that it would have with one more chunk. */
    double loadWith(int chunkBytes) {
        return (double) (writtenBytes + chunkBytes) / weight;
    }

    void append(RecordFormat.Header header, ByteBuffer chunk) throws IOException {
        int recordBytes = RecordFormat.recordBytes(header.lengthBytes());
        if (channel == null || channel.position() + recordBytes > settings.extentBytes()) {
            endExtent();
            extent = extents.create();
            channel = FileChannel.open(extent.path, StandardOpenOption.WRITE);
        }
        RecordFormat.encodeHeader(record.clear(), extent.salt, header);
        record.put(chunk);
        record.put(new byte[recordBytes - record.position()]).flip();
        while (record.hasRemaining()) {
            channel.write(record);
        }
        writtenBytes += recordBytes;
    }

    /** Makes the chunks durable and gives them an index. */
    void finish() throws IOException {
        endExtent();
        try (Extents all = Extents.open(directory.resolve("extents"))) {
            ChunkIndex index = Recovery.run(directory.resolve("index"), all, settings).index();
            index.flush(true);
            index.close();
        }
    }

    private void endExtent() throws IOException {
        if (channel != null) {
            channel.force(true);
        }
        close();
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
            channel = null;
        }
    }
}
