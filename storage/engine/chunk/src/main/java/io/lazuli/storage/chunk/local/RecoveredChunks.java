package io.lazuli.storage.chunk.local;

import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.Slices;
import io.lazuli.storage.model.ChunkRun;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * One undamaged copy of each chunk in the directories of nodes that do not run. Only their extents are read, and no file
 * there changes. The ids are kept on disk, so memory does not grow with them. For one thread; everything blocks.
 */
public final class RecoveredChunks implements AutoCloseable {

    private static final byte FOUND = 'f';

    /** @param damagedCopies that were passed over while no good copy was known */
    public record Tally(long chunks, long bytes, long damagedCopies, int highestGroup) {}

    private final LocalSettings settings;
    private final IndexDatabase found;
    private final Optional<Path> target;
    private final ByteBuffer chunk = ByteBuffer.allocateDirect(ChunkRun.CHUNK_BYTES);
    private final ByteBuffer record = ByteBuffer.allocateDirect(RecordFormat.recordBytes(ChunkRun.CHUNK_BYTES));
    private Extents extents;
    private Extent extent;
    private FileChannel written;
    private Tally tally = new Tally(0, 0, 0, 0);

    /**
     * @param scratch a directory that is of no use afterwards
     * @param target becomes the directory of a {@link DiskChunks}; empty if the chunks are only counted
     */
    public RecoveredChunks(Path scratch, Optional<Path> target, LocalSettings settings) throws IOException {
        this.settings = settings;
        this.target = target;
        try {
            this.found = new IndexDatabase(Files.createDirectories(scratch), settings);
        } catch (RocksDBException e) {
            throw new IOException("cannot make an index in " + scratch, e);
        }
    }

    /**
     * Takes what is new in the directory of a node's chunks.
     *
     * @return extents that could not be opened
     */
    public List<Path> add(Path directory) throws IOException {
        Path files = directory.resolve("extents");
        if (!Files.isDirectory(files)) {
            return List.of();
        }
        Stream.Builder<Path> unreadable = Stream.builder();
        try (Stream<Path> all = Files.list(files)) {
            for (Path file : all.sorted().toList()) {
                Extent source = Extent.of(file, 0);
                if (source != null && !add(source)) {
                    unreadable.add(file);
                }
            }
        }
        return unreadable.build().toList();
    }

    private boolean add(Extent source) throws IOException {
        FileChannel channel;
        try {
            channel = FileChannel.open(source.path, StandardOpenOption.READ);
        } catch (IOException e) {
            return false;
        }
        try (channel) {
            ExtentScan scan = new ExtentScan(channel, source.salt, 0);
            for (ExtentScan.Found next = scan.next(); next != null; next = scan.next()) {
                if (holds(next.header().id())) {
                    continue;
                }
                if (readWhole(channel, next)) {
                    keep(next.header());
                } else {
                    tally = new Tally(tally.chunks, tally.bytes, tally.damagedCopies + 1, tally.highestGroup);
                }
            }
        }
        return true;
    }

    private boolean readWhole(FileChannel channel, ExtentScan.Found at) {
        chunk.clear().limit(at.header().lengthBytes());
        try {
            Extent.read(channel, chunk, at.offset() + at.header().bytes());
        } catch (IOException e) {
            return false;
        }
        return Slices.match(chunk.flip(), at.header().checksums(), 0);
    }

    private void keep(RecordFormat.Header header) throws IOException {
        if (target.isPresent()) {
            append(header);
        }
        try (WriteBatch batch = new WriteBatch()) {
            batch.put(IndexEntry.key(FOUND, header.id()), new byte[0]);
            found.write(batch);
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
        tally = new Tally(tally.chunks + 1, tally.bytes + header.lengthBytes(), tally.damagedCopies,
                Math.max(tally.highestGroup, header.id().group()));
    }

    private void append(RecordFormat.Header header) throws IOException {
        int recordBytes = RecordFormat.recordBytes(header.lengthBytes());
        if (written == null || written.position() + recordBytes > settings.extentBytes()) {
            endExtent();
            extent = extents().create();
            written = FileChannel.open(extent.path, StandardOpenOption.WRITE);
        }
        RecordFormat.encodeHeader(record.clear(), extent.salt, header);
        record.put(chunk);
        record.put(new byte[recordBytes - record.position()]).flip();
        while (record.hasRemaining()) {
            written.write(record);
        }
    }

    private Extents extents() throws IOException {
        if (extents == null) {
            extents = Extents.open(target.orElseThrow().resolve("extents"));
        }
        return extents;
    }

    private void endExtent() throws IOException {
        if (written != null) {
            written.force(true);
            written.close();
            written = null;
        }
    }

    public boolean holds(ChunkId id) {
        return found.get(IndexEntry.key(FOUND, id)) != null;
    }

    public Tally tally() {
        return tally;
    }

    /** Makes the target durable and gives it an index. */
    public void finish() throws IOException {
        endExtent();
        Path directory = target.orElseThrow();
        try (Extents all = Extents.open(directory.resolve("extents"))) {
            ChunkIndex index = Recovery.run(directory.resolve("index"), all, settings).index();
            index.flush(true);
            index.close();
        }
    }

    @Override
    public void close() throws IOException {
        found.close();
        if (written != null) {
            written.close();
        }
    }
}
