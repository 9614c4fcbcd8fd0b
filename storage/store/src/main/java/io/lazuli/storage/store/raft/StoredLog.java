package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;

/**
 * The log of a replica that does not run, opened so that no file changes. The library keeps each entry under its index, 8
 * bytes, and changes of voters once more in a column family of their own. For one thread.
 */
public final class StoredLog implements AutoCloseable {

    private static final byte[] VOTERS_FAMILY = "Configuration".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_OPEN_FILES = 64;

    static {
        RocksDB.loadLibrary();
    }

    /** Of an entry; ordered as an election orders logs. */
    public record Position(long term, long index) implements Comparable<Position> {

        @Override
        public int compareTo(Position other) {
            return term == other.term ? Long.compare(index, other.index) : Long.compare(term, other.term);
        }
    }

    /** Is given the entries that are for the state machine. */
    public interface EntryReader {
        void entry(long index, ByteBuffer data);
    }

    private final DBOptions options = new DBOptions().setMaxOpenFiles(MAX_OPEN_FILES);
    private final ColumnFamilyOptions familyOptions = new ColumnFamilyOptions();
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private RocksDB rocks;
    private boolean damaged;

    private StoredLog() {}

    /** @param raft the directory of a replica's log, votes and snapshots */
    public static StoredLog open(Path raft) throws IOException {
        StoredLog log = new StoredLog();
        try {
            log.read(raft.resolve("log"));
            return log;
        } catch (RocksDBException e) {
            log.close();
            throw new IOException(e.getMessage(), e);
        }
    }

    private void read(Path directory) throws RocksDBException {
        List<ColumnFamilyDescriptor> wanted = List.of(
                new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, familyOptions),
                new ColumnFamilyDescriptor(VOTERS_FAMILY, familyOptions));
        try {
            options.setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords);
            rocks = RocksDB.openReadOnly(options, directory.toString(), wanted, families);
        } catch (RocksDBException moreThanATornEnd) {
            damaged = true;
            options.setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery);
            rocks = RocksDB.openReadOnly(options, directory.toString(), wanted, families);
        }
    }

    /**
     * Reads on behind {@code from}, as far as entries follow each other.
     *
     * @param from its term may be too low if that entry is in the log
     * @return the last entry that was read
     */
    public Position readBehind(Position from, EntryReader reader) {
        Position last = new Position(Math.max(from.term(), entry(from.index()).map(at -> at.getId().getTerm()).orElse(0L)),
                from.index());
        while (true) {
            LogEntry next = entry(last.index() + 1).orElse(null);
            // A lower term is of a log that a snapshot has overtaken.
            if (next == null || next.getId().getTerm() < last.term()) {
                damaged |= next == null && hasEntriesBehind(last.index());
                return last;
            }
            last = new Position(next.getId().getTerm(), last.index() + 1);
            if (next.getType() == EntryType.ENTRY_TYPE_DATA) {
                reader.entry(last.index(), next.getData().asReadOnlyBuffer());
            }
        }
    }

    /** Whether something could not be read so far, so that the log may have gone on. */
    public boolean isDamaged() {
        return damaged;
    }

    /** How many voters the last change up to that index has left; empty if the log has none. */
    public Optional<Integer> voters(long index) {
        try (RocksIterator changes = rocks.newIterator(families.getLast())) {
            changes.seekForPrev(key(index));
            return changes.isValid() ? decode(changes.value()).map(LogEntry::getPeers).map(List::size) : Optional.empty();
        }
    }

    private boolean hasEntriesBehind(long index) {
        try (RocksIterator entries = rocks.newIterator()) {
            entries.seek(key(index + 1));
            return entries.isValid();
        }
    }

    private Optional<LogEntry> entry(long index) {
        try {
            return Optional.ofNullable(rocks.get(key(index))).flatMap(StoredLog::decode);
        } catch (RocksDBException e) {
            damaged = true;
            return Optional.empty();
        }
    }

    private static Optional<LogEntry> decode(byte[] value) {
        return Optional.ofNullable(LogEntryV2CodecFactory.getInstance().decoder().decode(value));
    }

    private static byte[] key(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }

    @Override
    public void close() {
        families.forEach(ColumnFamilyHandle::close);
        if (rocks != null) {
            rocks.close();
        }
        familyOptions.close();
        options.close();
    }
}
