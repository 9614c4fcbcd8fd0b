package io.lazuli.database.archive;

import io.lazuli.database.engine.WalLog;
import io.lazuli.database.engine.WalSource;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.LocalLogs;
import io.lazuli.database.model.ServerLinks;
import io.lazuli.database.model.Supervisors;
import io.lazuli.database.model.Upstream;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.CloudClock;
import io.lazuli.kernel.pacing.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the archive of one database up to date while this node has its primary. Each step begins with the stored head, so any
 * step may fail, and a successor needs nothing of its predecessor. One thread at a time takes a step; any calls the rest.
 */
final class Archiver {

    private static final Logger LOG = LoggerFactory.getLogger(Archiver.class);
    /** The head moves on after so much WAL, so that a long backlog is not sent again after a failure. */
    private static final long BATCH_BYTES = 64L << 20;
    private static final long RETRY_MILLIS = 2_000;
    /** The clocks of two nodes differ by less. A greater jump begins a new stretch, so a wrong date spoils no other time. */
    private static final long MAX_CLOCK_ERROR_MILLIS = 2 * CloudClock.NEAR_MILLIS;
    private static final Backoff BASE_BACKOFF = Backoff.exponential(2_000, Duration.ofMinutes(30).toMillis());
    /** A base backup begins only if this part of the database's size is free. */
    private static final int EXPECTED_COMPRESSION = 2;

    private final ArchiveContext site;
    private final ArchiveThrottle room;
    private final String id;
    private final Semaphore baseSlots;
    private volatile Optional<BaseBackup> base = Optional.empty();
    private volatile long archivedLsn;
    private volatile long steppedMillis;
    private volatile boolean urgent = true;
    private volatile boolean closed;
    private volatile String problem = "";
    private String baseProblem = "";
    private OptionalLong lastDateOffsetMillis = OptionalLong.empty();
    private int baseFailures;
    private long baseRetryNanos;

    /** @param baseSlots limit the base backups of the node */
    Archiver(ArchiveContext site, ArchiveThrottle room, String id, Semaphore baseSlots) {
        this.site = site;
        this.room = room;
        this.id = id;
        this.baseSlots = baseSlots;
    }

    /** 0 before the first step that has succeeded. */
    long archivedLsn() {
        return archivedLsn;
    }

    void hurry() {
        urgent = true;
    }

    boolean isDue(LocalLogs.Log log) {
        long passedMillis = Math.abs(site.nowMillis() - steppedMillis);
        if (!problem.isEmpty()) {
            return passedMillis >= RETRY_MILLIS;
        }
        return urgent || passedMillis >= site.settings().intervalMillis() || base.filter(BaseBackup::hasEnded).isPresent()
                || log.lsn() / WalLog.SEGMENT_BYTES > archivedLsn / WalLog.SEGMENT_BYTES;
    }

    void close() {
        closed = true;
        base.ifPresent(BaseBackup::cancel);
    }

    /** It blocks, and notes a failure in the log and in the head. */
    void step(LocalLogs.Log log) {
        urgent = false;
        OptionalInt timeline = OptionalInt.empty();
        try {
            Upstream primary = Blocking.await(site.node().require(Supervisors.class).primary(id));
            if (!primary.address().node().equals(site.name())) {
                throw new DatabaseException(Reason.BUSY, "the database has another primary");
            }
            timeline = OptionalInt.of(primary.timeline());
            archive(log, new WalSource(primary, site.node().require(ServerLinks.class)));
            problem = "";
        } catch (InterruptedException e) {
            LOG.debug("the archiver of {} stops with its node", log.definition());
        } catch (IOException | RuntimeException e) {
            String words = ArchiveContext.words(e);
            if (!words.equals(problem)) {
                LOG.info("the archive of database '{}' falls behind: {}", log.definition().name(), words);
            }
            problem = words;
            timeline.ifPresent(this::storeProblem);
        } finally {
            steppedMillis = site.nowMillis();
        }
    }

    private void archive(LocalLogs.Log log, WalSource source) throws IOException, InterruptedException {
        int timeline = source.primary().timeline();
        base.ifPresent(BaseBackup::failIfStalled);
        Optional<BaseBackup> ended = base.filter(BaseBackup::hasEnded);
        WalWatermark taken = WalWatermark.take(site.node(), log.definition(), source);
        long dateOffsetMillis = site.nowMillis() - TimeUnit.NANOSECONDS.toMillis(site.node().clock().nanos());
        ArchiveManifest head = claim(log.definition(), timeline);
        room.require(0);
        boolean dateHasJumped = head.untilMillis() - taken.beforeMillis() > MAX_CLOCK_ERROR_MILLIS
                || Math.abs(dateOffsetMillis - lastDateOffsetMillis.orElse(dateOffsetMillis)) > MAX_CLOCK_ERROR_MILLIS;
        WalWatermark mark = dateHasJumped ? taken : taken.notBefore(head.untilMillis());
        boolean mayBeginBase = base.isEmpty() && (baseFailures == 0 || site.node().clock().nanos() - baseRetryNanos >= 0);
        WalLog wal = WalLog.ofPrimary(log.directory(), timeline);
        // No restore needs the WAL before a stretch's first base.
        Optional<WalRange> last = head.last().filter(stretch -> !stretch.bases().isEmpty() || !mayBeginBase);
        try {
            if (last.isEmpty() || dateHasJumped || !last.get().leadsTo(wal.history(), mark.lsn())) {
                head = begin(head, wal, mark, dateHasJumped ? "the date has jumped" : "its last commits were given up");
            } else {
                head = extend(last.get(), wal, mark);
            }
        } catch (WalLog.LostException e) {
            head = begin(head, wal, mark, e.getMessage());
        }
        archivedLsn = mark.lsn();
        lastDateOffsetMillis = OptionalLong.of(dateOffsetMillis);
        head = settleBase(head, ended, mark);
        if (mayBeginBase && head.stretches().getLast().needsBase(site.settings().baseIntervalMillis())) {
            beginBase(log, source);
        }
    }

    private ArchiveManifest claim(Definition database, int timeline) {
        Optional<ArchiveManifest> found = site.store().head(id);
        if (found.filter(head -> head.timeline() == timeline).isPresent()) {
            return found.get();
        } else if (found.isEmpty() && site.node().require(Databases.class).find(database.name())
                .filter(live -> live.definition().id().equals(id)).isPresent()) {
            site.store().create(id, ArchiveManifest.of(database, site.nowMillis()));
        }
        return change(timeline, head -> head);
    }

    private ArchiveManifest begin(ArchiveManifest head, WalLog wal, WalWatermark mark, String reason) {
        WalRange next = WalRange.at(ArchiveContext.newId(), wal.history(), mark.lsn(), mark.beforeMillis());
        ArchiveManifest begun = change(wal.history().timeline(), stored -> stored.begun(next));
        if (head.last().flatMap(WalRange::range).isPresent()) {
            LOG.warn("the archive of database '{}' has a gap until its next base backup, because {}", head.name(), reason);
        }
        return begun;
    }

    private ArchiveManifest extend(WalRange first, WalLog wal, WalWatermark mark) throws IOException, InterruptedException {
        for (WalRange next = first; ; ) {
            WalRange stretch = next;
            WalLog.Records records = wal.verify(stretch.endLsn(), mark.lsn(), BATCH_BYTES);
            long addedBytes = send(stretch.id(), wal, stretch.endLsn(), records, mark);
            ArchiveManifest head = change(wal.history().timeline(), stored -> stored
                    .withLast(last -> last.extended(stretch, wal.history(), records, addedBytes, mark.beforeMillis()))
                    .failing(records.complete() ? baseProblem : stored.failure().problem(), mark.beforeMillis()));
            next = head.stretches().getLast();
            archivedLsn = next.endLsn();
            if (records.complete()) {
                return head;
            }
            room.require(0);
        }
    }

    /** Returns the compressed bytes. */
    private long send(String stretch, WalLog wal, long fromLsn, WalLog.Records records, WalWatermark mark)
            throws IOException, InterruptedException {
        long bytes = 0;
        for (long start = fromLsn; start < records.endLsn(); ) {
            long end = Math.min(records.endLsn(), (start / ArchiveStore.MAX_PART_BYTES + 1) * ArchiveStore.MAX_PART_BYTES);
            boolean dated = records.complete() && end == records.endLsn();
            WalPiece piece = new WalPiece(
                    stretch, start, wal.history().timeline(), end, dated ? mark.beforeMillis() : 0, mark.skewMillis());
            bytes += site.store().put(id, piece.name(), wal.read(start, (int) (end - start)));
            start = end;
        }
        return bytes;
    }

    /** @param ended before the mark was taken */
    private ArchiveManifest settleBase(ArchiveManifest head, Optional<BaseBackup> ended, WalWatermark mark) {
        if (base.filter(running -> !running.id().equals(head.pendingBase())).isPresent()) {
            base.get().cancel();
            base = Optional.empty();
            urgent = true;
            return head;
        } else if (ended.isEmpty()) {
            return head;
        }
        Optional<String> failure = ended.get().failure();
        failure.ifPresentOrElse(cause -> noteBaseFailure(head.name(), cause), () -> {
            baseFailures = 0;
            baseProblem = "";
        });
        ArchiveManifest next = change(head.timeline(), stored -> (failure.isPresent() ? stored.expecting("")
                : stored.withBase(ended.get().endingAt(mark))).failing(baseProblem, mark.beforeMillis()));
        base = Optional.empty();
        // The range of a first base begins with the next mark.
        urgent = true;
        return next;
    }

    private void beginBase(LocalLogs.Log log, WalSource source) {
        try {
            room.require(log.sizeBytes() / EXPECTED_COMPRESSION);
        } catch (IOException e) {
            noteBaseFailure(log.definition().name(), e.getMessage());
            return;
        }
        String baseId = ArchiveContext.newId();
        ArchiveManifest head = change(source.primary().timeline(), stored -> stored.expecting(baseId));
        BaseBackup next = new BaseBackup(site, room, log.definition(), baseId, head.stretches().getLast());
        base = Optional.of(next);
        if (closed) {
            next.cancel();
        }
        site.threads().submit(() -> {
            baseSlots.acquire();
            try {
                if (!next.hasEnded()) {
                    next.run(source);
                }
            } finally {
                baseSlots.release();
            }
            return null;
        });
    }

    private void noteBaseFailure(String name, String cause) {
        LOG.warn("a base backup of database '{}' has failed, and is tried again: {}", name, cause);
        baseProblem = "its base backup fails: " + cause;
        baseRetryNanos = site.node().clock().nanos() + BASE_BACKOFF.delay(++baseFailures).toNanos();
    }

    private void storeProblem(int timeline) {
        try {
            long nowMillis = site.nowMillis();
            site.store().change(id, head -> head.timeline() > timeline ? head : head.failing(problem, nowMillis));
        } catch (RuntimeException e) {
            LOG.debug("the archive {} cannot take its failure", id, e);
        }
    }

    private ArchiveManifest change(int timeline, UnaryOperator<ArchiveManifest> change) {
        return site.store().change(id, head -> change.apply(head.claimedBy(timeline)));
    }
}
