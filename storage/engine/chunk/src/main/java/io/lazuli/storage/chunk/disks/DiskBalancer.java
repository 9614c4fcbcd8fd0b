package io.lazuli.storage.chunk.disks;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.storage.chunk.ChunkDamagedException;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkMissingException;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.local.LocalChunks;
import io.lazuli.storage.model.ChunkRun;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background work between a node's disks: it removes duplicates, empties disks and evens them out. It stores nothing, so
 * after a crash it finds what is left to do. It runs on one thread.
 */
final class DiskBalancer implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskBalancer.class);
    /** The pause between rounds lets every disk renew its numbers. */
    private static final int POLLS_PER_PAUSE = 2;
    /** Each kind of work gets the bytes of so many seconds in a round. */
    private static final int ROUND_SECONDS = 20;
    private static final int PAGE_IDS = 256;
    /** A small chunk costs a disk about as much time as one of this size. */
    private static final int MIN_COST_BYTES = 64 << 10;
    /** Each listed id counts as so many bytes of the rate. */
    private static final int LISTED_ID_COST_BYTES = 1 << 10;
    /** Damaged chunks are read again rarely, because a bad sector can block a disk for seconds. */
    private static final int ROUNDS_PER_DAMAGE_RETRY = 60;

    private final DiskSet disks;
    private final ChunkMover mover;
    private final DiskSettings settings;
    private final Clock clock;
    private final CountDownLatch closing;
    private final long roundBytes;
    /** The last id that was looked at in each disk's list of damaged chunks. */
    private final Map<OpenDisk, ChunkId> damageCursors = new HashMap<>();
    private String lastFailure = "";

    DiskBalancer(DiskSet disks, ChunkMover mover, DiskSettings settings, Clock clock, CountDownLatch closing) {
        this.disks = disks;
        this.mover = mover;
        this.settings = settings;
        this.clock = clock;
        this.closing = closing;
        roundBytes = ROUND_SECONDS * settings.moveBytesPerSecond();
    }

    @Override
    public void run() {
        try (mover) {
            for (long round = 1; pause(TimeUnit.MILLISECONDS.toNanos(POLLS_PER_PAUSE * settings.pollMillis())); round++) {
                if (disks.all().stream().allMatch(OpenDisk::isChangeable)) {
                    List.<Runnable>of(this::moveChunks, this::removeDuplicates, this::clearDamage).forEach(this::attempt);
                    if (round % ROUNDS_PER_DAMAGE_RETRY == 0) {
                        attempt(() -> disks.changeable().forEach(this::moveDamagedIfEmptying));
                    }
                }
            }
        }
    }

    private void attempt(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            String failure = Failures.cause(e).toString();
            if (isRunning() && !failure.equals(lastFailure)) {
                LOG.warn("moving chunks between this node's disks fails, and is tried again: {}", failure);
            }
            lastFailure = failure;
        }
    }

    private void moveChunks() {
        Comparator<OpenDisk> byFillLevel = Comparator.comparingDouble(disk -> DiskShares.fillLevel(disk.diskStatus()));
        List<OpenDisk> all = disks.changeable();
        Optional<OpenDisk> target = all.stream().filter(OpenDisk::isReadyForChunks).min(byFillLevel);
        Optional<OpenDisk> fullest = all.stream().filter(disk -> !disk.isStalled() && !disk.chunks().slotDigests().isEmpty())
                .max(Comparator.comparing(OpenDisk::isEmptying).thenComparing(byFillLevel));
        if (target.isEmpty() || fullest.isEmpty()) {
            return;
        }
        OpenDisk source = fullest.get();
        if (source.isEmptying()) {
            moveOldest(source, Optional.empty(), roundBytes);
        } else {
            long bytes = DiskShares.bytesToMove(source.diskStatus(), target.get().diskStatus());
            moveOldest(source, target, Math.min(roundBytes, bytes));
        }
    }

    /** Chunks of one age lie together. So the source reads in sequence, and whole extents become garbage. */
    private void moveOldest(OpenDisk source, Optional<OpenDisk> target, long maxBytes) {
        long leftBytes = maxBytes;
        for (int group : source.status().chunksByGroup().keySet()) {
            List<ChunkId> page = List.of();
            while (leftBytes > 0 && isRunning() && source.isEmptying() == target.isEmpty()) {
                ChunkId after = page.isEmpty() ? null : page.getLast();
                int count = Math.clamp(leftBytes / ChunkRun.CHUNK_BYTES, 1, ChunkMover.MAX_IN_FLIGHT);
                page = source.ask(chunks -> chunks.ids(group, 0, Long.MAX_VALUE, after, count), List.<ChunkId>of()).join();
                if (page.isEmpty()) {
                    break;
                }
                leftBytes -= paced(page, id -> mover.move(id, source, target));
            }
        }
    }

    /** A read error may have passed. The mover verifies each chunk, so one that is really damaged stays. */
    private void moveDamagedIfEmptying(OpenDisk source) {
        Optional<ChunkId> cursor = Optional.empty();
        while (source.isEmptying() && isRunning()) {
            ChunkId after = cursor.orElse(null);
            List<ChunkId> page = source.ask(chunks -> chunks.damaged(after, PAGE_IDS), List.<ChunkId>of()).join();
            if (page.isEmpty()) {
                return;
            }
            paced(page, id -> mover.move(id, source, Optional.empty()));
            cursor = Optional.of(page.getLast());
        }
    }

    private void removeDuplicates() {
        if (disks.changeable().size() == 1) {
            return;
        }
        List<Integer> slots = List.copyOf(disks.suspectSlots());
        long spentBytes = 0;
        for (int i = 0; i < slots.size() && spentBytes < roundBytes && isRunning(); i++) {
            int slot = slots.get(i);
            disks.suspectSlots().remove(slot);
            try {
                spentBytes += removeDuplicatesIn(slot);
            } catch (RuntimeException e) {
                disks.suspectDuplicates(slot);
                throw e;
            }
        }
    }

    private long removeDuplicatesIn(int slot) {
        long spentBytes = 0;
        Optional<ChunkId> cursor = Optional.empty();
        do {
            ChunkId after = cursor.orElse(null);
            List<List<ChunkId>> pages = DiskSet.onEach(disks.changeable(),
                    disk -> disk.ask(chunks -> chunks.slotIds(slot, 0, after), List.<ChunkId>of())).join();
            Set<ChunkId> seen = new HashSet<>();
            List<ChunkId> duplicates = pages.stream().flatMap(List::stream).filter(id -> !seen.add(id)).distinct().toList();
            long listingBytes = pages.stream().mapToLong(List::size).sum() * LISTED_ID_COST_BYTES;
            pause(nanosFor(listingBytes));
            spentBytes += listingBytes + paced(duplicates, mover::removeDuplicates);
            cursor = pages.stream().filter(page -> page.size() == LocalChunks.MAX_PAGE_IDS).map(List::getLast).min(Slots.ORDER);
        } while (cursor.isPresent() && isRunning());
        return spentBytes;
    }

    /** Removes the damaged chunks of which another disk has a sound copy, one page of each disk in a round. */
    private void clearDamage() {
        List<OpenDisk> damagedDisks = disks.changeable().stream().filter(OpenDisk::mayHaveDamage).toList();
        damageCursors.keySet().retainAll(damagedDisks);
        for (OpenDisk disk : damagedDisks) {
            ChunkId after = damageCursors.remove(disk);
            List<ChunkId> page = disk.ask(chunks -> chunks.damaged(after, PAGE_IDS), List.<ChunkId>of()).join();
            if (page.size() == PAGE_IDS) {
                damageCursors.put(disk, page.getLast());
            }
            for (OpenDisk other : disks.changeable()) {
                paced(other.ask(chunks -> chunks.heldAmong(page), List.<ChunkId>of()).join(), mover::removeDuplicates);
            }
        }
    }

    /** Works on a few chunks at a time, within the rate. Returns the cost in bytes. */
    private long paced(List<ChunkId> ids, Function<ChunkId, CompletableFuture<Integer>> work) {
        long totalBytes = 0;
        for (int from = 0; from < ids.size() && isRunning(); from += ChunkMover.MAX_IN_FLIGHT) {
            long beginNanos = clock.nanos();
            List<ChunkId> batch = ids.subList(from, Math.min(ids.size(), from + ChunkMover.MAX_IN_FLIGHT));
            long bytes = DiskSet.onEach(batch, id -> work.apply(id).exceptionally(DiskBalancer::skipIfGone)).join().stream()
                    .mapToLong(length -> Math.max(MIN_COST_BYTES, length)).sum();
            totalBytes += bytes;
            pause(nanosFor(bytes) - (clock.nanos() - beginNanos));
        }
        return totalBytes;
    }

    private long nanosFor(long bytes) {
        return TimeUnit.SECONDS.toNanos(bytes) / settings.moveBytesPerSecond();
    }

    private static int skipIfGone(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (!(cause instanceof ChunkMissingException || cause instanceof ChunkDamagedException)) {
            throw new CompletionException(cause);
        }
        LOG.debug("not moved: {}", cause.getMessage());
        return 0;
    }

    private boolean isRunning() {
        return pause(0);
    }

    /** Returns whether the node still runs. */
    private boolean pause(long nanos) {
        try {
            return !closing.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
