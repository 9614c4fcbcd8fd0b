package io.lazuli.storage.store.rows;

import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.MalformedEntryException;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowsRead;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.storage.store.access.PointReads;
import io.lazuli.storage.store.format.EntryFormat;
import io.lazuli.storage.store.format.ItemResult;
import io.lazuli.storage.store.format.PartitionPrefix;
import io.lazuli.storage.store.format.WriterRow;
import io.lazuli.storage.store.raft.RaftStateMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * What a group replicates: rows, who may write them, and the index up to which the log is applied, all in one
 * {@link RowDatabase}. A run of entries is gathered into one RocksDB batch, which carries the applied index with it, so that
 * what a crash leaves is the state after some entry, and replay continues behind exactly that one.
 *
 * <pre>
 * key 00                        applied index: version(1)=1 index(8)
 * key 01 prefix                 the partition's writer ({@link WriterRow})
 * key row-space relative-key    a row ({@link PartitionPrefix}; its first byte is a letter)
 * </pre>
 *
 * <p>Fencing and the order of a writer's batches are decided here, where all replicas agree, and not in front of the log. A
 * batch of an older epoch is refused; one that was applied before is answered as applied without being applied again; one
 * whose predecessor is missing is refused. See DESIGN.md.
 *
 * <p>Bounded: {@value #MAX_CACHED_WRITERS} writers are cached; what is gathered, by the length of a run. Reads may come from any thread and see what
 * {@link #flushApplied} has written.
 */
public final class RowStateMachine implements RaftStateMachine, AutoCloseable {

    private static final byte VERSION = 1;
    public static final byte[] APPLIED_KEY = {0};
    private static final byte WRITERS = 1;
    private static final RowPage NO_ROWS = new RowPage(List.of(), false);
    private static final int MAX_CACHED_WRITERS = 50_000;

    private interface Scan {

        RowPage scan(byte[] from, byte[] to, int maxRows, int maxBytes, boolean reverse);
    }

    /** Told when this replica begins or ceases to lead; on the group's thread. */
    public interface LeadershipListener {

        void onLeadership(boolean leading, long term);
    }

    private final RowDatabase database;
    private final LeadershipListener listener;
    /** A cache that only the group's thread changes; others read epochs from it. */
    private final Map<PartitionPrefix, WriterRow> writers = new ConcurrentHashMap<>();
    private final Set<PartitionPrefix> changedWriters = new HashSet<>();
    private final WriteBatch gathered = new WriteBatch();
    private final CounterCache counters;
    private final DeletedRanges deleted = new DeletedRanges();
    private final EntryFormat.Visitor applier = new Applier();
    private final RowDigests digests;
    private boolean digestWanted;
    private ByteBuffer results;
    private long gatheredIndex;
    private volatile long appliedIndex;

    public RowStateMachine(RowDatabase database, LeadershipListener listener) {
        this.database = database;
        this.listener = listener;
        this.digests = new RowDigests(database);
        this.counters = new CounterCache(database::get);
        readAppliedIndex();
    }

    @Override
    public long appliedIndex() {
        return appliedIndex;
    }

    @Override
    public byte[] apply(long index, ByteBuffer entry) {
        if (index <= gatheredIndex) {
            throw new IllegalStateException("entry " + index + " comes after entry " + gatheredIndex);
        }
        results = ByteBuffer.allocate(EntryFormat.itemCount(entry) * ItemResult.BYTES);
        EntryFormat.read(entry, applier);
        gatheredIndex = index;
        if (digestWanted) {
            digestWanted = false;
            flushApplied();
            digests.begin(index);
        }
        byte[] answer = results.array();
        results = null;
        return answer;
    }

    @Override
    public void flushApplied() {
        if (gatheredIndex == appliedIndex) {
            return;
        }
        try {
            for (PartitionPrefix partition : changedWriters) {
                gathered.put(writerKey(partition), writers.get(partition).encode());
            }
            gathered.put(APPLIED_KEY, encodeIndex(gatheredIndex));
        } catch (RocksDBException e) {
            throw new IllegalStateException(e);
        }
        database.write(gathered);
        gathered.clear();
        changedWriters.clear();
        counters.written();
        appliedIndex = gatheredIndex;
        if (writers.size() > MAX_CACHED_WRITERS) {
            writers.clear();
        }
    }

    @Override
    public void saveSnapshot(Path directory) throws IOException {
        flushApplied();
        database.save(directory);
    }

    @Override
    public void loadSnapshot(Path directory) throws IOException {
        gathered.clear();
        changedWriters.clear();
        counters.clear();
        database.replace(directory);
        writers.clear();
        readAppliedIndex();
    }

    @Override
    public void onLeadership(boolean leading, long term) {
        listener.onLeadership(leading, term);
    }

    @Override
    public boolean isDamaged() {
        return database.damage().isPresent();
    }

    @Override
    public void verifySnapshotFile(Path file) throws IOException {
        try {
            RowFiles.verifyTable(file);
        } catch (DamagedFileException e) {
            // The next snapshot would link the same file.
            database.verifyFileNamed(file.getFileName());
            throw e;
        }
    }

    @Override
    public void verifySnapshot(Path directory, long expectedIndex) throws IOException {
        RowFiles.verifySnapshot(directory, expectedIndex);
    }

    @Override
    public String answer(String question) {
        return digests.answer(question, appliedIndex);
    }

    public RowDigests digests() {
        return digests;
    }

    /** The partition's newest epoch if it need not be read from the database, else -1. */
    public long cachedEpoch(PartitionPrefix partition) {
        WriterRow writer = writers.get(partition);
        return writer == null ? -1 : writer.epoch();
    }

    public long epoch(PartitionPrefix partition) {
        WriterRow writer = writers.get(partition);
        return (writer == null ? readWriter(partition) : writer).epoch();
    }

    /** The row's value, or null. */
    public byte[] get(PartitionPrefix partition, byte[] key) {
        return database.get(partition.rowKey(key));
    }

    public RowsRead read(PartitionPrefix partition, RowsWanted wanted) {
        return wanted.snapshot() == RowsWanted.NO_SNAPSHOT
                ? database.atOneMoment(rows -> read(rows, partition, wanted))
                : database.atNewSnapshot((rows, id) -> read(rows, partition, wanted).ofSnapshot(id));
    }

    /** Empty if the snapshot that is wanted is not kept here. */
    public Optional<RowsRead> readKept(PartitionPrefix partition, RowsWanted wanted) {
        return database.atKeptSnapshot(wanted.snapshot(), rows -> read(rows, partition, wanted).ofSnapshot(wanted.snapshot()));
    }

    /** All as of one moment. As many of the first reads as hold {@link StoreLimits#MAX_READ_BYTES} together, at least one. */
    public List<RowsRead> readKeys(List<PointReads.Wanted> reads) {
        return database.atOneMoment(moment -> {
            RowDatabase.View rows = new MemoizedView(moment);
            List<RowsRead> done = new ArrayList<>(reads.size());
            long bytes = 0;
            for (PointReads.Wanted wanted : reads) {
                RowsRead read = read(rows, PartitionPrefix.of(wanted.partition()), new RowsWanted(Optional.empty(), wanted.keys()));
                bytes += read.values().stream().mapToLong(value -> value.map(found -> found.length).orElse(0)).sum();
                if (bytes > StoreLimits.MAX_READ_BYTES && !done.isEmpty()) {
                    break;
                }
                done.add(read);
            }
            return done;
        });
    }

    public static RowsRead read(RowDatabase.View rows, PartitionPrefix partition, RowsWanted wanted) {
        RowPage page = wanted.range().map(range -> scan(rows::scan, partition, range)).orElse(NO_ROWS);
        List<Optional<byte[]>> values = new ArrayList<>(wanted.keys().size());
        int bytes = 0;
        for (byte[] key : wanted.keys()) {
            if (bytes >= StoreLimits.MAX_READ_BYTES) {
                break;
            }
            byte[] value = rows.get(partition.rowKey(key));
            values.add(Optional.ofNullable(value));
            bytes += value == null ? 0 : value.length;
        }
        return new RowsRead(page, values);
    }

    public RowPage scan(PartitionPrefix partition, RowRange range) {
        return scan(database::scan, partition, range);
    }

    private static RowPage scan(Scan rows, PartitionPrefix partition, RowRange range) {
        byte[] from = partition.rowKey(range.fromInclusive());
        byte[] to = range.toExclusive() == null ? partition.end() : partition.rowKey(range.toExclusive());
        if (Arrays.compareUnsigned(from, to) >= 0) {
            return NO_ROWS;
        }
        RowPage page = rows.scan(from, to, range.maxRows(), range.maxBytes(), range.reverse());
        return new RowPage(
                page.rows().stream().map(row -> new Row(partition.relativeKey(row.key()), row.value())).toList(), page.more());
    }

    /** Names, as of {@link RowStore#partitions}: leaps from one partition's first row to the next one's. */
    public List<String> partitions(PartitionKind kind, String afterName, int max) {
        return database.atOneMoment(rows -> partitions(rows, kind, afterName, max));
    }

    public static List<String> partitions(RowDatabase.View rows, PartitionKind kind, String afterName, int max) {
        byte[] end = PartitionPrefix.endOf(kind);
        List<String> names = new ArrayList<>();
        String last = afterName;
        while (names.size() < max) {
            List<Row> first = rows.scan(PartitionPrefix.behind(kind, last), end, 1, 1, false).rows();
            if (first.isEmpty()) {
                break;
            }
            last = PartitionPrefix.nameIn(first.getFirst().key());
            names.add(last);
        }
        return names;
    }

    /** For checkpoints. */
    public RowDatabase database() {
        return database;
    }

    /** Gives back the room of what was deleted since the last call; blocks, while others read and write. */
    public void reclaim(long roomBytes) throws IOException {
        DeletedRanges.Deleted rows = deleted.take();
        if (rows.any()) {
            try {
                database.compact(rows.ranges(), roomBytes);
            } catch (IOException e) {
                deleted.putBack(rows);
                throw e;
            }
        }
    }

    /** See {@link RowDatabase#startCompaction}. */
    public void startCompaction() {
        database.startCompaction();
    }

    public Map<String, Long> properties(Set<String> names) {
        return database.properties(names);
    }

    /** Only when no thread applies any more. */
    @Override
    public void close() {
        database.close();
        gathered.close();
    }

    private void readAppliedIndex() {
        byte[] value = database.get(APPLIED_KEY);
        appliedIndex = value == null ? 0 : decodeIndex(value);
        gatheredIndex = appliedIndex;
    }

    private WriterRow readWriter(PartitionPrefix partition) {
        byte[] value = database.get(writerKey(partition));
        return value == null ? WriterRow.UNCLAIMED : WriterRow.decode(value);
    }

    /** On the group's thread: what the entries so far, gathered ones included, make of the partition's writer. */
    private WriterRow writerNow(PartitionPrefix partition) {
        WriterRow writer = writers.get(partition);
        return writer == null ? readWriter(partition) : writer;
    }

    private void changeWriter(PartitionPrefix partition, WriterRow writer) {
        writers.put(partition, writer);
        changedWriters.add(partition);
    }

    public static byte[] encodeIndex(long index) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(VERSION).putLong(index).array();
    }

    public static long decodeIndex(byte[] value) {
        if (value.length != 1 + Long.BYTES || value[0] != VERSION) {
            throw new MalformedEntryException("an applied-index row of " + value.length + " bytes");
        }
        return ByteBuffer.wrap(value, 1, Long.BYTES).getLong();
    }

    private static byte[] writerKey(PartitionPrefix partition) {
        byte[] prefix = partition.bytes();
        byte[] key = new byte[1 + prefix.length];
        key[0] = WRITERS;
        System.arraycopy(prefix, 0, key, 1, prefix.length);
        return key;
    }

    private final class Applier implements EntryFormat.Visitor {

        /** Whether the batch being applied changes counters as rows. */
        private boolean ofCounters;

        @Override
        public void claim(PartitionPrefix partition) {
            digestWanted |= partition.equals(RowDigests.PREFIX);
            long epoch = writerNow(partition).epoch() + 1;
            changeWriter(partition, new WriterRow(epoch, 0));
            ItemResult.write(results, ItemResult.Kind.CLAIMED, epoch);
        }

        @Override
        public boolean batch(PartitionPrefix partition, long epoch, long sequence) {
            WriterRow writer = writerNow(partition);
            if (epoch != writer.epoch()) {
                ItemResult.write(results, ItemResult.Kind.FENCED, writer.epoch());
                return false;
            }
            if (sequence <= writer.sequence()) {
                ItemResult.write(results, ItemResult.Kind.APPLIED, 0);
                return false;
            }
            if (sequence > writer.sequence() + 1) {
                ItemResult.write(results, ItemResult.Kind.OUT_OF_ORDER, writer.sequence());
                return false;
            }
            changeWriter(partition, new WriterRow(epoch, sequence));
            ofCounters = partition.equals(PartitionPrefix.COUNTERS);
            ItemResult.write(results, ItemResult.Kind.APPLIED, 0);
            return true;
        }

        @Override
        public void add(byte[] rowKey, long amount) {
            put(rowKey, counters.add(rowKey, amount));
        }

        @Override
        public void put(byte[] rowKey, byte[] value) {
            if (ofCounters) {
                counters.set(rowKey, value);
            }
            try {
                gathered.put(rowKey, value);
            } catch (RocksDBException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void delete(byte[] rowKey) {
            if (ofCounters) {
                counters.set(rowKey, null);
            }
            try {
                gathered.delete(rowKey);
                deleted.row();
            } catch (RocksDBException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void deleteRange(byte[] from, byte[] to) {
            if (ofCounters) {
                counters.deleted(from, to);
            }
            try {
                gathered.deleteRange(from, to);
                deleted.range(from, to);
            } catch (RocksDBException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
