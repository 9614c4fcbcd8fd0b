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
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * One undamaged copy of each chunk in the directories of nodes that do not run. Only their extents are read, and no file
 * there changes. The ids are kept on disk, so memory does not grow with them. For one thread; everything blocks.
 */
public final class RecoveredChunks implements AutoCloseable {

    private static final byte FOUND = 'f';
    private static final byte SURVEYED = 's';
    /** About what a chunk takes in the indexes of a recovery and of its target. */
    private static final int INDEX_BYTES_PER_CHUNK = 256;

    /** @param damagedCopies that were passed over while no good copy was known */
    public record Tally(long chunks, long bytes, long damagedCopies, int highestGroup) {}

    /** What the headers tell. {@code diskBytes} is the room for one copy of each chunk. */
    public record Survey(long diskBytes, int highestGroup) {}

    private interface RecordVisitor {
        void visit(FileChannel channel, ExtentScan.Found record) throws IOException;
    }

    private final LocalSettings settings;
    private final IndexDatabase found;
    private final List<RecoveryTarget> targets = new ArrayList<>();
    private final ByteBuffer chunk = ByteBuffer.allocateDirect(ChunkRun.CHUNK_BYTES);
    private Survey survey = new Survey(0, 0);
    private Tally tally = new Tally(0, 0, 0, 0);

    /** @param scratch a directory that is of no use afterwards */
    public RecoveredChunks(Path scratch, LocalSettings settings) throws IOException {
        this.settings = settings;
        try {
            this.found = new IndexDatabase(Files.createDirectories(scratch), settings);
        } catch (RocksDBException e) {
            throw new IOException("cannot make an index in " + scratch, e);
        }
    }

    /** Reads only the headers in these directories of chunks. */
    public Survey survey(List<Path> directories) throws IOException {
        for (Path directory : directories) {
            scan(directory, (channel, record) -> {
                RecordFormat.Header header = record.header();
                if (found.get(IndexEntry.key(SURVEYED, header.id())) == null) {
                    note(SURVEYED, header.id());
                    survey = new Survey(survey.diskBytes + RecordFormat.recordBytes(header.lengthBytes()) + INDEX_BYTES_PER_CHUNK,
                            Math.max(survey.highestGroup, header.id().group()));
                }
            });
        }
        return survey;
    }

    /** Adds a directory that gets a share of the chunks by its weight. Without any, {@link #add} only counts. */
    public void writeTo(Path directory, long weight) throws IOException {
        targets.add(new RecoveryTarget(directory, weight, settings));
    }

    /**
     * Takes what is new in the directory of a node's chunks.
     *
     * @return extents that could not be opened
     */
    public List<Path> add(Path directory) throws IOException {
        return scan(directory, (channel, record) -> {
            if (holds(record.header().id())) {
                return;
            }
            if (readWhole(channel, record)) {
                keep(record.header());
            } else {
                tally = new Tally(tally.chunks, tally.bytes, tally.damagedCopies + 1, tally.highestGroup);
            }
        });
    }

    private static List<Path> scan(Path directory, RecordVisitor visitor) throws IOException {
        Path files = directory.resolve("extents");
        if (!Files.isDirectory(files)) {
            return List.of();
        }
        Stream.Builder<Path> unreadable = Stream.builder();
        try (Stream<Path> all = Files.list(files)) {
            for (Path file : all.sorted().toList()) {
                Extent source = Extent.of(file, 0);
                if (source != null && !scan(source, visitor)) {
                    unreadable.add(file);
                }
            }
        }
        return unreadable.build().toList();
    }

    private static boolean scan(Extent source, RecordVisitor visitor) throws IOException {
        FileChannel channel;
        try {
            channel = FileChannel.open(source.path, StandardOpenOption.READ);
        } catch (IOException e) {
            return false;
        }
        try (channel) {
            ExtentScan scan = new ExtentScan(channel, source.salt, 0);
            for (ExtentScan.Found next = scan.next(); next != null; next = scan.next()) {
                visitor.visit(channel, next);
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
        if (!targets.isEmpty()) {
            Collections.min(targets, Comparator.comparingDouble(target -> target.loadWith(header.lengthBytes())))
                    .append(header, chunk);
        }
        note(FOUND, header.id());
        tally = new Tally(tally.chunks + 1, tally.bytes + header.lengthBytes(), tally.damagedCopies,
                Math.max(tally.highestGroup, header.id().group()));
    }

    private void note(byte kind, ChunkId id) throws IOException {
        try (WriteBatch batch = new WriteBatch()) {
            batch.put(IndexEntry.key(kind, id), new byte[0]);
            found.write(batch);
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    public boolean holds(ChunkId id) {
        return found.get(IndexEntry.key(FOUND, id)) != null;
    }

    public Tally tally() {
        return tally;
    }

    /** Makes the targets durable and gives each an index. */
    public void finish() throws IOException {
        for (RecoveryTarget target : targets) {
            target.finish();
        }
    }

    @Override
    public void close() throws IOException {
        found.close();
        for (RecoveryTarget target : targets) {
            target.close();
        }
    }
}
