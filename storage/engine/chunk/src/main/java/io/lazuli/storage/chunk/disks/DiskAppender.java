package io.lazuli.storage.chunk.disks;

import io.lazuli.kernel.Failures;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores a chunk on one of a node's disks, and passes over those that are full, fail or stall. Any thread may use it. */
final class DiskAppender {

    private static final Logger LOG = LoggerFactory.getLogger(DiskAppender.class);
    /** An append waits for this part of the stall time to hear whether a disk has its chunk already. */
    private static final int LOOKUPS_PER_STALL = 10;

    private record Candidate(OpenDisk disk, boolean ready, boolean hasProblem, double rank) {}

    private record Lookup(OpenDisk disk, CompletableFuture<Boolean> held) {}

    private final DiskSet disks;
    private final long lookupTimeoutMillis;
    private final AtomicLong repairedElsewhere = new AtomicLong();

    DiskAppender(DiskSet disks, DiskSettings settings) {
        this.disks = disks;
        lookupTimeoutMillis = settings.stallMillis() / LOOKUPS_PER_STALL;
    }

    CompletableFuture<Void> append(ChunkId id, int[] checksums, ByteBuffer bytes) {
        return disks.change(id, () -> {
            List<OpenDisk> asked = disks.changeable();
            List<Lookup> lookups = asked.stream().map(disk -> new Lookup(disk, disk.holds(id))).toList();
            return DiskSet.onEach(lookups, lookup -> holdsPromptly(lookup, id)).thenCompose(answers -> {
                int holder = answers.indexOf(true);
                CompletableFuture<OpenDisk> stored = holder < 0 ? store(targetsFor(id), id, checksums, bytes)
                        : repeat(asked.get(holder), id, checksums, bytes);
                return stored.thenCompose(disk -> {
                    lookups.stream().filter(other -> other.disk() != disk).forEach(other -> suspectUnlessAbsent(other, id));
                    if (!asked.equals(disks.all())) {
                        disks.suspectDuplicates(Slots.of(id));
                    }
                    return clearDamage(id, disk);
                });
            });
        });
    }

    /** Returns the disks that take chunks, the best one first. That of the data directory is always among them. */
    List<OpenDisk> targetsFor(ChunkId id) {
        return disks.all().stream().filter(OpenDisk::takesChunks)
                .map(disk -> new Candidate(disk, disk.isReadyForChunks(), disk.hasProblem(),
                        DiskShares.rank(id, disk.diskStatus())))
                .sorted(Comparator.comparing(Candidate::ready).reversed().thenComparing(Candidate::hasProblem)
                        .thenComparingDouble(Candidate::rank))
                .map(Candidate::disk).toList();
    }

    /** Tries the targets in turn, and returns the one that has the chunk. The node is full only if all of them are. */
    CompletableFuture<OpenDisk> store(List<OpenDisk> targets, ChunkId id, int[] checksums, ByteBuffer bytes) {
        OpenDisk first = targets.getFirst();
        List<OpenDisk> rest = targets.subList(1, targets.size());
        return first.append(id, checksums, bytes, rest.stream().anyMatch(OpenDisk::isReadyForChunks)).thenApply(done -> first)
                .exceptionallyCompose(failure -> {
                    Throwable cause = Failures.cause(failure) instanceof TimeoutException
                            ? new StorageException(StorageErrorCode.SERVER_BUSY) : Failures.cause(failure);
                    if (rest.isEmpty() || !(cause instanceof StorageException refusal)) {
                        return CompletableFuture.failedFuture(cause);
                    }
                    LOG.debug("{} does not take chunk {}: {}", first.diskStatus().path(), id, refusal.error());
                    return store(rest, id, checksums, bytes).exceptionallyCompose(later -> CompletableFuture.failedFuture(
                            refusal.error() == StorageErrorCode.INSUFFICIENT_STORAGE ? later : refusal));
                });
    }

    /** Counts the damaged chunks that were replaced on another disk. */
    long repairedElsewhere() {
        return repairedElsewhere.get();
    }

    /** The holder writes nothing, but checks the bytes. If it cannot, they go to another disk. */
    private CompletableFuture<OpenDisk> repeat(OpenDisk holder, ChunkId id, int[] checksums, ByteBuffer bytes) {
        List<OpenDisk> targets = Stream.concat(Stream.of(holder), targetsFor(id).stream()).distinct().toList();
        return store(targets, id, checksums, bytes);
    }

    /** The answer is false if the disk gives none in time. */
    private CompletableFuture<Boolean> holdsPromptly(Lookup lookup, ChunkId id) {
        if (lookup.disk().isStalled()) {
            return CompletableFuture.completedFuture(false);
        }
        return lookup.held().copy().orTimeout(lookupTimeoutMillis, TimeUnit.MILLISECONDS).exceptionally(failure -> {
            LOG.debug("{} does not say whether it has chunk {}", lookup.disk().diskStatus().path(), id, failure);
            return false;
        });
    }

    /** A late answer counts too, because the search of a whole slot would slow a busy disk further. */
    private void suspectUnlessAbsent(Lookup lookup, ChunkId id) {
        lookup.held().whenComplete((held, failure) -> {
            if (failure != null || held) {
                disks.suspectDuplicates(Slots.of(id));
            }
        });
    }

    /** Removes the chunk from the other disks that list it as damaged. What fails here is left to the {@link DiskBalancer}. */
    private CompletableFuture<Void> clearDamage(ChunkId id, OpenDisk holder) {
        List<OpenDisk> others =
                disks.changeable().stream().filter(disk -> disk != holder && disk.mayHaveDamage() && !disk.isStalled()).toList();
        return DiskSet.onEach(others, disk -> disk.ask(chunks -> chunks.damaged(predecessor(id), 1), List.<ChunkId>of())
                .thenCompose(damaged -> damaged.contains(id) ? disk.forget(id).thenRun(repairedElsewhere::incrementAndGet)
                        : CompletableFuture.<Void>completedFuture(null)))
                .handle((done, failure) -> {
                    if (failure != null) {
                        LOG.debug("a damaged copy of chunk {} stays for now", id, failure);
                    }
                    return null;
                });
    }

    /** Returns the highest id below this one, or null for the first of a group. */
    private static ChunkId predecessor(ChunkId id) {
        if (id.index() > 0) {
            return new ChunkId(id.group(), id.createdMillis(), id.nonce(), id.index() - 1);
        }
        long createdMillis = id.nonce() == 0 ? id.createdMillis() - 1 : id.createdMillis();
        return createdMillis < 0 ? null : new ChunkId(id.group(), createdMillis, id.nonce() - 1, Integer.MAX_VALUE);
    }
}
