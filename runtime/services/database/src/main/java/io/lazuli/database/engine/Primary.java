package io.lazuli.database.engine;

import io.lazuli.database.model.Server.DamagedException;
import io.lazuli.database.model.Server.Observation;
import io.lazuli.database.model.Server.Standbys;
import io.lazuli.database.model.WalPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A server from the beginning of its promotion until it ends. */
final class Primary {

    /** The timeline that a primary writes. It fails on a standby. */
    static final String TIMELINE = "('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int";

    private static final Duration PROMOTION_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SENDERS_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration SLOT_CHECK_INTERVAL = Duration.ofSeconds(2);

    final int timeline;
    final WriteLimiter limiter;
    private final Postmaster postmaster;
    private final CopyFiles files;
    private final Usage usage;

    private boolean triggered;
    /** Null while a change is not known to be complete. */
    private List<String> synchronousInForce;
    private boolean commitsWait = true;
    private List<String> slots = List.of();
    private Deadline slotCheck = new Deadline(SLOT_CHECK_INTERVAL);

    Primary(int timeline, Postmaster postmaster, CopyFiles files, Usage usage) {
        this.timeline = timeline;
        this.postmaster = postmaster;
        this.files = files;
        this.usage = usage;
        limiter = new WriteLimiter(postmaster, usage, files.directory);
    }

    void promote(Standbys standbys) throws IOException, InterruptedException {
        slots = standbys.slots();
        if (!triggered) {
            files.unmarkStandby();
            postmaster.timelines().skipTo(timeline);
            if (postmaster.isOpen()) {
                // Slots that are made now keep the WAL from before the promotion's checkpoint.
                Slots.keepOnly(postmaster.session(), slots);
                postmaster.session().execute("select pg_promote(false) where pg_is_in_recovery()");
            } else {
                files.write(files.data.resolve("promote"), "");
                postmaster.signal("USR1");
            }
            triggered = true;
        }
        Deadline deadline = new Deadline(PROMOTION_TIMEOUT);
        while (!postmaster.isOpen() || postmaster.session().exists("select where pg_is_in_recovery()")) {
            postmaster.requireRunning();
            deadline.pauseOrFail("PostgreSQL has not finished its promotion");
        }
        int taken = postmaster.session().one("select " + TIMELINE, row -> row.getInt(1));
        if (taken != timeline) {
            postmaster.kill();
            throw new DamagedException("PostgreSQL has taken timeline " + taken + " instead of " + timeline);
        }
        enforce(standbys);
    }

    void enforce(Standbys standbys) throws IOException, InterruptedException {
        slots = standbys.slots();
        Slots.keepOnly(postmaster.session(), slots);
        List<String> names = standbys.synchronous();
        if (names.equals(synchronousInForce)) {
            return;
        }
        synchronousInForce = null;
        commitsWait &= !names.isEmpty();
        postmaster.config.synchronous = names;
        postmaster.reload();
        AdminSession session = postmaster.session();
        if (!commitsWait && !names.isEmpty()) {
            // Only the checkpointer tells backends to wait. It reads a signalled configuration between two checkpoints.
            session.checkpoint();
            session.checkpoint();
            commitsWait = true;
        }
        // Each WAL sender decides by its own reading of the names whether it acknowledges.
        Deadline deadline = new Deadline(SENDERS_TIMEOUT);
        while (session.exists("select from pg_stat_replication where sync_priority > 0 and application_name <> all (?)", names)) {
            deadline.pauseOrFail("a WAL sender has not read the new names of the standbys");
        }
        synchronousInForce = names;
    }

    Observation observe() throws IOException, InterruptedException {
        AdminSession session = postmaster.session();
        if (slotCheck.hasPassed()) {
            slotCheck = new Deadline(SLOT_CHECK_INTERVAL);
            if (session.exists("select from unnest(?::name[]) wanted left join pg_replication_slots on slot_name = wanted"
                    + " where slot_name is null or wal_status = 'lost'", slots)) {
                Slots.keepOnly(session, slots);
            }
        }
        long lsn = session.flushedLsn();
        Map<String, Long> flushedLsns = session.list("select application_name, flush_lsn - '0/0' from pg_stat_replication"
                        + " where state = 'streaming' and flush_lsn is not null",
                        row -> Map.entry(row.getString(1), row.getLong(2)))
                .stream().collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue, Math::max));
        return usage.observe(session, new WalPosition(timeline, lsn), false, flushedLsns);
    }
}
