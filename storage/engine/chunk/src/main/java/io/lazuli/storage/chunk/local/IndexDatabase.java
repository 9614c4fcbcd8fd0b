package io.lazuli.storage.chunk.local;

import io.lazuli.storage.store.files.RocksLibrary;
import io.lazuli.storage.store.files.StoredFiles;
import java.nio.file.Path;
import java.util.Optional;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The RocksDB of a node's chunk index, with little memory of its own. All rows are in one column family and bypass the write-ahead log: a
 * crash leaves the rows after some earlier batch, and what came later is found in the extents again. Only {@link #writeLogged} uses the log.
 *
 * <p>Its owner closes it only when no thread uses it any more: a closed RocksDB that is touched ends the process.
 */
final class IndexDatabase implements AutoCloseable {

    private static final int MAX_MEMTABLES = 3;
    private static final int BLOOM_BITS_PER_KEY = 10;
    private static final int BLOCK_BYTES = 4 << 10;
    private static final int CACHE_SHARD_BITS = 0;
    private static final double INDEX_SHARE_OF_CACHE = 0.5;
    private static final int MAX_OPEN_FILES = 128;
    private static final long MAX_INFO_LOG_BYTES = 1L << 20;
    private static final long KEPT_INFO_LOGS = 2;
    private static final long MANIFEST_PREALLOCATION_BYTES = 64 << 10;
    /**
     * RocksDB skips the rest of a block of 32 KiB without a word where a record is zeroed, and applies the edits of the next block. An index
     * with such a hole would take sound extents for garbage. A manifest that is replaced at half a block can only lose its end.
     */
    private static final long MAX_MANIFEST_BYTES = 16 << 10;

    static {
        RocksLibrary.load();
    }

    private final LRUCache cache;
    private final BloomFilter bloomFilter = new BloomFilter(BLOOM_BITS_PER_KEY, false);
    private final Options options;
    private final WriteOptions writeOptions = new WriteOptions().setDisableWAL(true);
    private final WriteOptions loggedWrites = new WriteOptions();
    private final ReadOptions pointReads = new ReadOptions();
    private final RocksDB rocks;
    private volatile String damage;

    /** @throws RocksDBException if what is there is no database that can be read */
    IndexDatabase(Path directory, LocalSettings settings) throws RocksDBException {
        cache = new LRUCache(settings.indexCacheBytes(), CACHE_SHARD_BITS, false, INDEX_SHARE_OF_CACHE);
        options = new Options()
                .setCreateIfMissing(true)
                .setWriteBufferSize(settings.indexWriteBufferBytes())
                .setMaxWriteBufferNumber(MAX_MEMTABLES)
                .setMaxOpenFiles(MAX_OPEN_FILES)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(MAX_INFO_LOG_BYTES)
                .setKeepLogFileNum(KEPT_INFO_LOGS)
                .setStatsDumpPeriodSec(0)
                .setManifestPreallocationSize(MANIFEST_PREALLOCATION_BYTES)
                .setMaxManifestFileSize(MAX_MANIFEST_BYTES)
                .setWalRecoveryMode(WALRecoveryMode.SkipAnyCorruptedRecords)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(cache)
                        .setBlockSize(BLOCK_BYTES)
                        .setFilterPolicy(bloomFilter)
                        .setCacheIndexAndFilterBlocks(true)
                        .setCacheIndexAndFilterBlocksWithHighPriority(true)
                        .setFormatVersion(5));
        RocksDB opened = null;
        try {
            opened = RocksDB.open(options, directory.toString());
        } finally {
            if (opened == null) {
                closeOptions();
            }
        }
        rocks = opened;
    }

    interface RowReader {

        /** @return whether to go on */
        boolean row(byte[] key, byte[] value);
    }

    /** Null if there is none. */
    byte[] get(byte[] key) {
        try {
            return rocks.get(pointReads, key);
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /** Rows with {@code from <= key < to}, in order, as of one moment. */
    void scan(byte[] from, byte[] to, RowReader reader) {
        try (Range range = range(from, to)) {
            range.scan(reader);
        }
    }

    /** Fixes the rows with {@code from <= key < to} as they are now, without reading them. */
    Range range(byte[] from, byte[] to) {
        return new Range(from, to);
    }

    /** Rows as of the moment of its creation. For one thread. */
    final class Range implements AutoCloseable {

        private final byte[] from;
        private final Slice upper;
        private final ReadOptions reads;
        private final RocksIterator rows;

        private Range(byte[] from, byte[] to) {
            this.from = from;
            upper = new Slice(to);
            reads = new ReadOptions().setIterateUpperBound(upper);
            rows = rocks.newIterator(reads);
        }

        void scan(RowReader reader) {
            try {
                rows.seek(from);
                while (rows.isValid() && reader.row(rows.key(), rows.value())) {
                    rows.next();
                }
                rows.status();
            } catch (RocksDBException e) {
                throw failed(e);
            }
        }

        @Override
        public void close() {
            rows.close();
            reads.close();
            upper.close();
        }
    }

    void write(WriteBatch batch) {
        try {
            rocks.write(writeOptions, batch);
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /** The rows survive the end of the process. They are not synced, so a power cut or damage may lose any such batch and keep later ones. */
    void writeLogged(WriteBatch batch) {
        try {
            rocks.write(loggedWrites, batch);
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /** Reads all blocks of all tables. */
    void verify() throws RocksDBException {
        rocks.verifyChecksum();
    }

    /** What RocksDB said when a call met a damaged file. Such a database does not become sound again. */
    Optional<String> damage() {
        return Optional.ofNullable(damage);
    }

    void flush(boolean wait) {
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(wait).setAllowWriteStall(true)) {
            rocks.flush(flush);
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    @Override
    public void close() {
        rocks.close();
        closeOptions();
    }

    private void closeOptions() {
        pointReads.close();
        writeOptions.close();
        loggedWrites.close();
        options.close();
        bloomFilter.close();
        cache.close();
    }

    private IllegalStateException failed(RocksDBException e) {
        if (damage == null && StoredFiles.isCorruption(e)) {
            damage = e.getMessage();
        }
        return new IllegalStateException("the chunk index fails", e);
    }
}
