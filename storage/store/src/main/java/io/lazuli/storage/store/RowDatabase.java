package io.lazuli.storage.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * One group's ordered rows on this node: a RocksDB whose content can be replaced whole. It owns {@code directory}:
 *
 * <pre>
 * current      the name of the generation that counts
 * rows-N/      a RocksDB; generations other than the current one are leftovers of a crash and deleted on opening
 * </pre>
 *
 * <p>RocksDB's write-ahead log is off: after a crash the content is that of some earlier moment, whole up to the batch,
 * because everything is in one column family. Reads, writes and closing may come from any threads: a read-write lock keeps a
 * closed RocksDB from ever being touched, which would crash the process.
 */
final class RowDatabase implements AutoCloseable {

    /** Each keeps on the disk what has been deleted or replaced since. */
    static final int MAX_CHECKPOINTS = 8;

    private static final String CURRENT = "current";
    private static final String GENERATION = "rows-";
    private static final String CHECKPOINT = "checkpoint";
    private static final String FILE_BYTES_PROPERTY = "rocksdb.total-sst-files-size";
    /** To rewrite a database of this size takes seconds. */
    private static final long SMALL_BYTES = 1L << 30;
    private static final Executor NEXT_SWEEP = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    private final Path directory;
    private final RocksResources resources;
    private final WriteOptions writeOptions = new WriteOptions().setDisableWAL(true);
    private final ReadOptions pointReads = new ReadOptions();
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final Lock use = lock.readLock();
    private final Lock exchange = lock.writeLock();
    private RocksDB rocks;
    private int generation;
    /** Used under the lock. */
    private final ReadSnapshots<Snapshot> snapshots = new ReadSnapshots<>(snapshot -> rocks.releaseSnapshot(snapshot));
    /** By their numbers. Used under the lock. */
    private final ReadSnapshots<Frozen> checkpoints =
            new ReadSnapshots<>(frozen -> rocks.releaseSnapshot(frozen.moment), RowCheckpoint.LEASE.toNanos());
    private final AtomicBoolean sweepPlanned = new AtomicBoolean();
    private long firstSnapshotId = newFirstSnapshotId();

    private RowDatabase(Path directory, RocksResources resources, RocksDB rocks, int generation) {
        this.directory = directory;
        this.resources = resources;
        this.rocks = rocks;
        this.generation = generation;
    }

    static RowDatabase open(Path directory, RocksResources resources) throws IOException {
        DurableFiles.createDirectory(directory);
        Path pointer = directory.resolve(CURRENT);
        int generation = 1;
        if (Files.exists(pointer)) {
            generation = Integer.parseInt(Files.readString(pointer).strip().substring(GENERATION.length()));
        }
        for (Path leftover : DurableFiles.list(directory)) {
            boolean current = Files.exists(pointer) && leftover.getFileName().toString().equals(GENERATION + generation);
            if (Files.isDirectory(leftover) && !current) {
                DurableFiles.deleteTree(leftover);
            }
        }
        RocksDB rocks = openRocks(directory.resolve(GENERATION + generation), resources);
        if (!Files.exists(pointer)) {
            DurableFiles.replace(pointer, GENERATION + generation);
        }
        return new RowDatabase(directory, resources, rocks, generation);
    }

    private record Frozen(long snapshot, Snapshot moment) {}

    /** What a reader sees. */
    interface View {

        /** The value, or null. */
        byte[] get(byte[] key);

        /** Rows with {@code from <= key < to}; see {@link RowRange} for the limits. Keys are whole. */
        RowPage scan(byte[] from, byte[] to, int maxRows, int maxBytes, boolean reverse);
    }

    /** See {@link View#get}. */
    byte[] get(byte[] key) {
        use.lock();
        try {
            return opened().get(pointReads, key);
        } catch (RocksDBException e) {
            throw failed("read", e);
        } finally {
            use.unlock();
        }
    }

    /** See {@link View#scan}. */
    RowPage scan(byte[] from, byte[] to, int maxRows, int maxBytes, boolean reverse) {
        use.lock();
        try (ReadOptions options = new ReadOptions()) {
            return scan(options, from, to, maxRows, maxBytes, reverse);
        } finally {
            use.unlock();
        }
    }

    /** Several reads as of one moment, whatever is written or replaced meanwhile. */
    <T> T atOneMoment(Function<View, T> reading) {
        use.lock();
        try {
            Snapshot moment = opened().getSnapshot();
            try {
                return read(moment, reading);
            } finally {
                rocks.releaseSnapshot(moment);
            }
        } finally {
            use.unlock();
        }
    }

    /** As {@link #atOneMoment}, and keeps that moment for {@link #atKeptSnapshot}. The reader is told its id. */
    <T> T atNewSnapshot(BiFunction<View, Long, T> reading) {
        use.lock();
        try {
            Snapshot now = opened().getSnapshot();
            long id = firstSnapshotId + now.getSequenceNumber();
            return snapshots.keepAndRead(id, now, System.nanoTime(), kept -> read(kept, rows -> reading.apply(rows, id)));
        } finally {
            use.unlock();
            planSweep();
        }
    }

    /** Empty if that snapshot is not kept here. */
    <T> Optional<T> atKeptSnapshot(long id, Function<View, T> reading) {
        use.lock();
        try {
            return snapshots.read(id, System.nanoTime(), kept -> read(kept, reading));
        } finally {
            use.unlock();
        }
    }

    /**
     * Keeps the present moment for {@link #atCheckpoint}, unless a checkpoint of this number is kept.
     *
     * @return the id of its snapshot. It tells the checkpoint from one that a late copy of this call makes after it has ended
     */
    long checkpoint(long number) {
        use.lock();
        try {
            Snapshot now = opened().getSnapshot();
            Frozen frozen = new Frozen(firstSnapshotId + now.getSequenceNumber(), now);
            return checkpoints.keepIfRoom(number, frozen, MAX_CHECKPOINTS, System.nanoTime())
                    .orElseThrow(() -> new StoreUnavailableException(MAX_CHECKPOINTS + " checkpoints are in use already", true))
                    .snapshot;
        } finally {
            use.unlock();
            planSweep();
        }
    }

    /** Renews its lease. Empty if it has ended. */
    <T> Optional<T> atCheckpoint(long number, long snapshot, Function<View, T> reading) {
        use.lock();
        try {
            return checkpoints.read(number, System.nanoTime(),
                    kept -> kept.snapshot == snapshot ? read(kept.moment, reading) : null);
        } finally {
            use.unlock();
        }
    }

    void releaseCheckpoint(long number) {
        use.lock();
        try {
            checkpoints.drop(number);
        } finally {
            use.unlock();
        }
    }

    private void dropSnapshots() {
        snapshots.dropAll();
        checkpoints.dropAll();
    }

    private <T> T read(Snapshot moment, Function<View, T> reading) {
        try (ReadOptions options = new ReadOptions().setSnapshot(moment)) {
            return reading.apply(new MomentView(options));
        }
    }

    /** Random, because the same sequence number means other rows in another replica, or after a restart. */
    private static long newFirstSnapshotId() {
        return new SecureRandom().nextLong(1, Long.MAX_VALUE / 2);
    }

    private void planSweep() {
        if (sweepPlanned.compareAndSet(false, true)) {
            NEXT_SWEEP.execute(this::sweep);
        }
    }

    private void sweep() {
        sweepPlanned.set(false);
        dropIdle(System.nanoTime());
    }

    void dropIdle(long nowNanos) {
        use.lock();
        try {
            boolean snapshotsLeft = snapshots.dropIdle(nowNanos);
            if (checkpoints.dropIdle(nowNanos) || snapshotsLeft) {
                planSweep();
            }
        } finally {
            use.unlock();
        }
    }

    /** To be called under the lock, with options of its own. */
    private RowPage scan(ReadOptions options, byte[] from, byte[] to, int maxRows, int maxBytes, boolean reverse) {
        try (Slice lower = new Slice(from);
                Slice upper = new Slice(to);
                RocksIterator rows = opened().newIterator(options.setIterateLowerBound(lower).setIterateUpperBound(upper))) {
            List<Row> page = new ArrayList<>(Math.min(maxRows, 64));
            long bytes = 0;
            if (reverse) {
                rows.seekToLast();
            } else {
                rows.seekToFirst();
            }
            while (rows.isValid() && page.size() < maxRows && bytes < maxBytes) {
                Row row = new Row(rows.key(), rows.value());
                bytes += row.key().length + row.value().length;
                if (bytes > maxBytes && !page.isEmpty()) {
                    break;
                }
                page.add(row);
                if (reverse) {
                    rows.prev();
                } else {
                    rows.next();
                }
            }
            boolean more = rows.isValid();
            rows.status();
            return new RowPage(page, more);
        } catch (RocksDBException e) {
            throw failed("scan", e);
        }
    }

    void write(WriteBatch batch) {
        use.lock();
        try {
            opened().write(writeOptions, batch);
        } catch (RocksDBException e) {
            throw failed("write", e);
        } finally {
            use.unlock();
        }
    }

    /** Writes a whole, durable copy of the present content into an existing empty directory. */
    void save(Path target) throws IOException {
        Path checkpointed = directory.resolve(CHECKPOINT);
        DurableFiles.deleteTree(checkpointed);
        use.lock();
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
            opened().flush(flush);
            try (Checkpoint checkpoint = Checkpoint.create(opened())) {
                checkpoint.createCheckpoint(checkpointed.toString());
            }
        } catch (RocksDBException e) {
            throw new IOException("cannot copy the rows in " + directory, e);
        } finally {
            use.unlock();
        }
        DurableFiles.copyDatabase(checkpointed, target);
        DurableFiles.deleteTree(checkpointed);
    }

    /**
     * Rewrites files so that the room of deleted rows comes free: the whole database if there is room for that, else what {@code ranges} cover, beside what
     * RocksDB compacts by itself because many rows in it were deleted. Takes as long as that takes.
     */
    void compact(List<DeletedRanges.Range> ranges, long roomBytes) throws IOException {
        use.lock();
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(true);
                CompactRangeOptions options = new CompactRangeOptions().setExclusiveManualCompaction(false)) {
            // They would keep deleted rows on the disk.
            dropSnapshots();
            opened().flush(flush);
            if (opened().getLongProperty(FILE_BYTES_PROPERTY) <= Math.min(SMALL_BYTES, roomBytes)) {
                opened().compactRange(null, null, null, options);
                return;
            }
            for (DeletedRanges.Range range : ranges) {
                opened().compactRange(null, range.from(), range.to(), options);
            }
        } catch (RocksDBException e) {
            throw new IOException("cannot compact the rows in " + directory, e);
        } finally {
            use.unlock();
        }
    }

    /** Replaces the content by a copy that {@link #save} made. A crash at any moment leaves the old or the new. */
    void replace(Path source) throws IOException {
        int next = generation + 1;
        Path fresh = directory.resolve(GENERATION + next);
        DurableFiles.deleteTree(fresh);
        DurableFiles.createDirectory(fresh);
        DurableFiles.copyDatabase(source, fresh);
        RocksDB replacement = openRocks(fresh, resources);
        Path old = directory.resolve(GENERATION + generation);
        exchange.lock();
        try {
            if (rocks == null) {
                replacement.close();
                throw new IOException("the replica in " + directory + " is closed");
            }
            DurableFiles.replace(directory.resolve(CURRENT), GENERATION + next);
            dropSnapshots();
            firstSnapshotId = newFirstSnapshotId();
            rocks.close();
            rocks = replacement;
            generation = next;
        } finally {
            exchange.unlock();
        }
        DurableFiles.deleteTree(old);
    }

    @Override
    public void close() {
        exchange.lock();
        try {
            if (rocks != null) {
                dropSnapshots();
                rocks.close();
                rocks = null;
                writeOptions.close();
                pointReads.close();
            }
        } finally {
            exchange.unlock();
        }
    }

    /** Used under the lock. */
    private final class MomentView implements View {

        private final ReadOptions options;

        private MomentView(ReadOptions options) {
            this.options = options;
        }

        @Override
        public byte[] get(byte[] key) {
            try {
                return opened().get(options, key);
            } catch (RocksDBException e) {
                throw failed("read", e);
            }
        }

        @Override
        public RowPage scan(byte[] from, byte[] to, int maxRows, int maxBytes, boolean reverse) {
            try (ReadOptions ofScan = new ReadOptions(options)) {
                return RowDatabase.this.scan(ofScan, from, to, maxRows, maxBytes, reverse);
            }
        }
    }

    /** Numeric properties of RocksDB by their names; none if it is closed. */
    Map<String, Long> properties(Set<String> names) {
        use.lock();
        try {
            Map<String, Long> values = new HashMap<>();
            if (rocks != null) {
                for (String name : names) {
                    values.put(name, rocks.getLongProperty(name));
                }
            }
            return values;
        } catch (RocksDBException e) {
            throw new IllegalStateException("cannot read the properties of " + directory, e);
        } finally {
            use.unlock();
        }
    }

    private RocksDB opened() {
        if (rocks == null) {
            throw new StoreUnavailableException("the replica is closed", true);
        }
        return rocks;
    }

    private static RocksDB openRocks(Path directory, RocksResources resources) throws IOException {
        try {
            return RocksDB.open(resources.options(), directory.toString());
        } catch (RocksDBException e) {
            throw new IOException("cannot open the rows in " + directory, e);
        }
    }

    private IllegalStateException failed(String what, RocksDBException e) {
        return new IllegalStateException("cannot " + what + " rows in " + directory, e);
    }
}
