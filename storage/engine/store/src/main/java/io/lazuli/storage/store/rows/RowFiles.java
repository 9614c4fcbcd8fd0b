package io.lazuli.storage.store.rows;

import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.files.RocksLibrary;
import io.lazuli.storage.store.files.StoredFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/** Verifies and copies the files of a database of rows without changing them. Damage is a {@link DamagedFileException}. */
final class RowFiles {

    private static final int MAX_OPEN_FILES = 64;
    private static final long CACHE_BYTES = 1L << 20;

    static {
        RocksLibrary.load();
    }

    private RowFiles() {}

    /**
     * Checks all blocks of a table file, and ignores other files. RocksDB reads the partitions of the filter only with a filter
     * policy and a block cache, and trusts what is cached. So each file gets a new cache.
     */
    static void verifyTable(Path file) throws IOException {
        if (!file.toString().endsWith(".sst")) {
            return;
        }
        try (Cache cache = new LRUCache(CACHE_BYTES);
                BloomFilter filter = new BloomFilter();
                Options options = new Options().setTableFormatConfig(
                        new BlockBasedTableConfig().setBlockCache(cache).setFilterPolicy(filter));
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            reader.verifyChecksum();
        } catch (RocksDBException e) {
            throw StoredFiles.ofFile(file, e);
        }
    }

    /** Checks that a database which is not in use opens, and has all its table files. */
    static long appliedIndex(Path database) throws IOException {
        try (Options options = new Options().setMaxOpenFiles(MAX_OPEN_FILES);
                RocksDB rocks = RocksDB.openReadOnly(options, database.toString())) {
            byte[] applied = rocks.get(RowStateMachine.APPLIED_KEY);
            return applied == null ? 0 : RowStateMachine.decodeIndex(applied);
        } catch (RocksDBException e) {
            throw StoredFiles.ofDatabase(database, e);
        }
    }

    /** A database whose MANIFEST was cut off opens as an older state. */
    static void verifySnapshot(Path database, long expectedIndex) throws IOException {
        long found = appliedIndex(database);
        if (found != expectedIndex) {
            throw new DamagedFileException(database, "it has the rows of entry " + found + ", not of entry " + expectedIndex);
        }
    }

    /**
     * Copies a database's files, durably, into an existing directory: table files, which never change, as hard links where
     * the file system can, the others byte by byte because their owner appends to them.
     */
    static void copy(Path source, Path target) throws IOException {
        for (Path file : DurableFiles.list(source)) {
            if (!Files.isRegularFile(file)) {
                continue;
            }
            Path copy = target.resolve(file.getFileName().toString());
            if (!file.toString().endsWith(".sst") || !link(file, copy)) {
                Files.copy(file, copy);
            }
            DurableFiles.sync(copy);
        }
        DurableFiles.sync(target);
    }

    private static boolean link(Path existing, Path link) {
        try {
            Files.createLink(link, existing);
            return true;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }
}
