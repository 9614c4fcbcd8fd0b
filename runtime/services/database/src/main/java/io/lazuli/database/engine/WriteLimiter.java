package io.lazuli.database.engine;

import io.lazuli.database.model.DiskPressure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a primary's users from filling the disk. PostgreSQL has no quota, and any session can override a read-only default.
 * So on a full disk this watches the size. Growth ends the sessions, and repeated growth locks users out for doubling times.
 */
final class WriteLimiter {

    private static final Logger LOG = LoggerFactory.getLogger(WriteLimiter.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);
    /** Transactions that were open when the room became low get this long to finish. */
    private static final Duration GRACE = Duration.ofSeconds(1);
    /** Deleting and vacuuming add a few pages to maps and catalogs. */
    private static final long TOLERATED_GROWTH_BYTES = 2L << 20;
    private static final Duration FIRST_LOCKOUT = Duration.ofSeconds(2);
    private static final Duration MAX_LOCKOUT = Duration.ofMinutes(10);
    private static final String NOT_DELETING = "query !~* '^\\s*(begin[^;]*;\\s*)?(delete|truncate|drop|vacuum(?!.*full))\\M'";

    private final Postmaster postmaster;
    private final Usage usage;
    private final Path directory;

    private boolean reloadIsDue;
    private long scarceSinceNanos;
    private Deadline nextCheck = new Deadline(Duration.ZERO);
    private long smallestBytes = Long.MAX_VALUE;
    private Duration nextLockout = Duration.ZERO;
    private Deadline lockout = new Deadline(Duration.ZERO);

    WriteLimiter(Postmaster postmaster, Usage usage, Path directory) {
        this.postmaster = postmaster;
        this.usage = usage;
        this.directory = directory;
    }

    void limit(DiskPressure pressure) throws IOException, InterruptedException {
        if (pressure != DiskPressure.FULL) {
            smallestBytes = Long.MAX_VALUE;
            nextLockout = Duration.ZERO;
            lockout = new Deadline(Duration.ZERO);
        }
        configure(pressure != DiskPressure.AMPLE);
        if (pressure != DiskPressure.AMPLE && nextCheck.hasPassed()) {
            endEarlierWriters(pressure);
            if (pressure == DiskPressure.FULL) {
                stopGrowth();
            }
            nextCheck = new Deadline(CHECK_INTERVAL);
        }
    }

    private void configure(boolean scarce) throws IOException, InterruptedException {
        ServerConfig config = postmaster.config;
        boolean admits = lockout.hasPassed();
        boolean begins = scarce && !config.diskIsScarce;
        reloadIsDue |= scarce != config.diskIsScarce || admits != config.admitsUsers;
        config.diskIsScarce = scarce;
        config.admitsUsers = admits;
        try {
            if (reloadIsDue) {
                postmaster.reload();
                reloadIsDue = false;
            }
        } finally {
            scarceSinceNanos = begins ? System.nanoTime() : scarceSinceNanos;
        }
    }

    /**
     * A transaction or statement that began earlier knows neither the read-only default nor the limit of temporary files. The
     * readers have a higher limit of their own.
     */
    private void endEarlierWriters(DiskPressure pressure) throws IOException, InterruptedException {
        Duration scarceFor = Duration.ofNanos(System.nanoTime() - scarceSinceNanos);
        if (pressure == DiskPressure.LOW && scarceFor.compareTo(GRACE) < 0) {
            return;
        }
        int ended = postmaster.session().endUserSessions("(least(xact_start, query_start) < now() - ? * interval '1 ms' or "
                + Readers.IS_READER + ") and (backend_xid is not null and " + NOT_DELETING
                + " or (select sum(size) from pg_ls_tmpdir() where starts_with(name, 'pgsql_tmp' || pid || '.')) > ?)",
                scarceFor.toMillis(), ServerConfig.SCARCE_TEMP_BYTES);
        if (ended > 0) {
            LOG.warn("the disk of {} is nearly full, so {} writing sessions are ended", directory, ended);
        }
    }

    private void stopGrowth() throws IOException, InterruptedException {
        long sizeBytes = usage.measureSizeBytes();
        smallestBytes = Math.min(smallestBytes, sizeBytes);
        if (sizeBytes - smallestBytes <= TOLERATED_GROWTH_BYTES) {
            return;
        }
        lockout = new Deadline(nextLockout);
        configure(true);
        // The server does not tell which session has written. One that seems to delete is spared the first time.
        int ended = postmaster.session().endUserSessions(nextLockout.isZero() ? NOT_DELETING : "true");
        LOG.warn("the database in {} grows on a full disk, so {} sessions are ended, and new ones are refused for {} s",
                directory, ended, nextLockout.toSeconds());
        smallestBytes = Long.MAX_VALUE;
        nextLockout = Duration.ofSeconds(
                Math.clamp(2 * nextLockout.toSeconds(), FIRST_LOCKOUT.toSeconds(), MAX_LOCKOUT.toSeconds()));
    }
}
