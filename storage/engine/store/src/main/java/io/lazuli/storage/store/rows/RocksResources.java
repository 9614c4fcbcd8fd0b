package io.lazuli.storage.store.rows;

import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.files.RocksLibrary;
import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.CompressionType;
import org.rocksdb.Env;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.Priority;
import org.rocksdb.TablePropertiesCollectorFactory;
import org.rocksdb.WriteBufferManager;

/**
 * What the row databases of one node share, so that its memory does not grow with the number of groups: one block cache, one
 * limit on memtables, RocksDB's background threads. Closed after the last database that uses it.
 */
public final class RocksResources implements AutoCloseable {

    /** A memtable is flushed at this size; two may wait for it. Smaller on small disks, whose reserve must hold a compaction as well. */
    private static final long MAX_MEMTABLE_BYTES = 16L << 20;
    private static final long MIN_MEMTABLE_BYTES = 2L << 20;
    private static final int MEMTABLES_PER_RESERVE = 48;
    private static final int MAX_MEMTABLES = 3;
    private static final int BASE_LEVEL_MEMTABLES = 4;
    /** One file and those that it overlaps on the next level are compacted together, about eleven: this bounds what that needs for a while. */
    private static final int FILE_MEMTABLES = 2;
    /** A larger compaction that is asked for is done in pieces. */
    private static final int COMPACTED_FILES = 8;
    /** Rows and Raft log. */
    private static final int DATABASES_PER_REPLICA = 2;
    /** The index of chunks. */
    private static final int OTHER_DATABASES = 1;
    private static final int MAX_OPEN_FILES = 512;
    private static final int BLOOM_BITS_PER_KEY = 10;
    /** The share of a memtable for a filter, which spares inserts and reads of older rows the search in it. */
    private static final double MEMTABLE_FILTER_SHARE = 0.01;
    /** A filter of less than a quarter of a block would make each empty memtable take a whole block. */
    private static final int ARENA_BLOCKS_PER_MEMTABLE = 32;
    private static final int BLOCK_BYTES = 8 << 10;
    /** Indexes and filters are read in pieces of this size: whole ones of a large file would not fit into a shard of a small cache. */
    private static final int INDEX_BLOCK_BYTES = 4 << 10;
    /** Few, because a shard must hold much more than one block, and memtables are charged to the cache. */
    private static final int CACHE_SHARD_BITS = 2;
    /** Kept for indexes and filters, which every read needs. */
    private static final double INDEX_SHARE_OF_CACHE = 0.5;
    private static final long MAX_INFO_LOG_BYTES = 1L << 20;
    private static final long KEPT_INFO_LOGS = 2;
    private static final long MANIFEST_PREALLOCATION_BYTES = 64 << 10;
    /** A file with so many deletions among so many neighbouring entries is compacted soon: queues delete at their head. */
    private static final long DELETION_WINDOW = 1024;
    private static final long DELETION_TRIGGER = 512;

    private final Cache blockCache;
    private final WriteBufferManager writeBuffers;
    private final BloomFilter bloomFilter;
    private final TablePropertiesCollectorFactory deletionCollector;
    private final Options options;
    private final Options uncompacted;

    /** @param reserveBytes what is left free of the disk, 0 if that is not looked after */
    public RocksResources(StoreSettings settings, long reserveBytes) {
        RocksLibrary.load();
        long memtableBytes = reserveBytes == 0 ? MAX_MEMTABLE_BYTES
                : Math.clamp(reserveBytes / MEMTABLES_PER_RESERVE, MIN_MEMTABLE_BYTES, MAX_MEMTABLE_BYTES);
        // Memtables are charged to the cache, so that one number bounds both; it must hold them and the blocks.
        blockCache = new LRUCache(
                settings.blockCacheBytes() + settings.writeBufferBytes(), CACHE_SHARD_BITS, false, INDEX_SHARE_OF_CACHE);
        writeBuffers = new WriteBufferManager(settings.writeBufferBytes(), blockCache, false);
        bloomFilter = new BloomFilter(BLOOM_BITS_PER_KEY, false);
        deletionCollector = TablePropertiesCollectorFactory.NewCompactOnDeletionCollectorFactory(DELETION_WINDOW, DELETION_TRIGGER, 0.0);
        Env env = Env.getDefault();
        env.setBackgroundThreads(settings.backgroundThreads(), Priority.LOW);
        setOpenReplicas(0);
        options = new Options()
                .setCreateIfMissing(true)
                .setEnv(env)
                .setWriteBufferManager(writeBuffers)
                .setWriteBufferSize(memtableBytes)
                .setMaxWriteBufferNumber(MAX_MEMTABLES)
                .setMemtablePrefixBloomSizeRatio(MEMTABLE_FILTER_SHARE)
                .setMemtableWholeKeyFiltering(true)
                .setArenaBlockSize(memtableBytes / ARENA_BLOCKS_PER_MEMTABLE)
                .setMaxBytesForLevelBase(BASE_LEVEL_MEMTABLES * memtableBytes)
                .setTargetFileSizeBase(FILE_MEMTABLES * memtableBytes)
                .setMaxCompactionBytes(COMPACTED_FILES * FILE_MEMTABLES * memtableBytes)
                .setLevelCompactionDynamicLevelBytes(true)
                .setMaxBackgroundJobs(settings.backgroundThreads() + 1)
                .setMaxOpenFiles(MAX_OPEN_FILES)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(MAX_INFO_LOG_BYTES)
                .setKeepLogFileNum(KEPT_INFO_LOGS)
                .setStatsDumpPeriodSec(0)
                .setManifestPreallocationSize(MANIFEST_PREALLOCATION_BYTES)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(blockCache)
                        .setBlockSize(BLOCK_BYTES)
                        .setFilterPolicy(bloomFilter)
                        .setCacheIndexAndFilterBlocks(true)
                        .setCacheIndexAndFilterBlocksWithHighPriority(true)
                        .setPinL0FilterAndIndexBlocksInCache(true)
                        .setIndexType(IndexType.kTwoLevelIndexSearch)
                        .setPartitionFilters(true)
                        .setMetadataBlockSize(INDEX_BLOCK_BYTES)
                        .setFormatVersion(5));
        options.setTablePropertiesCollectorFactory(List.of(deletionCollector));
        uncompacted = new Options(options).setDisableAutoCompactions(true);
    }

    /**
     * Adds a flush and a compaction thread for the index on each further disk, which keeps them while it hangs. Call it after the
     * constructor, which sets the numbers.
     */
    public static void addThreadsFor(int furtherDisks) {
        Env env = Env.getDefault();
        env.setBackgroundThreads(env.getBackgroundThreads(Priority.LOW) + furtherDisks, Priority.LOW);
        FlushPool.setFurtherDisks(furtherDisks);
    }

    /** Starts or ends flush threads, so that the node has those of so many replicas. */
    public void setOpenReplicas(int replicas) {
        FlushPool.setDatabases(this, DATABASES_PER_REPLICA * replicas + OTHER_DATABASES);
    }

    Options options() {
        return options;
    }

    /** With automatic compaction off. */
    Options uncompacted() {
        return uncompacted;
    }

    @Override
    public void close() {
        FlushPool.release(this);
        uncompacted.close();
        options.close();
        deletionCollector.close();
        bloomFilter.close();
        writeBuffers.close();
        blockCache.close();
    }
}
