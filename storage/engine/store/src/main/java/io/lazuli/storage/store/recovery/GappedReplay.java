package io.lazuli.storage.store.recovery;

import io.lazuli.storage.store.format.EntryFormat;
import io.lazuli.storage.store.format.PartitionPrefix;
import io.lazuli.storage.store.format.WriterRow;
import io.lazuli.storage.store.rows.CounterCache;
import io.lazuli.storage.store.rows.RowDatabase;
import io.lazuli.storage.store.rows.RowStateMachine;
import io.lazuli.storage.store.salvage.KeyRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Applies a log with holes, or a log to rows that have lost their writers. {@link RowStateMachine} would refuse every batch
 * behind a missing one. Here a partition's first batch behind a hole is applied all the same, since a batch says what rows
 * become, whatever they were. Fenced and repeated batches are still refused. Only what the missing ones wrote is wrong then,
 * and {@link #hit} tells in which partitions. Holds the writers of all partitions that it meets. For one thread.
 */
final class GappedReplay implements EntryFormat.Visitor, AutoCloseable {

    private static final int NEVER = -1;

    /**
     * @param holes how many had been passed when its last batch was applied, or {@link #NEVER} if that batch is not known
     * @param claimed whether it had a writer before and was claimed since, which hides whether batches are missing
     */
    private record Writer(WriterRow row, int holes, boolean claimed) {}

    private final RowDatabase database;
    private final Predicate<byte[]> trusted;
    private final List<KeyRange> changeable;
    private final boolean again;
    private final Map<PartitionPrefix, Writer> writers = new HashMap<>();
    private final List<KeyRange> hit = new ArrayList<>();
    private final WriteBatch gathered = new WriteBatch();
    private final CounterCache counters;
    private boolean ofCounters;
    private int holes;

    private GappedReplay(RowDatabase database, Predicate<byte[]> trusted, List<KeyRange> changeable, boolean again) {
        this.database = database;
        this.trusted = trusted;
        this.changeable = changeable;
        this.again = again;
        this.counters = new CounterCache(database::get);
    }

    /** For entries that the rows have not applied. @param trusted tells by its key whether a writer's row is right */
    static GappedReplay onward(RowDatabase database, Predicate<byte[]> trusted) {
        return new GappedReplay(database, trusted, List.of(KeyRange.ALL), false);
    }

    /** For entries that the rows had applied: brings back what they wrote in {@code lost}, and changes nothing else. */
    static GappedReplay again(RowDatabase database, List<KeyRange> lost) {
        return new GappedReplay(database, key -> false, lost, true);
    }

    /** Entries are missing before the next one. */
    void hole() {
        holes++;
    }

    void apply(ByteBuffer entry) {
        EntryFormat.read(entry, this);
        write();
    }

    /** The row spaces in which batches were applied although earlier ones are missing, or may be. */
    List<KeyRange> hit() {
        return List.copyOf(hit);
    }

    /** Stores the writers and the applied index. */
    void finish(long index) {
        writers.forEach((partition, writer) -> {
            if (writer.row.epoch() >= stored(partition).epoch()) {
                change(() -> gathered.put(writerKey(partition), writer.row.encode()));
            }
        });
        change(() -> gathered.put(RowStateMachine.APPLIED_KEY, RowStateMachine.encodeIndex(index)));
        write();
    }

    @Override
    public void claim(PartitionPrefix partition) {
        Writer writer = writer(partition);
        writers.put(partition, new Writer(
                new WriterRow(writer.row.epoch() + 1, 0), writer.holes, writer.row.epoch() > 0 || writer.holes == NEVER));
    }

    @Override
    public boolean batch(PartitionPrefix partition, long epoch, long sequence) {
        Writer writer = writer(partition);
        boolean sameEpoch = epoch == writer.row.epoch();
        boolean follows = sameEpoch && sequence == writer.row.sequence() + 1;
        boolean behindHole = sameEpoch && sequence > writer.row.sequence() && writer.holes != holes;
        // A higher epoch shows a claim that was in a hole.
        if (!follows && epoch <= writer.row.epoch() && !behindHole) {
            return false;
        }
        if (holes > 0 && (!follows || (writer.claimed && writer.holes != holes))) {
            hit.add(new KeyRange(partition.rowKey(new byte[0]), partition.end()));
        }
        writers.put(partition, new Writer(new WriterRow(epoch, sequence), holes, false));
        ofCounters = partition.equals(PartitionPrefix.COUNTERS);
        return true;
    }

    @Override
    public void add(byte[] rowKey, long amount) {
        if (!again) {
            put(rowKey, counters.add(rowKey, amount));
        }
    }

    @Override
    public void put(byte[] rowKey, byte[] value) {
        if (changeable.stream().anyMatch(range -> range.contains(rowKey))) {
            if (ofCounters) {
                counters.set(rowKey, value);
            }
            change(value == null ? () -> gathered.delete(rowKey) : () -> gathered.put(rowKey, value));
        }
    }

    @Override
    public void delete(byte[] rowKey) {
        put(rowKey, null);
    }

    @Override
    public void deleteRange(byte[] from, byte[] to) {
        if (ofCounters) {
            counters.deleted(from, to);
        }
        for (KeyRange range : changeable) {
            range.within(new KeyRange(from, to)).ifPresent(part -> change(() -> gathered.deleteRange(part.from(), part.to())));
        }
    }

    private Writer writer(PartitionPrefix partition) {
        return writers.computeIfAbsent(partition, first -> trusted.test(writerKey(first))
                ? new Writer(stored(first), 0, false) : new Writer(WriterRow.UNCLAIMED, NEVER, false));
    }

    private WriterRow stored(PartitionPrefix partition) {
        byte[] value = database.get(writerKey(partition));
        return value == null ? WriterRow.UNCLAIMED : WriterRow.decode(value);
    }

    /** As {@link RowStateMachine} lays it down. */
    private static byte[] writerKey(PartitionPrefix partition) {
        return ByteBuffer.allocate(1 + partition.bytes().length).put((byte) 1).put(partition.bytes()).array();
    }

    private void write() {
        database.write(gathered);
        gathered.clear();
        counters.written();
    }

    interface BatchChange {
        void make() throws RocksDBException;
    }

    static void change(BatchChange change) {
        try {
            change.make();
        } catch (RocksDBException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        gathered.close();
    }
}
