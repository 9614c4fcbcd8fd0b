package io.lazuli.builder.work;

import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.kernel.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares the node's disk among the caches and running builds of all projects, and removes their files. When space is short, the
 * project that holds the most gives it up. Any thread; blocks.
 */
final class BuildSpace {

    private static final Logger LOG = LoggerFactory.getLogger(BuildSpace.class);
    /** For so long the other builds go on while less than the reserve is free and files are being removed. */
    private static final Duration MAX_RELIEF_TIME = Duration.ofSeconds(30);
    /** A build that is not measured by then counts with its last size. */
    private static final Duration MEASURE_TIMEOUT = Duration.ofSeconds(2);
    /** During a shortage, a build may grow and the free space may fall by this part of the reserve. */
    private static final int GROWTH_PART = 4;

    /** The disk when it was found nearly full, or when a build has ended since. */
    private record Shortage(long sinceNanos, long freeBytes) {}

    private final BuildDirectories directories;
    private final BuildCaches caches;
    private final Supplier<DiskNeeds> disk;
    private final Clock clock;
    private final Executor background;
    private final Set<DiskGuard> running = ConcurrentHashMap.newKeySet();
    /** The removals that were ordered and have not ended. */
    private final AtomicInteger removals = new AtomicInteger();
    private final Lock deciding = new ReentrantLock();
    private final AtomicReference<Shortage> shortage = new AtomicReference<>();

    /** @param background removes files */
    BuildSpace(BuildDirectories directories, BuildCaches caches, Supplier<DiskNeeds> disk, Clock clock, Executor background) {
        this.directories = directories;
        this.caches = caches;
        this.disk = disk;
        this.clock = clock;
        this.background = background;
    }

    void add(DiskGuard build) {
        running.add(build);
    }

    /** Releases the directory of a build or a probe whose processes have ended, and orders its removal. */
    void release(Path directory) {
        removals.incrementAndGet();
        running.stream().filter(build -> build.directory().equals(directory)).findAny().ifPresent(build -> {
            // What it has written must not count against the others.
            shortage.set(null);
            running.remove(build);
        });
        directories.release(directory);
        removeSoon();
    }

    /** Whether a shortage may pass in a moment, because builds can still be stopped or their files are being removed. */
    boolean mayRecover() {
        return !running.isEmpty() || removals.get() > 0;
    }

    /** If the disk is nearly full, it drops caches and stops builds. Each running build calls it again and again. */
    void relieve(DiskNeeds needs) throws IOException {
        Optional<String> reason = DiskGuard.shortage(needs);
        if (reason.isEmpty()) {
            shortage.set(null);
            running.forEach(DiskGuard::resetGrowth);
        } else if (deciding.tryLock()) {
            boolean freed;
            try {
                freed = !running.stream().allMatch(DiskGuard::isCancelled) && decide(needs, reason.get());
            } finally {
                deciding.unlock();
            }
            if (freed) {
                removeSoon();
            }
        }
    }

    /** Returns whether it has ordered a removal. */
    private boolean decide(DiskNeeds needs, String reason) throws IOException {
        List<DiskGuard> builds = List.copyOf(running);
        Set<String> projects = new HashSet<>(caches.projects());
        builds.forEach(build -> projects.add(build.project()));
        if (projects.size() == 1 && removals.get() == 0) {
            builds.forEach(build -> build.cancel(reason));
            return false;
        }
        stopWriters(builds, needs, reason);
        // The free space is read last, so it is never older than the end of a removal.
        long missingBytes = isFreeing() ? 0 : DiskGuard.missingBytes(needs);
        if (missingBytes == 0) {
            return false;
        }
        Set<Path> chosen = evict(missingBytes);
        builds.stream().filter(build -> chosen.contains(build.directory())).forEach(build -> build.cancel(reason));
        return true;
    }

    /** Measures the builds, and stops those that go on filling the disk. If the writer cannot be told, it stops all. */
    private void stopWriters(List<DiskGuard> builds, DiskNeeds needs, String reason) throws IOException {
        long maxGrowthBytes = needs.reserveBytes() / GROWTH_PART;
        long beforeBytes = needs.disk().freeBytes();
        measure();
        builds.stream().filter(build -> build.growthBytes() > maxGrowthBytes).forEach(build -> build.cancel(reason));
        Shortage now = new Shortage(clock.nanos(), needs.disk().freeBytes());
        Shortage first = shortage.updateAndGet(known -> known == null ? now : known);
        // Only what was lost between two measurements can have been seen by them.
        boolean unexplained = first.freeBytes() - Math.max(beforeBytes, now.freeBytes()) > maxGrowthBytes
                && builds.stream().noneMatch(DiskGuard::isCancelled);
        boolean overdue =
                now.freeBytes() < needs.reserveBytes() && now.sinceNanos() - first.sinceNanos() >= MAX_RELIEF_TIME.toNanos();
        if (unexplained || overdue) {
            builds.forEach(build -> build.cancel(reason));
        }
    }

    /** How much that will free is not known, so nobody else loses anything before it is done. */
    private boolean isFreeing() {
        return running.stream().anyMatch(DiskGuard::isCancelled) || removals.get() > 0;
    }

    private void measure() {
        CompletableFuture.allOf(running.stream().map(DiskGuard::measureSoon).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, MEASURE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    /** It orders a removal, which the caller must carry out. */
    private Set<Path> evict(long lackingBytes) throws IOException {
        Set<Path> chosen = caches.evict(running.stream().map(DiskGuard::holder).toList(), lackingBytes);
        removals.incrementAndGet();
        return chosen;
    }

    private void removeSoon() {
        try {
            background.execute(this::removeAndEvict);
        } catch (RejectedExecutionException e) {
            removals.decrementAndGet();
            LOG.debug("The node ends, so its next start removes the files of builds", e);
        }
    }

    /** Removes the files of ended builds, and the caches that are too old or too many. */
    void sweep() {
        removals.incrementAndGet();
        removeAndEvict();
    }

    private void removeAndEvict() {
        try {
            remove();
            if (caches.exist()) {
                evictForBuilds(disk.get());
                remove();
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot remove the files of builds: {}", e.toString());
        }
    }

    /** It stops no build. But if one is the cause, the caches of the other projects stay. */
    private void evictForBuilds(DiskNeeds needs) throws IOException {
        deciding.lock();
        try {
            long lackingBytes = DiskGuard.lackingBytes(needs);
            if (lackingBytes > 0) {
                measure();
            }
            evict(isFreeing() ? 0 : Math.min(lackingBytes, DiskGuard.lackingBytes(needs)));
        } finally {
            deciding.unlock();
        }
    }

    private void remove() throws IOException {
        try {
            directories.sweep();
        } finally {
            removals.decrementAndGet();
        }
    }
}
