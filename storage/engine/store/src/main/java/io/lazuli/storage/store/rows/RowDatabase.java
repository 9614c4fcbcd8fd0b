package io.lazuli.storage.store.rows;

import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowCheckpoint;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.storage.store.files.StoredFiles;
import java.io.IOException;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One group's ordered rows on this node: a RocksDB whose content can be replaced whole. It owns a {@link RowDirectory}.
 *
 * <p>RocksDB's write-ahead log is off: after a crash the content is that of some earlier moment, whole up to the batch,
 * because everything is in one column family. Reads, writes and closing may come from any threads: a read-write lock keeps a
 * closed RocksDB from ever being touched, which would crash the process.
 */
public final class RowDatabase implements AutoCloseable {

    /** Each keeps on the disk what has been deleted or replaced since. */
    static final int MAX_CHECKPOINTS = 8;

    private static final Logger LOG = LoggerFactory.getLogger(RowDatabase.class);
    private static final String BACKGROUND_ERRORS_PROPERTY = "rocksdb.background-errors";
    private static final String CHECKPOINT = "checkpoint";
    private static final String FILE_BYTES_PROPERTY = "rocksdb.total-sst-files-size";
    /** To rewrite a database of this size takes seconds. */
    private static final long SMALL_BYTES = 1L << 30;
    private static final Executor NEXT_SWEEP = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    private final RowDirectory directory;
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
    /** One at most, by its index. Used under the lock. */
    private final ReadSnapshots<Snapshot> digested =
            new ReadSnapshots<>(snapshot -> rocks.releaseSnapshot(snapshot), RowCheckpoint.LEASE.toNanos());
    private final AtomicReference<String> damage = new AtomicReference<>();
    private volatile boolean withoutCopy;
    private volatile boolean readFailed;
    private volatile long verifiedBackgroundErrors;
    private long appliedIndexAtOpening;
    private final AtomicBoolean sweepPlanned = new AtomicBoolean();
    private long firstSnapshotId = newFirstSnapshotId();

    private RowDatabase(RowDirectory directory, RocksResources resources, RocksDB rocks, int generation) {
        this.directory = directory;
        this.resources = resources;
        this.rocks = rocks;
        this.generation = generation;
    }

    public static RowDatabase open(Path directory, RocksResources resources) throws IOException {
        RowDatabase database = openUncompacted(directory, resources, false);
        database.startCompaction();
        return database;
    }

    /**
     * Opens the rows with automatic compaction off until {@link #startCompaction}. RocksDB would start a pending compaction at
     * once. On a full disk that takes the space which the node needs to start.
     *
     * @param mustExist whether the database was opened before
     * @throws DamagedFileException if damage keeps it from opening
     */
    public static RowDatabase openUncompacted(Path path, RocksResources resources, boolean mustExist) throws IOException {
        DurableFiles.ensureDirectory(path);
        RowDirectory directory = new RowDirectory(path);
        boolean exists = mustExist || directory.hasCurrent();
        int generation = exists ? directory.current() : RowDirectory.FIRST_GENERATION;
        Path files = directory.generation(generation);
        // RocksDB would make an empty database in the place of one that lacks a file.
        long appliedIndex = exists ? RowFiles.appliedIndex(files) : 0;
        directory.deleteLeftovers(exists ? Optional.of(files) : Optional.empty());
        String damage = directory.damage().orElse(null);
        RocksDB rocks = openRocks(files, resources.uncompacted());
        if (!exists) {
            directory.makeCurrent(generation);
        }
        RowDatabase opened = new RowDatabase(directory, resources, rocks, generation);
        opened.damage.set(damage);
        opened.appliedIndexAtOpening = appliedIndex;
        return opened;
    }

    /** Switches automatic compaction on, unless the rows are damaged. */
    public void startCompaction() {
        use.lock();
        try {
            if (rocks != null) {
                compactUnlessDamaged();
            }
        } finally {
            use.unlock();
        }
    }

    /** To be called under the lock. RocksDB would refuse all writes after a compaction has met the damage. */
    private synchronized void compactUnlessDamaged() {
        try {
            rocks.setOptions(MutableColumnFamilyOptions.builder().setDisableAutoCompactions(damage.get() != null).build());
        } catch (RocksDBException e) {
            LOG.warn("compaction of the rows in {} may not have been switched: {}", directory, e.toString());
        }
    }

    public long appliedIndexAtOpening() {
        return appliedIndexAtOpening;
    }

    /** What is known to be damaged, until the content is replaced. */
    public Optional<String> damage() {
        return Optional.ofNullable(damage.get());
    }

    /** From now on reads of damaged rows fail for good, so that nobody waits for another replica. */
    public void noteWithoutCopy() {
        withoutCopy = true;
    }

    /** Whether a read, a flush or a compaction has failed since the last {@link #verify} began. */
    public boolean isSuspect() {
        return readFailed || backgroundErrors() > verifiedBackgroundErrors;
    }

    private long backgroundErrors() {
        return properties(Set.of(BACKGROUND_ERRORS_PROPERTY)).getOrDefault(BACKGROUND_ERRORS_PROPERTY, 0L);
    }

    /**
     * Reads all table files, until one is damaged; see {@link #damage}.
     *
     * @param pace is told the bytes of each file, and may block
     */
    public void verify(LongConsumer pace) throws IOException {
        readFailed = false;
        verifiedBackgroundErrors = backgroundErrors();
        for (Path file : liveFiles()) {
            if (damage.get() != null) {
                return;
            }
            verifyFile(file);
            pace.accept(file.toFile().length());
        }
    }

    /** Verifies this database's table file of that name, if it has one. A snapshot shares such files with it. */
    void verifyFileNamed(Path name) throws IOException {
        for (Path file : liveFiles()) {
            if (file.getFileName().equals(name)) {
                verifyFile(file);
            }
        }
    }

    private void verifyFile(Path file) throws IOException {
        try {
            RowFiles.verifyTable(file);
        } catch (IOException failure) {
            use.lock();
            try {
                if (!liveFiles().contains(file)) {
                    LOG.debug("{} was compacted while it was verified", file);
                } else if (failure instanceof DamagedFileException) {
                    noteDamage(failure.getMessage());
                } else {
                    throw failure;
                }
            } finally {
                use.unlock();
            }
        }
    }

    private List<Path> liveFiles() {
        use.lock();
        try {
            Path home = directory.generation(generation);
            return rocks == null ? List.of() : rocks.getLiveFilesMetaData().stream()
                    .map(file -> home.resolve(Path.of(file.fileName()).getFileName())).toList();
        } finally {
            use.unlock();
        }
    }

    /** To be called under the lock. */
    private void noteDamage(String what) {
        if (!damage.compareAndSet(null, what)) {
            return;
        }
        LOG.error("{}", what);
        compactUnlessDamaged();
        try {
            directory.noteDamage(what);
        } catch (IOException e) {
            LOG.warn("the damage in {} cannot be written down, so a restart must find it again: {}", directory, e.toString());
        }
    }

    /** Keeps the present moment for {@link #scanForDigest}, in the place of the one before. */
    void keepForDigest(long index) {
        use.lock();
        try {
            digested.dropAll();
            digested.keepIfRoom(index, opened().getSnapshot(), 1, System.nanoTime());
        } finally {
            use.unlock();
            planSweep();
        }
    }

    /** Leaves the block cache as it is. Empty if that moment is kept no more. */
    Optional<RowPage> scanForDigest(long index, byte[] from, byte[] to, int maxRows, int maxBytes) {
        use.lock();
        try (ReadOptions options = new ReadOptions().setFillCache(false)) {
            return digested.read(
                    index, System.nanoTime(), kept -> scan(options.setSnapshot(kept), from, to, maxRows, maxBytes, false));
        } finally {
            use.unlock();
        }
    }

    void releaseDigest(long index) {
        use.lock();
        try {
            digested.drop(index);
        } finally {
            use.unlock();
        }
    }

    private record Frozen(long snapshot, Snapshot moment) {}

    /** What a reader sees. */
    public interface View {

        /** The value, or null. */
        byte[] get(byte[] key);

        /** Rows with {@code from <= key < to}; see {@link RowRange} for the limits. Keys are whole. */
        RowPage scan(byte[] from, byte[] to, int maxRows, int maxBytes, boolean reverse);
    }

    /** See {@link View#get}. */
    public byte[] get(byte[] key) {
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
    public long checkpoint(long number) {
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
    public <T> Optional<T> atCheckpoint(long number, long snapshot, Function<View, T> reading) {
        use.lock();
        try {
            return checkpoints.read(number, System.nanoTime(),
                    kept -> kept.snapshot == snapshot ? read(kept.moment, reading) : null);
        } finally {
            use.unlock();
        }
    }

    public void releaseCheckpoint(long number) {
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
        digested.dropAll();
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

    public void dropIdle(long nowNanos) {
        use.lock();
        try {
            boolean snapshotsLeft = snapshots.dropIdle(nowNanos) | digested.dropIdle(nowNanos);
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

    public void write(WriteBatch batch) {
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
        Path checkpointed = directory.path().resolve(CHECKPOINT);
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
        RowFiles.copy(checkpointed, target);
        DurableFiles.deleteTree(checkpointed);
    }

    /**
     * Rewrites files so that the room of deleted rows comes free: the whole database if there is room for that, else what
     * {@code ranges} cover, beside what RocksDB compacts by itself because many rows in it were deleted. Takes as long as
     * that takes.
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
        Path fresh = directory.generation(next);
        DurableFiles.deleteTree(fresh);
        DurableFiles.ensureDirectory(fresh);
        RowFiles.copy(source, fresh);
        RocksDB replacement = openRocks(fresh, resources.options());
        Path old = directory.generation(generation);
        exchange.lock();
        try {
            if (rocks == null) {
                replacement.close();
                throw new IOException("the replica in " + directory + " is closed");
            }
            directory.makeCurrent(next);
            dropSnapshots();
            firstSnapshotId = newFirstSnapshotId();
            rocks.close();
            rocks = replacement;
            generation = next;
            damage.set(null);
            withoutCopy = false;
            verifiedBackgroundErrors = 0;
            directory.forgetDamage();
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

    private static RocksDB openRocks(Path directory, Options options) throws IOException {
        try {
            return RocksDB.open(options, directory.toString());
        } catch (RocksDBException e) {
            throw StoredFiles.isCorruption(e)
                    ? new DamagedFileException(directory, e.getMessage())
                    : new IOException("cannot open the rows in " + directory, e);
        }
    }

    /** To be called under the lock. */
    private RuntimeException failed(String what, RocksDBException e) {
        if (StoredFiles.isCorruption(e)) {
            noteDamage(directory + " is damaged: " + e.getMessage());
        }
        String known = damage.get();
        if (known == null) {
            readFailed = true;
            return new IllegalStateException("cannot " + what + " rows in " + directory, e);
        }
        return new StoreUnavailableException(!withoutCopy ? known : known + "; no sound copy is at hand: start the nodes that are"
                + " down, or restore a backup, or keep the sound rows with 'lazuli recover'", false, withoutCopy);
    }
}
