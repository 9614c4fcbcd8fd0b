package io.lazuli.database.archive;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps archives from using the disk space that databases need. Blobs go to all storage nodes, and a database is read-only once
 * two of its disks are nearly full. So it checks this node's disk and the second fullest of all. It is thread-safe, and blocks.
 */
final class ArchiveThrottle {

    private static final Duration LOOK_INTERVAL = Duration.ofSeconds(5);

    private final ArchiveContext site;
    private final AtomicLong nextLookNanos = new AtomicLong(System.nanoTime());
    private volatile Optional<RestoreEndpoint.PollReply> secondFullest = Optional.empty();

    ArchiveThrottle(ArchiveContext site) {
        this.site = site;
    }

    void require(long bytes) throws IOException {
        long dueNanos = nextLookNanos.get();
        if (System.nanoTime() - dueNanos >= 0
                && nextLookNanos.compareAndSet(dueNanos, System.nanoTime() + LOOK_INTERVAL.toNanos())) {
            secondFullest = new RestoreClient(site.node().system()).look("").stream()
                    .sorted(Comparator.comparingLong(RestoreEndpoint.PollReply::spareBytes)).skip(1).findFirst();
        }
        Optional<String> full = site.spareBytes() < bytes ? Optional.of(site.name())
                : secondFullest.filter(desk -> desk.spareBytes() < bytes).map(RestoreEndpoint.PollReply::node);
        if (full.isPresent()) {
            throw new IOException("the disk of " + full.get() + " has too little room");
        }
    }
}
