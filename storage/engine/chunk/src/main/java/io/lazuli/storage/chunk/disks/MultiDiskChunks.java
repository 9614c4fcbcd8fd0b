package io.lazuli.storage.chunk.disks;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.storage.chunk.BucketDigest;
import io.lazuli.storage.chunk.ChunkBuffers;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkMissingException;
import io.lazuli.storage.chunk.ChunkPart;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.DropReport;
import io.lazuli.storage.chunk.LocalStatus;
import io.lazuli.storage.chunk.NamedRuns;
import io.lazuli.storage.chunk.SlotDigest;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.local.DiskChunks;
import io.lazuli.storage.chunk.local.LocalChunks;
import io.lazuli.storage.chunk.local.LocalSettings;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The chunks in a node's data directory and on its further disks, as one. No table says where a chunk is: all are asked. */
public final class MultiDiskChunks implements LocalChunks {

    private static final Logger LOG = LoggerFactory.getLogger(MultiDiskChunks.class);
    /** The node waits for so many times the stall time until its further disks have closed. */
    private static final int STALLS_PER_CLOSE = 2;

    private final DiskSettings settings;
    private final DiskOwnership ownership;
    private final Clock clock;
    private final OpenDisk dataDisk;
    private final List<FurtherDisk> furtherDisks;
    private final DiskSet disks = new DiskSet();
    private final DiskAppender appender;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread watchdog;

    /**
     * Opens the chunks of the data directory, and begins to open the further disks in the background. A node without further
     * disks gets its plain {@link DiskChunks}.
     */
    public static LocalChunks open(Path directory, LocalSettings local, DiskSettings settings, DiskOwnership ownership,
            Clock clock, NodeWarnings warnings) throws IOException {
        ownership.logUnconfigured(settings.paths());
        if (settings.paths().isEmpty()) {
            return DiskChunks.open(directory, local, clock, warnings);
        }
        return new MultiDiskChunks(DiskChunks.openBesideFurtherDisks(directory, local, clock, warnings),
                (path, ofDisk) -> DiskChunks.open(path, local, clock, ofDisk), settings, ownership, clock, warnings);
    }

    MultiDiskChunks(LocalChunks own, FurtherDisk.Opener opener, DiskSettings settings, DiskOwnership ownership, Clock clock,
            NodeWarnings warnings) {
        this.settings = settings;
        this.ownership = ownership;
        this.clock = clock;
        dataDisk = new OpenDisk(own);
        dataDisk.sample();
        disks.add(dataDisk);
        appender = new DiskAppender(disks, settings);
        FurtherDisk.Context context = new FurtherDisk.Context(settings, ownership, opener, disks, warnings, closing);
        furtherDisks = settings.paths().stream().map(path -> new FurtherDisk(path, context)).toList();
        if (ownership.cloudId().isPresent()) {
            furtherDisks.forEach(FurtherDisk::expectOpening);
        }
        furtherDisks.forEach(FurtherDisk::start);
        Thread.ofPlatform().daemon().name("lazuli-disk-balancer")
                .start(new DiskBalancer(disks, new ChunkMover(disks, appender, settings), settings, clock, closing));
        watchdog = Thread.ofPlatform().daemon().name("lazuli-disk-watchdog").start(this::watch);
    }

    @Override
    public synchronized void joinCloud(UUID cloudId) {
        if (ownership.cloudId().isEmpty()) {
            furtherDisks.forEach(FurtherDisk::expectOpening);
        }
        ownership.join(cloudId);
    }

    @Override
    public CompletionStage<Void> append(ChunkId id, int[] checksums, ByteBuffer bytes) {
        if (!bytes.isDirect() || !bytes.hasRemaining() || bytes.remaining() > ChunkRun.CHUNK_BYTES) {
            throw new IllegalArgumentException("no chunk: " + bytes);
        }
        ByteBuffer content = bytes.duplicate();
        return disks.isWritable() ? appender.append(id, checksums, content)
                : after(opening(), () -> appender.append(id, checksums, content));
    }

    @Override
    public CompletionStage<ChunkPart> read(ChunkId id, int offset, int maxBytes, ChunkBuffers buffers) {
        CompletableFuture<Void> opening = opening();
        boolean allOpen = opening.isDone();
        Supplier<CompletionStage<ChunkPart>> read =
                () -> disks.lookUp(all -> firstPart(id, all, disk -> disk.read(id, offset, maxBytes, buffers)));
        return read.get().exceptionallyCompose(failure -> !allOpen && Failures.cause(failure) instanceof ChunkMissingException
                ? after(opening, read) : CompletableFuture.failedStage(failure));
    }

    @Override
    public CompletionStage<ChunkPart> readDurable(ChunkId id, ChunkBuffers buffers) {
        return disks.lookUp(all -> firstPart(id, all, disk -> disk.readDurable(id, buffers)));
    }

    /** The first part wins, so a disk that hangs delays no chunk of the others. */
    private static CompletableFuture<ChunkPart> firstPart(
            ChunkId id, List<OpenDisk> all, Function<OpenDisk, CompletableFuture<ChunkPart>> read) {
        CompletableFuture<ChunkPart> result = new CompletableFuture<>();
        DiskSet.onEach(all, disk -> read.apply(disk).handle((part, failure) -> {
            if (failure == null && !result.complete(part)) {
                part.buffer().release();
            } else if (failure != null && !(Failures.cause(failure) instanceof ChunkMissingException)) {
                throw new CompletionException(Failures.cause(failure));
            }
            return null;
        })).whenComplete((done, failure) ->
                result.completeExceptionally(failure == null ? new ChunkMissingException(id) : failure));
        return result;
    }

    @Override
    public CompletionStage<Boolean> holds(ChunkId id) {
        return heldAmong(List.of(id)).thenApply(held -> !held.isEmpty());
    }

    @Override
    public CompletionStage<List<ChunkId>> heldAmong(List<ChunkId> ids) {
        CompletableFuture<Void> opening = opening();
        boolean allOpen = opening.isDone();
        Supplier<CompletionStage<List<ChunkId>>> ask = () -> askAll(chunks -> chunks.heldAmong(ids), List.<ChunkId>of())
                .thenApply(answers -> answers.stream().flatMap(List::stream).collect(Collectors.toSet()))
                .thenApply(held -> ids.stream().filter(held::contains).toList());
        return ask.get().thenCompose(
                held -> allOpen || held.size() == ids.size() ? CompletableFuture.completedStage(held) : after(opening, ask));
    }

    @Override
    public Map<Integer, SlotDigest> slotDigests() {
        return DiskTotals.slotDigests(disks.all());
    }

    @Override
    public CompletionStage<SlotDigest> slotDigest(int slot, long beforeMillis) {
        return askAll(chunks -> chunks.slotDigest(slot, beforeMillis), SlotDigest.EMPTY)
                .thenApply(digests -> digests.stream().reduce(SlotDigest.EMPTY, SlotDigest::plus));
    }

    @Override
    public CompletionStage<List<ChunkId>> slotIds(int slot, long fromMillis, ChunkId after) {
        return mergedPage(chunks -> chunks.slotIds(slot, fromMillis, after), Slots.ORDER, MAX_PAGE_IDS);
    }

    @Override
    public List<BucketDigest> digests(int group) {
        return DiskTotals.bucketDigests(disks.all(), group);
    }

    @Override
    public CompletionStage<List<ChunkId>> ids(int group, long fromMillis, long toMillis, ChunkId after, int maxIds) {
        return mergedPage(chunks -> chunks.ids(group, fromMillis, toMillis, after, maxIds), Comparator.naturalOrder(), maxIds);
    }

    @Override
    public CompletionStage<List<ChunkId>> damaged(ChunkId after, int maxIds) {
        return mergedPage(chunks -> chunks.damaged(after, maxIds), Comparator.naturalOrder(), maxIds);
    }

    @Override
    public CompletionStage<Void> forget(ChunkId id) {
        return disks.change(id, () -> DiskSet.onEach(disks.changeable(), disk -> disk.forget(id)).thenAccept(done -> { }));
    }

    @Override
    public CompletionStage<DropReport> drop(int group, NamedRuns named, long begunBeforeMillis) {
        return DiskSet.onEach(disks.changeable(), disk -> disk.drop(group, named, begunBeforeMillis))
                .thenApply(reports -> DiskTotals.dropped(group, reports));
    }

    @Override
    public boolean knownGarbage(ChunkId id) {
        return disks.all().stream().anyMatch(disk -> disk.chunks().knownGarbage(id));
    }

    @Override
    public void onFault(FaultListener listener) {
        disks.onFault(listener);
    }

    @Override
    public List<DiskStatus> disks() {
        return Stream.concat(Stream.of(dataDisk.diskStatus()), furtherDisks.stream().flatMap(disk -> disk.status().stream()))
                .toList();
    }

    @Override
    public LocalStatus status() {
        String notWritable = disks.isWritable() ? "" : dataDisk.status().notWritable();
        return DiskTotals.status(disks.all(), notWritable, appender.repairedElsewhere());
    }

    /** A further disk that does not close in time stays open, which is as safe as a crash. */
    @Override
    public void close() {
        closing.countDown();
        long deadlineNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(STALLS_PER_CLOSE * settings.stallMillis());
        try {
            for (FurtherDisk disk : furtherDisks) {
                disk.awaitEnd(Duration.ofNanos(deadlineNanos - clock.nanos()));
            }
            watchdog.join(settings.timeoutMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        dataDisk.chunks().close();
    }

    List<FurtherDisk> furtherDisks() {
        return furtherDisks;
    }

    private void watch() {
        try {
            while (!closing.await(settings.pollMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    furtherDisks.forEach(disk -> disk.age(settings.pollMillis()));
                    dataDisk.sample();
                } catch (RuntimeException e) {
                    LOG.error("watching the disks fails, and is tried again", e);
                }
            }
        } catch (InterruptedException e) {
            LOG.error("the watchdog of the disks was interrupted", e);
        }
    }

    /** Completes when no disk is in the state OPENING. */
    private CompletableFuture<Void> opening() {
        return CompletableFuture.allOf(furtherDisks.stream().map(FurtherDisk::opening).toArray(CompletableFuture[]::new));
    }

    /** While a disk opens, the node cannot say that a chunk is missing or has no room. It waits briefly, and is then busy. */
    private <T> CompletionStage<T> after(CompletableFuture<Void> opening, Supplier<CompletionStage<T>> call) {
        return opening.thenApply(done -> true).completeOnTimeout(false, settings.pollMillis(), TimeUnit.MILLISECONDS).thenCompose(
                open -> open ? call.get() : CompletableFuture.failedStage(new StorageException(StorageErrorCode.SERVER_BUSY)));
    }

    private <T> CompletableFuture<List<T>> askAll(Function<LocalChunks, CompletionStage<T>> question, T ifOffline) {
        return disks.lookUp(all -> DiskSet.onEach(all, disk -> disk.ask(question, ifOffline)));
    }

    private CompletionStage<List<ChunkId>> mergedPage(
            Function<LocalChunks, CompletionStage<List<ChunkId>>> page, Comparator<ChunkId> order, int maxIds) {
        return askAll(page, List.of())
                .thenApply(pages -> pages.stream().flatMap(List::stream).distinct().sorted(order).limit(maxIds).toList());
    }
}
