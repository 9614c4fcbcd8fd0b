package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.storage.store.files.RocksLibrary;
import io.lazuli.storage.store.files.StoredFiles;
import io.lazuli.storage.store.raft.StoredLog.Position;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;

/**
 * What the library would find in a log that is not open. Reading it changes no file, whereas the library's opening deletes what
 * lies behind a bad record.
 *
 * @param firstIndex where the log begins, be it empty or not
 * @param last its last entry, or {@link LogMark#NOTHING}
 * @param termOfWanted of the entry that was asked for; 0 if the log does not have it
 */
record LogScan(long firstIndex, Position last, long termOfWanted) {

    private static final LogScan EMPTY = new LogScan(1, LogMark.NOTHING, 0);
    private static final byte[] VOTERS_FAMILY = "Configuration".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_OPEN_FILES = 64;

    static {
        RocksLibrary.load();
    }

    /** @throws DamagedFileException if something cannot be read, or entries are missing before the last one */
    static LogScan of(Path directory, long wantedIndex) throws IOException {
        if (!Files.exists(directory.resolve("CURRENT"))) {
            // RocksDB writes this file before any that holds data.
            if (StoredFiles.list(directory).stream().anyMatch(file -> file.toString().matches(".*[0-9]\\.(log|sst)"))) {
                throw new DamagedFileException(directory.resolve("CURRENT"), "it is missing");
            }
            return EMPTY;
        }
        List<ColumnFamilyHandle> families = new ArrayList<>();
        try (DBOptions options = new DBOptions().setMaxOpenFiles(MAX_OPEN_FILES)
                        .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery);
                ColumnFamilyOptions familyOptions = new ColumnFamilyOptions();
                ReadOptions once = new ReadOptions().setFillCache(false);
                RocksDB rocks = RocksDB.openReadOnly(
                        options, directory.toString(), families(directory, familyOptions), families)) {
            try {
                Set<Long> changesOfVoters = new HashSet<>();
                long firstIndex = families.size() > 1 ? readVoters(rocks, families.getLast(), once, changesOfVoters) : 0;
                try (RocksIterator entries = rocks.newIterator(families.getFirst(), once)) {
                    return readEntries(directory, entries, firstIndex, changesOfVoters, wantedIndex);
                }
            } finally {
                families.forEach(ColumnFamilyHandle::close);
            }
        } catch (RocksDBException e) {
            throw StoredFiles.ofDatabase(directory, e);
        }
    }

    /** A crash in the very first opening may have left the database without its second column family. */
    private static List<ColumnFamilyDescriptor> families(Path directory, ColumnFamilyOptions familyOptions)
            throws RocksDBException {
        List<ColumnFamilyDescriptor> wanted = new ArrayList<>();
        wanted.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, familyOptions));
        try (Options options = new Options()) {
            List<byte[]> names = RocksDB.listColumnFamilies(options, directory.toString());
            if (names.stream().anyMatch(name -> Arrays.equals(name, VOTERS_FAMILY))) {
                wanted.add(new ColumnFamilyDescriptor(VOTERS_FAMILY, familyOptions));
            }
        }
        return wanted;
    }

    /** @return the first index that the library has written down, or 0 */
    private static long readVoters(RocksDB rocks, ColumnFamilyHandle family, ReadOptions options, Set<Long> indexes)
            throws RocksDBException {
        long firstIndex = 0;
        try (RocksIterator rows = rocks.newIterator(family, options)) {
            for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                if (Arrays.equals(rows.key(), RocksDBLogStorage.FIRST_LOG_IDX_KEY)) {
                    firstIndex = number(rows.value());
                } else {
                    indexes.add(number(rows.key()));
                }
            }
            rows.status();
        }
        return firstIndex;
    }

    /** Entries before the first index are being deleted, and may have gaps. */
    private static LogScan readEntries(
            Path directory, RocksIterator entries, long writtenFirstIndex, Set<Long> changesOfVoters, long wantedIndex)
            throws IOException, RocksDBException {
        entries.seek(ByteBuffer.allocate(Long.BYTES).putLong(writtenFirstIndex).array());
        long firstIndex = writtenFirstIndex > 0 ? writtenFirstIndex : entries.isValid() ? number(entries.key()) : 1;
        Position last = LogMark.NOTHING;
        long termOfWanted = 0;
        for (long index = firstIndex; entries.isValid(); index++, entries.next()) {
            LogEntry entry = LogEntryV2CodecFactory.getInstance().decoder().decode(entries.value());
            if (entry == null || entry.getId().getIndex() != index) {
                throw new DamagedFileException(directory, "entry " + index + " is missing");
            }
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION && !changesOfVoters.contains(index)) {
                throw new DamagedFileException(directory, "the voters of entry " + index + " are missing");
            }
            // Up to format 7, a log that was emptied behind a snapshot got one entry of term 0.
            last = entry.getId().getTerm() == 0 ? last : MarkedLog.position(entry);
            termOfWanted = index == wantedIndex ? last.term() : termOfWanted;
        }
        entries.status();
        return new LogScan(firstIndex, last, termOfWanted);
    }

    private static long number(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong();
    }
}
