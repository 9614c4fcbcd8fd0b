package io.lazuli.storage.chunk.local;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.config.FileDescriptors;
import io.lazuli.storage.chunk.BucketDigest;
import io.lazuli.storage.chunk.ChunkBuffers;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkMissingException;
import io.lazuli.storage.chunk.ChunkPart;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.DropReport;
import io.lazuli.storage.chunk.LocalStatus;
import io.lazuli.storage.chunk.NamedRuns;
import io.lazuli.storage.chunk.ScrubReport;
import io.lazuli.storage.chunk.SlotDigest;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.store.disk.DiskCapacity;
import io.lazuli.storage.store.disk.DiskHealth;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@link LocalChunks} in files of one directory, which it owns alone:
 *
 * <pre>
 * lock       held while it is open
 * extents/   append-only files of records ({@link RecordFormat}); the truth
 * index/     a RocksDB that finds them ({@link ChunkIndex}); can be made anew from the extents
 * disk-probe is written to measure a disk that gets no chunks
 * </pre>
 *
 * <p>A few threads write, a few read, and three look after what is there: space and files, compaction, scrubbing. A
 * crash at any moment loses no chunk whose append has completed.
 */
public final class DiskChunks implements LocalChunks {

    private static final Logger LOG = LoggerFactory.getLogger(DiskChunks.class);
    /** Care, compaction and scrubbing never wait for one another. */
    private static final int CARE_THREADS = 3;
    /** How often it is asked whether a pass of the scrubber is due. */
    private static final long DUE_MILLIS = 5_000;
    /** Writers wait for this on a full disk. */
    private static final long COMPACTION_DUE_MILLIS = 1_000;
    private static final long CLOSE_WAIT_MILLIS = 30_000;

    /** What a drop found to be garbage stays garbage: nothing so old is ever named again. */
    private record Garbage(NamedRuns named, long begunBeforeMillis) {}

    private final Path directory;
    private final String fileSystem;
    private final Clock clock;
    private final SyncHealth health = new SyncHealth();
    private final FileChannel lock;
    private final Extents extents;
    private final ChunkIndex index;
    private final DiskSpace space;
    private final ChunkWarnings warnings;
    private final Faults faults;
    private final ChunkWriter writer;
    private final ChunkReader reader;
    private final Compactor compactor;
    private final Scrubber scrubber;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final ScheduledThreadPoolExecutor care;
    private final Map<Integer, Garbage> garbage = new ConcurrentHashMap<>();

    /** Opens what is there, which may take a while after a crash, and begins to look after it. */
    public static DiskChunks open(Path directory, LocalSettings settings, Clock clock) throws IOException {
        return open(directory, settings, clock, new NodeWarnings());
    }

    /** @param warnings hear of damaged files */
    public static DiskChunks open(Path directory, LocalSettings settings, Clock clock, NodeWarnings warnings) throws IOException {
        DiskChunks chunks = new DiskChunks(directory, settings, clock, DataDisk.of(Files.createDirectories(directory)), warnings);
        chunks.lookAfter(settings);
        return chunks;
    }

    /** Opens the data directory of a node with further disks. Its chunks stop before rows and databases run short. */
    public static DiskChunks openBesideFurtherDisks(Path directory, LocalSettings settings, Clock clock, NodeWarnings warnings)
            throws IOException {
        DataDisk disk = DataDisk.of(Files.createDirectories(directory));
        long minReserveBytes = 2 * new DiskCapacity(disk, settings.rowReserveBytes()).reserveBytes();
        DiskChunks chunks = new DiskChunks(directory, settings, clock, disk, warnings, minReserveBytes);
        chunks.lookAfter(settings);
        return chunks;
    }

    /** Looks after nothing by itself. */
    DiskChunks(Path directory, LocalSettings settings, Clock clock, DataDisk disk) throws IOException {
        this(directory, settings, clock, disk, new NodeWarnings());
    }

    DiskChunks(Path directory, LocalSettings settings, Clock clock, DataDisk disk, NodeWarnings nodeWarnings) throws IOException {
        this(directory, settings, clock, disk, nodeWarnings, 0);
    }

    private DiskChunks(Path directory, LocalSettings settings, Clock clock, DataDisk disk, NodeWarnings nodeWarnings,
            long minReserveBytes) throws IOException {
        this.directory = directory;
        this.clock = clock;
        lock = lock(directory);
        Recovery.Recovered recovered = null;
        try {
            fileSystem = FileSystemIdentity.of(directory);
            extents = Extents.open(directory.resolve("extents"));
            recovered = Recovery.run(directory.resolve("index"), extents, settings);
            index = recovered.index();
            space = new DiskSpace(disk, settings.reserveBytes(), minReserveBytes);
            warnings = new ChunkWarnings(nodeWarnings, directory, extents, recovered, health);
            faults = new Faults(index, warnings);
            faults.lostBefore(recovered.lostChunks());
            reader = new ChunkReader(index, extents, faults, settings);
            scrubber = new Scrubber(index, reader, clock, settings, closing);
            CompactionPolicy policy = new CompactionPolicy(settings.compactGarbagePercent(), space.reserveBytes(),
                    new DiskCapacity(disk, settings.rowReserveBytes()).reserveBytes());
            writer = new ChunkWriter(extents, index, space, health, clock, settings, recovered.toContinue());
            compactor = new Compactor(
                    extents, index, reader, writer, space, clock, policy, new Pace(settings.compactBytesPerSecond(), closing));
            space.expectRoom(compactor::isRoomComing);
        } catch (IOException | RuntimeException | Error e) {
            if (recovered != null) {
                recovered.index().close();
            }
            unlock();
            throw e;
        }
        warnings.review();
        AtomicInteger number = new AtomicInteger();
        care = new ScheduledThreadPoolExecutor(CARE_THREADS, task -> {
            Thread thread = new Thread(task, "lazuli-chunk-care-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        });
        care.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        writer.start();
    }

    @Override
    public CompletionStage<Void> append(ChunkId id, int[] checksums, ByteBuffer bytes) {
        if (!bytes.isDirect() || !bytes.hasRemaining() || bytes.remaining() > ChunkRun.CHUNK_BYTES) {
            throw new IllegalArgumentException("no chunk: " + bytes);
        }
        return writer.append(id, checksums, bytes);
    }

    @Override
    public CompletionStage<ChunkPart> read(ChunkId id, int offset, int maxBytes, ChunkBuffers buffers) {
        return reader.read(id, offset, maxBytes, buffers);
    }

    @Override
    public CompletionStage<ChunkPart> readDurable(ChunkId id, ChunkBuffers buffers) {
        return failure().isPresent()
                ? CompletableFuture.failedStage(new ChunkMissingException(id)) : read(id, 0, ChunkRun.CHUNK_BYTES, buffers);
    }

    @Override
    public CompletionStage<Boolean> holds(ChunkId id) {
        return reader.ask(() -> isHeld(id));
    }

    @Override
    public CompletionStage<List<ChunkId>> heldAmong(List<ChunkId> ids) {
        return reader.ask(() -> ids.stream().filter(this::isHeld).toList());
    }

    private boolean isHeld(ChunkId id) {
        return index.damage().isEmpty() && index.get(id) instanceof IndexEntry entry && !entry.damaged();
    }

    @Override
    public Map<Integer, SlotDigest> slotDigests() {
        return index.damage().isPresent() ? Map.of() : index.tallies().slotDigests();
    }

    @Override
    public CompletionStage<SlotDigest> slotDigest(int slot, long beforeMillis) {
        return reader.ask(() -> index.damage().isPresent() ? SlotDigest.EMPTY : index.slotDigest(slot, beforeMillis));
    }

    @Override
    public CompletionStage<List<ChunkId>> slotIds(int slot, long fromMillis, ChunkId after) {
        return reader.ask(() -> index.damage().isPresent() ? List.of() : index.slotIds(slot, fromMillis, after));
    }

    @Override
    public List<DiskStatus> disks() {
        String path = directory.toString();
        Optional<String> failure = failure();
        if (failure.isPresent()) {
            return List.of(new DiskStatus(path, DiskStatus.State.OFFLINE, failure.orElseThrow(), fileSystem, 0, 0, 0, 0));
        }
        String problem = health.isSlow() ? "slow: syncs take more than " + SyncHealth.SLOW_MILLIS + " ms" : "";
        return List.of(new DiskStatus(path, DiskStatus.State.IN_USE, problem, fileSystem, space.freeBytes(), space.reserveBytes(),
                index.tallies().recordBytes(), compactor.garbageBytes()));
    }

    @Override
    public Optional<Path> unreadExtent() {
        return extents.list().stream().filter(Extent::isUnread).map(extent -> extent.path).findFirst();
    }

    @Override
    public long completedSyncs() {
        return health.completedSyncs();
    }

    private Optional<String> failure() {
        return index.damage().map(damage -> "its index is damaged")
                .or(() -> health.failure().map(why -> FileDescriptors.namesShortage(why) ? why : "disk failing: " + why));
    }

    @Override
    public List<BucketDigest> digests(int group) {
        // What a damaged index cannot find is not held, so the node does not count as one that has all chunks.
        return index.damage().isPresent() ? List.of() : index.tallies().digests(group);
    }

    @Override
    public CompletionStage<List<ChunkId>> ids(int group, long fromMillis, long toMillis, ChunkId after, int maxIds) {
        checkPage(maxIds);
        return reader.ask(() -> index.ids(group, fromMillis, toMillis, after, maxIds));
    }

    @Override
    public CompletionStage<List<ChunkId>> damaged(ChunkId after, int maxIds) {
        checkPage(maxIds);
        return reader.ask(() -> index.wanted(after, maxIds));
    }

    @Override
    public CompletionStage<Void> forget(ChunkId id) {
        return reader.ask(() -> {
            index.remove(id, false);
            return null;
        });
    }

    @Override
    public CompletionStage<DropReport> drop(int group, NamedRuns named, long begunBeforeMillis) {
        CompletableFuture<DropReport> result = new CompletableFuture<>();
        try {
            care.execute(() -> {
                try {
                    if (begunBeforeMillis < Long.MAX_VALUE) {
                        garbage.put(group, new Garbage(named, begunBeforeMillis));
                    }
                    DropReport report = index.drop(group, named, begunBeforeMillis);
                    LOG.info("group {}: {} of {} old chunks are garbage, {} bytes", group, report.droppedChunks(), report.oldChunks(), report.droppedBytes());
                    result.complete(report);
                } catch (Throwable e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(new StorageException(StorageErrorCode.INTERNAL_ERROR));
        }
        return result;
    }

    @Override
    public boolean knownGarbage(ChunkId id) {
        Garbage known = garbage.get(id.group());
        return known != null && id.createdMillis() < known.begunBeforeMillis() && !known.named().mayContain(id);
    }

    @Override
    public void onFault(FaultListener listener) {
        faults.listener(listener);
    }

    @Override
    public LocalStatus status() {
        List<Extent> files = extents.list();
        ScrubPlace place = scrubber.place();
        ScrubReport scrub = new ScrubReport(
                place.passBeganMillis(), place.passChunks(), place.lastPassEndedMillis(), scrubber.verifiedChunks(), scrubber.verifiedBytes(),
                faults.damaged(), faults.lost(), writer.repaired(), index.wanted());
        String notWritable = failure().orElseGet(() -> space.notWritable(RecordFormat.recordBytes(ChunkRun.CHUNK_BYTES)));
        return new LocalStatus(
                notWritable, index.tallies().chunkBytes(), index.tallies().chunksByGroup(), files.size(),
                files.stream().mapToLong(Extent::sizeBytes).sum(), space.freeBytes(), writer.appends(), writer.forces(), scrub);
    }

    @Override
    public void close() {
        // A close that has failed is repeated, and must not touch an index that it has closed.
        if (!lock.isOpen()) {
            return;
        }
        closing.countDown();
        care.shutdown();
        try {
            if (!care.awaitTermination(CLOSE_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("the disk does not answer");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while closing", e);
        }
        writer.close();
        reader.close();
        try {
            if (index.damage().isEmpty()) {
                index.flush(true);
            }
        } finally {
            index.close();
            extents.close();
            warnings.clearAll();
            unlock();
        }
    }

    private void unlock() {
        try {
            lock.close();
        } catch (IOException e) {
            LOG.warn("cannot give back the lock on the chunks", e);
        }
    }

    /** Looks at free space, for files that have vanished, and whether the warnings still hold. */
    void lookAround() throws IOException {
        space.ask();
        try {
            for (Extent vanished : extents.missing()) {
                writer.leave(vanished).join();
                extents.delete(vanished);
                faults.lost(vanished);
            }
            while (health.needsProbe()) {
                long beganNanos = clock.nanos();
                DiskHealth.fileIn(directory).write();
                health.probed(clock.nanos() - beganNanos);
            }
        } catch (IOException e) {
            if (!space.meansFull(e)) {
                health.failed(e, clock.nanos());
                throw e;
            }
            LOG.debug("the full disk of {} cannot be probed: {}", directory, e.toString());
        } finally {
            health.poll(clock.nanos());
            warnings.review();
        }
    }

    void compact() throws IOException {
        if (index.damage().isEmpty()) {
            compactor.run();
        }
    }

    void scrub() {
        scrubber.run();
        warnings.scrubbed();
    }

    private void lookAfter(LocalSettings settings) {
        repeat("looking after free space and files", settings.careIntervalMillis(), this::lookAround);
        repeat("compaction", COMPACTION_DUE_MILLIS, this::compact);
        repeat("scrubbing", DUE_MILLIS, this::scrub);
    }

    private interface Duty {

        void run() throws IOException;
    }

    private void repeat(String what, long pauseMillis, Duty duty) {
        care.scheduleWithFixedDelay(() -> {
            try {
                duty.run();
            } catch (Exception e) {
                LOG.error("{} fails; it is tried again", what, e);
            }
        }, pauseMillis, pauseMillis, TimeUnit.MILLISECONDS);
    }

    private static FileChannel lock(Path directory) throws IOException {
        FileChannel lock = FileChannel.open(Files.createDirectories(directory).resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock held;
        try {
            held = lock.tryLock();
        } catch (OverlappingFileLockException e) {
            held = null;
        }
        if (held == null) {
            lock.close();
            throw new IOException("the chunks in " + directory + " are in use");
        }
        return lock;
    }

    private static void checkPage(int maxIds) {
        if (maxIds < 1 || maxIds > MAX_PAGE_IDS) {
            throw new IllegalArgumentException("a page of " + maxIds + " ids");
        }
    }
}
