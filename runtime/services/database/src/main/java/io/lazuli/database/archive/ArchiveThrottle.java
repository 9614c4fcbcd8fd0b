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

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final ArchiveContext archiveContext;
    private final AtomicLong nextPollNanos = new AtomicLong(System.nanoTime());
    private volatile Optional<RestoreEndpoint.PollReply> secondFullest = Optional.empty();

    ArchiveThrottle(ArchiveContext archiveContext) {
        this.archiveContext = archiveContext;
    }

    void require(long bytes) throws IOException {
        long dueNanos = nextPollNanos.get();
        if (System.nanoTime() - dueNanos >= 0
                && nextPollNanos.compareAndSet(dueNanos, System.nanoTime() + POLL_INTERVAL.toNanos())) {
            secondFullest = new RestoreClient(archiveContext.node().system()).poll("").stream()
                    .sorted(Comparator.comparingLong(RestoreEndpoint.PollReply::spareBytes)).skip(1).findFirst();
        }
        Optional<String> full = archiveContext.spareBytes() < bytes ? Optional.of(archiveContext.name())
                : secondFullest.filter(reply -> reply.spareBytes() < bytes).map(RestoreEndpoint.PollReply::node);
        if (full.isPresent()) {
            throw new IOException("the disk of " + full.get() + " has too little room");
        }
    }
}
