package io.lazuli.storage.partition.blob.service;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.placement.ChunkPlacement;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobRows;
import io.lazuli.storage.partition.directory.DirectoryKind;
import io.lazuli.storage.partition.directory.TableDirectoryReader;
import io.lazuli.storage.partition.directory.TableEntry;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Walks the rows of all blobs of the cloud, and asks the nodes for the chunks that they name. Nodes that compare their chunks
 * cannot notice what all of them have lost. It keeps nothing between pages, and any thread that may block can use it.
 */
public final class LostBlobSearch {

    private static final Logger LOG = LoggerFactory.getLogger(LostBlobSearch.class);
    /** A page ends with the batch that reaches one of these two limits. */
    private static final int MAX_PAGE_FINDINGS = 1_000;
    private static final long MAX_PAGE_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** A move can hide a chunk from one round of questions. */
    private static final int LOCATE_ROUNDS = 2;
    /** The pace charges this for each batch, so that many small containers are paced too. */
    private static final int BATCH_OVERHEAD_ROWS = 100;

    /**
     * @param unread containers of which some rows could not be read, as {@code account/container}
     * @param away the nodes and disks that could not be asked for a missing chunk
     * @param nextMarker empty after the last page
     */
    public record Page(List<LostBlob> blobs, List<String> unread, List<String> away, long checkedBlobs, String nextMarker) {}

    private final TableDirectoryReader directories;
    private final BiFunction<String, Long, ContainerRanges> rangesByNumber;
    private final BlobReads reads;
    private final IntPredicate hasLeader;
    private final ChunkPlacement placement;
    private final UpkeepSettings pace;
    private final Clock clock;

    /** @param hasLeader by group; the search waits for no rows of a group without one */
    public LostBlobSearch(RowStore store, IntPredicate hasLeader, ChunkPlacement placement, UpkeepSettings pace, Clock clock) {
        this.directories = new TableDirectoryReader(DirectoryKind.CONTAINERS, store, unfinished -> { });
        this.rangesByNumber = ContainerWays.rangesByNumber(store, Duration.ofSeconds(Blocking.MAX_WAIT_SECONDS));
        this.reads = BlobReads.ofEverything(store, Runnable::run);
        this.hasLeader = hasLeader;
        this.placement = placement;
        this.pace = pace;
        this.clock = clock;
    }

    /**
     * Searches for a short time, so a page may be empty and still have a successor. It fails if a directory cannot be read.
     *
     * @param marker empty for the first page
     * @throws StorageException InvalidMarker; ServerBusy while this node does not know which nodes there are
     */
    public Page page(String marker) {
        LossCursor from = LossCursor.parse(marker);
        if (placement.table().isEmpty()) {
            throw new StorageException(StorageErrorCode.SERVER_BUSY);
        }
        return new PageWalk().from(from);
    }

    /** Whether all nodes and disks answer, and lack bytes of this blob. It is false if that cannot be told now. */
    public boolean isGone(String account, String container, String blob) {
        LossCursor start = LossCursor.before(account, container);
        PageWalk walk = new PageWalk();
        return placement.table().isPresent() && entryAt(start).filter(entry -> entry.name().equals(container))
                .map(entry -> walk.checkOrSkip(entry, start.in(entry).at(BlobRows.from(blob), 0, Optional.empty())))
                .stream().flatMap(next -> Stream.concat(walk.blobs.stream(), next.unfinished().stream()))
                .anyMatch(lost -> lost.name().equals(blob) && lost.gone());
    }

    /** Names the disks whose chunks do not count at present, but may come back. */
    public static List<String> disksAway(ChunkPlacement.Report report) {
        return report.nodes().entrySet().stream()
                .filter(node -> node.getValue().disks().stream().anyMatch(disk -> !disk.state().serves()))
                .map(node -> "a disk of " + node.getKey().value()).toList();
    }

    /** Collects one page. */
    private final class PageWalk {

        private final List<LostBlob> blobs = new ArrayList<>();
        private final Set<String> unread = new LinkedHashSet<>();
        private final Set<String> away = new TreeSet<>();
        private long checkedBlobs;
        private long costRows;

        Page from(LossCursor first) {
            long beganNanos = clock.nanos();
            Optional<LossCursor> next = Optional.of(first);
            do {
                costRows += BATCH_OVERHEAD_ROWS;
                next = step(next.get());
                long dueNanos = TimeUnit.SECONDS.toNanos(costRows) / pace.rowsPerSecond();
                pause(Math.min(dueNanos, MAX_PAGE_NANOS) - (clock.nanos() - beganNanos));
            } while (next.isPresent() && blobs.size() + unread.size() < MAX_PAGE_FINDINGS
                    && clock.nanos() - beganNanos < MAX_PAGE_NANOS);
            return new Page(blobs, List.copyOf(unread), List.copyOf(away), checkedBlobs, next.map(LossCursor::marker).orElse(""));
        }

        private Optional<LossCursor> step(LossCursor cursor) {
            Optional<TableEntry> entry = cursor.account().isEmpty() ? Optional.empty() : entryAt(cursor);
            if (entry.isEmpty()) {
                return Blocking.await(directories.accounts(cursor.account())).stream().findFirst()
                        .map(account -> LossCursor.before(account, ""));
            }
            TableEntry container = entry.get();
            return Optional.of(holdsBlobs(container) ? checkOrSkip(container, cursor.in(container)) : cursor.behind(container));
        }

        /** Skips the rest of a range that cannot be read. The container's other ranges may be in other groups. */
        private LossCursor checkOrSkip(TableEntry container, LossCursor cursor) {
            String name = cursor.account() + "/" + container.name();
            ContainerRanges ranges = rangesByNumber.apply(cursor.account(), container.number());
            byte[] rangeEnd = {};
            try {
                ContainerRanges.Place range = Blocking.await(ranges.on(BlobKeys.ofRow(cursor.row()),
                        (place, timeout) -> CompletableFuture.completedStage(Optional.of(place))));
                rangeEnd = range.high();
                if (hasLeader.test(range.partition().group())) {
                    return check(container, ranges, cursor);
                }
            } catch (RuntimeException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                LOG.info("a part of the container {} was not searched for lost bytes: {}", name, e.toString());
            }
            if (entryAt(cursor).filter(now -> now.number() == container.number() && holdsBlobs(now)).isEmpty()) {
                // The container was deleted or replaced meanwhile.
                return LossCursor.before(cursor.account(), cursor.entryKey());
            }
            unread.add(name);
            cursor.unfinished().ifPresent(blobs::add);
            return rangeEnd.length == 0 ? cursor.behind(container)
                    : cursor.at(RangeRows.entityKey(rangeEnd), 0, Optional.empty());
        }

        private LossCursor check(TableEntry container, ContainerRanges ranges, LossCursor cursor) {
            ChunkBatch batch = ChunkBatch.of(
                    Blocking.await(reads.page(ranges, cursor.row(), BlobRows.indexEnd(), pace.pageRows(), List.of())),
                    cursor.row(), cursor.chunk());
            costRows += Math.max(batch.rows().size(), batch.ids().size());
            Map<String, LostBlob> found = new LinkedHashMap<>();
            cursor.unfinished().ifPresent(blob -> found.put(blob.name(), blob));
            lostIn(batch, cursor.account(), container, ranges).forEach(blob -> found.merge(blob.name(), blob, LostBlob::merge));

            byte[] next = batch.nextRow();
            checkedBlobs += batch.rows().stream().map(Row::key)
                    .filter(key -> BlobRows.isCurrent(key) && !Arrays.equals(key, next)).count();
            Optional<LostBlob> unfinished = found.values().stream()
                    .filter(blob -> next != null && Arrays.compareUnsigned(next, BlobRows.behind(blob.name())) < 0).findAny();
            unfinished.ifPresent(blob -> found.remove(blob.name()));
            blobs.addAll(found.values());
            return next == null ? cursor.behind(container) : cursor.at(next, batch.nextChunk(), unfinished);
        }

        private List<LostBlob> lostIn(ChunkBatch batch, String account, TableEntry container, ContainerRanges ranges) {
            NavigableSet<ChunkId> missing = new TreeSet<>(batch.ids());
            Set<String> notAsked = new HashSet<>();
            for (int round = 1; round <= LOCATE_ROUNDS && !missing.isEmpty(); round++) {
                if (round == LOCATE_ROUNDS) {
                    // This precedes the last round, so a disk that returns meanwhile is either asked or known to be away.
                    Blocking.await(placement.report()).map(LostBlobSearch::disksAway).ifPresent(notAsked::addAll);
                }
                ChunkPlacement.Locations locations = Blocking.await(placement.locate(List.copyOf(missing)));
                missing.removeIf(id -> !locations.copies().getOrDefault(id, Set.of()).isEmpty());
                locations.silent().forEach(node -> notAsked.add(node.value()));
            }
            if (missing.isEmpty()) {
                return List.of();
            }
            away.addAll(notAsked);
            boolean softDeleted = container.state() == TableEntry.State.DELETED;
            return new LossConfirmation(reads, ranges, missing).confirm(batch.rows()).entrySet().stream()
                    .map(blob -> new LostBlob(account, container.name(), blob.getKey(), notAsked.isEmpty(),
                            softDeleted ? Set.of(LostBlob.Part.DELETED) : blob.getValue()))
                    .toList();
        }
    }

    private Optional<TableEntry> entryAt(LossCursor cursor) {
        return Blocking.await(directories.entries(DirectoryKind.CONTAINERS.directoryOf(cursor.account()), cursor.entryKey(), 1))
                .entries().stream().findFirst();
    }

    /** False while the container is being created, destroyed or imported. */
    private static boolean holdsBlobs(TableEntry container) {
        return container.exported().isPresent();
    }

    private static void pause(long nanos) {
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }
}
