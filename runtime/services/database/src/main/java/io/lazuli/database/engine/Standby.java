package io.lazuli.database.engine;

import io.lazuli.database.model.Server.DamagedException;
import io.lazuli.database.model.Server.Observation;
import io.lazuli.database.model.WalPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fences a server, and lets it follow.
 *
 * <p>A consistent standby may refuse all connections: if a transaction with many subtransactions was open at its last checkpoint,
 * it waits for WAL that tells that transaction's end. After a power cut all copies can be in that state. So each step here also
 * works with only the log, the files and signals.
 */
final class Standby {

    private static final Logger LOG = LoggerFactory.getLogger(Standby.class);
    /** After this time a call of {@link #fence} returns without an answer. */
    private static final Duration FENCE_TURN = Duration.ofSeconds(1);
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration EAGER_TIME = Duration.ofSeconds(3);
    /** A server that can open does so within moments of reaching the end of its WAL. */
    private static final Duration OPENING_TIME = Duration.ofMillis(500);

    /** @param sleeps whether the startup process has found no more WAL. It ends the WAL receiver before it sleeps */
    private record Replay(boolean sleeps, long lsn, boolean paused, boolean streaming) {}

    private record Stall(long lsn, Deadline deadline) {}

    private record Attempt(WalPosition from, int timeline) {}

    private final Postmaster postmaster;
    private final ServerConfig config;
    private final CopyFiles files;

    /** Whether each process of the server knows that it has no primary. */
    private boolean detached;
    /** Whether the server has read only its own disk since its start, and has not reached the end yet. */
    private boolean starting;
    private WalPosition fencedAt;
    private WalPosition lastKnown = WalPosition.NONE;
    private Stall stall;
    /** Where the running server last began to follow. It is null until then. */
    private Attempt attempt;
    private Deadline opening;
    private Deadline eager = new Deadline(EAGER_TIME);

    Standby(Postmaster postmaster, CopyFiles files) {
        this.postmaster = postmaster;
        this.config = postmaster.config;
        this.files = files;
    }

    void start(ServerConfig.Feed feed) throws IOException, InterruptedException {
        detached = feed.equals(ServerConfig.Feed.NONE);
        starting = detached;
        fencedAt = null;
        stall = null;
        attempt = null;
        opening = null;
        if (detached) {
            forgetPosition();
        }
        postmaster.start(feed);
    }

    void forgetPosition() {
        lastKnown = WalPosition.NONE;
    }

    Optional<WalPosition> fence() throws IOException, InterruptedException {
        Deadline turn = new Deadline(FENCE_TURN);
        fencedAt = null;
        do {
            detach();
            Optional<WalPosition> end = postmaster.isOpen() ? endOfOpenServer() : endOfClosedServer();
            if (end.isPresent()) {
                fencedAt = end.get();
                lastKnown = fencedAt;
                starting = false;
                stall = null;
                return end;
            }
            turn.pause();
        } while (!turn.hasPassed());
        return Optional.empty();
    }

    private void detach() throws IOException, InterruptedException {
        if (starting && postmaster.hasFailed()) {
            IOException failure = postmaster.takeFailure();
            if (!postmaster.needsMoreConnections()) {
                throw failure;
            }
        }
        if (!postmaster.isRunning() || (!detached && !postmaster.isOpen())) {
            start(ServerConfig.Feed.NONE);
        } else if (!detached) {
            config.feed = ServerConfig.Feed.NONE;
            postmaster.reload();
            detached = true;
        }
    }

    private Optional<WalPosition> endOfOpenServer() throws IOException, InterruptedException {
        postmaster.session().endUserSessions("true");
        Replay replay = replay();
        if (replay.paused() || (replay.sleeps() && postmaster.timelines().hasUnreached())) {
            start(ServerConfig.Feed.NONE);
        } else if (replay.sleeps()) {
            History history = postmaster.timelines().reached();
            try (WalReader wal = new WalReader(files.wal, history.timeline())) {
                if (replay.lsn() > history.beginLsn() && wal.next(replay.lsn()).isEmpty()) {
                    return Optional.of(new WalPosition(history.timeline(), replay.lsn()));
                }
            }
            wake(history.positionAt(replay.lsn()));
        }
        return Optional.empty();
    }

    /** The startup process sleeps although the disk has more. That is usual right after the WAL receiver has ended. */
    private void wake(WalPosition replayed) throws IOException, InterruptedException {
        if (stall == null || stall.lsn() != replayed.lsn()) {
            stall = new Stall(replayed.lsn(), new Deadline(STALL_TIMEOUT));
        }
        if (!stall.deadline().hasPassed()) {
            postmaster.reload();
        } else if (starting) {
            throw new DamagedException("the WAL in " + files.wal + " has a gap after " + replayed);
        } else {
            LOG.warn("the replay in {} is stuck at {}, so the server restarts", files.directory, replayed);
            start(ServerConfig.Feed.NONE);
        }
    }

    private Optional<WalPosition> endOfClosedServer() throws IOException {
        if (postmaster.progress().waitsForWal() == 0) {
            return Optional.empty();
        }
        if (!postmaster.progress().isConsistent()) {
            throw new DamagedException("the WAL in " + files.wal + " ends before the data are consistent");
        }
        opening = opening == null ? new Deadline(OPENING_TIME) : opening;
        if (!opening.hasPassed()) {
            return Optional.empty();
        }
        History history = postmaster.timelines().reached();
        long lsn = Math.max(postmaster.control().checkpoint().lsn(), lastKnown.lsn());
        for (WalPosition switchPoint : history.switchPoints()) {
            if (lsn < switchPoint.lsn() && endOf(switchPoint.timeline(), lsn) < switchPoint.lsn()) {
                throw new DamagedException("the WAL in " + files.wal + " has a gap before " + switchPoint);
            }
            lsn = Math.max(lsn, switchPoint.lsn());
        }
        return Optional.of(new WalPosition(history.timeline(), endOf(history.timeline(), lsn)));
    }

    private long endOf(int timeline, long fromLsn) throws IOException {
        try (WalReader wal = new WalReader(files.wal, timeline)) {
            return wal.end(fromLsn);
        }
    }

    WalPosition requireFenced() throws IOException {
        postmaster.requireRunning();
        if (fencedAt == null) {
            throw new IOException("the server in " + files.directory + " is not fenced");
        }
        return fencedAt;
    }

    void follow(ServerConfig.Feed feed, int timeline) throws IOException, InterruptedException {
        postmaster.requireRunning();
        WalPosition end = fencedAt;
        fencedAt = null;
        detached = false;
        starting = false;
        eager = new Deadline(EAGER_TIME);
        if (end != null && end.timeline() != timeline) {
            try (WalReader wal = new WalReader(files.wal, end.timeline())) {
                // The server would ask the new timeline for the rest of that record, and skip the segment in which it begins.
                if (wal.isTornAcrossSegments(end.lsn())) {
                    postmaster.kill();
                    wal.eraseTornRecord(end.lsn());
                    start(feed);
                    return;
                }
            }
        }
        Attempt previous = attempt;
        attempt = new Attempt(end, timeline);
        if (end != null && attempt.equals(previous)) {
            // A server that has received damaged WAL ends each new WAL receiver at once. It forgets that WAL only at a restart.
            LOG.warn("the standby in {} has received nothing after {}, so it restarts", files.directory, end);
            start(feed);
            return;
        }
        config.feed = feed;
        config.retriesEagerly = true;
        postmaster.reload();
    }

    /** What is replayed. */
    WalPosition position() throws IOException, InterruptedException {
        postmaster.requireRunning();
        if (fencedAt == null && postmaster.isOpen()) {
            advance(replay());
        }
        return lastKnown;
    }

    Observation observe(Usage usage) throws IOException, InterruptedException {
        postmaster.requireRunning();
        if (config.follows() && config.retriesEagerly && eager.hasPassed()) {
            config.retriesEagerly = false;
            postmaster.reload();
        }
        if (postmaster.isOpen()) {
            Replay replay = replay();
            advance(replay);
            if (!replay.paused()) {
                return usage.observe(postmaster.session(), lastKnown, replay.streaming(), Map.of());
            }
            LOG.info("the standby in {} restarts, because its replay is paused. It pauses by itself when its primary allows"
                    + " more connections", files.directory);
            start(config.feed);
        }
        return new Observation(lastKnown, postmaster.progress().isStreaming(), Map.of(), 0, 0, 0, false);
    }

    /** After a restart the server replays again what it had replayed before. */
    private void advance(Replay replay) throws IOException {
        lastKnown = postmaster.timelines().reached().positionAt(Math.max(lastKnown.lsn(), replay.lsn()));
    }

    private Replay replay() throws IOException, InterruptedException {
        return postmaster.session().one("""
                select exists (select from pg_stat_activity
                               where backend_type = 'startup' and wait_event = 'RecoveryRetrieveRetryInterval'),
                       pg_last_wal_replay_lsn() - '0/0', pg_is_wal_replay_paused(),
                       exists (select from pg_stat_wal_receiver where status = 'streaming')""",
                row -> new Replay(row.getBoolean(1), row.getLong(2), row.getBoolean(3), row.getBoolean(4)));
    }
}
