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
 * Brings the archive of one database up to date while this node has its primary. Each step begins with the stored manifest, so
 * any step may fail, and a successor needs nothing of its predecessor. One thread at a time takes a step; any calls the rest.
 */
final class Archiver {

    private static final Logger LOG = LoggerFactory.getLogger(Archiver.class);
    /** The manifest moves on after so much WAL, so that a long backlog is not sent again after a failure. */
    private static final long BATCH_BYTES = 64L << 20;
    private static final long RETRY_MILLIS = 2_000;
    /** The clocks of two nodes differ by less. A greater jump begins a new WAL range, so a wrong date spoils no other time. */
    private static final long MAX_CLOCK_ERROR_MILLIS = 2 * CloudClock.NEAR_MILLIS;
    private static final Backoff BASE_BACKOFF = Backoff.exponential(2_000, Duration.ofMinutes(30).toMillis());
    /** A base backup begins only if this part of the database's size is free. */
    private static final int EXPECTED_COMPRESSION = 2;

    private final ArchiveContext archiveContext;
    private final ArchiveThrottle throttle;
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
    Archiver(ArchiveContext archiveContext, ArchiveThrottle throttle, String id, Semaphore baseSlots) {
        this.archiveContext = archiveContext;
        this.throttle = throttle;
        this.id = id;
        this.baseSlots = baseSlots;
    }

    /** 0 before the first step that has succeeded. */
    long archivedLsn() {
        return archivedLsn;
    }

    void requestFlush() {
        urgent = true;
    }

    boolean isDue(LocalLogs.Log log) {
        long passedMillis = Math.abs(archiveContext.nowMillis() - steppedMillis);
        if (!problem.isEmpty()) {
            return passedMillis >= RETRY_MILLIS;
        }
        return urgent || passedMillis >= archiveContext.settings().intervalMillis()
                || base.filter(BaseBackup::hasEnded).isPresent()
                || log.lsn() / WalLog.SEGMENT_BYTES > archivedLsn / WalLog.SEGMENT_BYTES;
    }

    void close() {
        closed = true;
        base.ifPresent(BaseBackup::cancel);
    }

    /** It blocks, and notes a failure in the log and in the manifest. */
    void step(LocalLogs.Log log) {
        urgent = false;
        OptionalInt timeline = OptionalInt.empty();
        try {
            Upstream primary = Blocking.await(archiveContext.node().require(Supervisors.class).primary(id));
            if (!primary.address().node().equals(archiveContext.name())) {
                throw new DatabaseException(Reason.BUSY, "the database has another primary");
            }
            timeline = OptionalInt.of(primary.timeline());
            archive(log, new WalSource(primary, archiveContext.node().require(ServerLinks.class)));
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
            steppedMillis = archiveContext.nowMillis();
        }
    }

    private void archive(LocalLogs.Log log, WalSource source) throws IOException, InterruptedException {
        int timeline = source.primary().timeline();
        base.ifPresent(BaseBackup::failIfStalled);
        Optional<BaseBackup> ended = base.filter(BaseBackup::hasEnded);
        WalWatermark taken = WalWatermark.take(archiveContext.node(), log.definition(), source);
        long dateOffsetMillis = archiveContext.nowMillis() - TimeUnit.NANOSECONDS.toMillis(archiveContext.node().clock().nanos());
        ArchiveManifest manifest = claim(log.definition(), timeline);
        throttle.require(0);
        boolean dateHasJumped = manifest.untilMillis() - taken.beforeMillis() > MAX_CLOCK_ERROR_MILLIS
                || Math.abs(dateOffsetMillis - lastDateOffsetMillis.orElse(dateOffsetMillis)) > MAX_CLOCK_ERROR_MILLIS;
        WalWatermark watermark = dateHasJumped ? taken : taken.notBefore(manifest.untilMillis());
        boolean mayBeginBase = base.isEmpty()
                && (baseFailures == 0 || archiveContext.node().clock().nanos() - baseRetryNanos >= 0);
        WalLog wal = WalLog.ofPrimary(log.directory(), timeline);
        // No restore needs the WAL before a WAL range's first base.
        Optional<WalRange> last = manifest.last().filter(walRange -> !walRange.bases().isEmpty() || !mayBeginBase);
        try {
            if (last.isEmpty() || dateHasJumped || !last.get().leadsTo(wal.history(), watermark.lsn())) {
                manifest =
                        begin(manifest, wal, watermark, dateHasJumped ? "the date has jumped" : "its last commits were given up");
            } else {
                manifest = extend(last.get(), wal, watermark);
            }
        } catch (WalLog.LostException e) {
            manifest = begin(manifest, wal, watermark, e.getMessage());
        }
        archivedLsn = watermark.lsn();
        lastDateOffsetMillis = OptionalLong.of(dateOffsetMillis);
        manifest = settleBase(manifest, ended, watermark);
        if (mayBeginBase && manifest.stretches().getLast().needsBase(archiveContext.settings().baseIntervalMillis())) {
            beginBase(log, source);
        }
    }

    private ArchiveManifest claim(Definition database, int timeline) {
        Optional<ArchiveManifest> found = archiveContext.store().head(id);
        if (found.filter(manifest -> manifest.timeline() == timeline).isPresent()) {
            return found.get();
        } else if (found.isEmpty() && archiveContext.node().require(Databases.class).find(database.name())
                .filter(live -> live.definition().id().equals(id)).isPresent()) {
            archiveContext.store().create(id, ArchiveManifest.of(database, archiveContext.nowMillis()));
        }
        return change(timeline, manifest -> manifest);
    }

    private ArchiveManifest begin(ArchiveManifest manifest, WalLog wal, WalWatermark watermark, String reason) {
        WalRange next = WalRange.at(ArchiveContext.newId(), wal.history(), watermark.lsn(), watermark.beforeMillis());
        ArchiveManifest begun = change(wal.history().timeline(), stored -> stored.begun(next));
        if (manifest.last().flatMap(WalRange::range).isPresent()) {
            LOG.warn("the archive of database '{}' has a gap until its next base backup, because {}", manifest.name(), reason);
        }
        return begun;
    }

    private ArchiveManifest extend(WalRange first, WalLog wal, WalWatermark watermark) throws IOException, InterruptedException {
        for (WalRange next = first; ; ) {
            WalRange walRange = next;
            WalLog.Records records = wal.verify(walRange.endLsn(), watermark.lsn(), BATCH_BYTES);
            long addedBytes = send(walRange.id(), wal, walRange.endLsn(), records, watermark);
            ArchiveManifest manifest = change(wal.history().timeline(), stored -> stored
                    .withLast(last -> last.extended(walRange, wal.history(), records, addedBytes, watermark.beforeMillis()))
                    .failing(records.complete() ? baseProblem : stored.failure().problem(), watermark.beforeMillis()));
            next = manifest.stretches().getLast();
            archivedLsn = next.endLsn();
            if (records.complete()) {
                return manifest;
            }
            throttle.require(0);
        }
    }

    /** Returns the compressed bytes. */
    private long send(String rangeId, WalLog wal, long fromLsn, WalLog.Records records, WalWatermark watermark)
            throws IOException, InterruptedException {
        long bytes = 0;
        for (long start = fromLsn; start < records.endLsn(); ) {
            long end = Math.min(records.endLsn(), (start / ArchiveStore.MAX_PART_BYTES + 1) * ArchiveStore.MAX_PART_BYTES);
            boolean dated = records.complete() && end == records.endLsn();
            WalPiece piece = new WalPiece(
                    rangeId, start, wal.history().timeline(), end, dated ? watermark.beforeMillis() : 0, watermark.skewMillis());
            bytes += archiveContext.store().put(id, piece.name(), wal.read(start, (int) (end - start)));
            start = end;
        }
        return bytes;
    }

    /** @param ended before the watermark was taken */
    private ArchiveManifest settleBase(ArchiveManifest manifest, Optional<BaseBackup> ended, WalWatermark watermark) {
        if (base.filter(running -> !running.id().equals(manifest.pendingBase())).isPresent()) {
            base.get().cancel();
            base = Optional.empty();
            urgent = true;
            return manifest;
        } else if (ended.isEmpty()) {
            return manifest;
        }
        Optional<String> failure = ended.get().failure();
        failure.ifPresentOrElse(cause -> noteBaseFailure(manifest.name(), cause), () -> {
            baseFailures = 0;
            baseProblem = "";
        });
        ArchiveManifest next = change(manifest.timeline(), stored -> (failure.isPresent() ? stored.expecting("")
                : stored.withBase(ended.get().endingAt(watermark))).failing(baseProblem, watermark.beforeMillis()));
        base = Optional.empty();
        // The range of a first base begins with the next watermark.
        urgent = true;
        return next;
    }

    private void beginBase(LocalLogs.Log log, WalSource source) {
        try {
            throttle.require(log.sizeBytes() / EXPECTED_COMPRESSION);
        } catch (IOException e) {
            noteBaseFailure(log.definition().name(), e.getMessage());
            return;
        }
        String baseId = ArchiveContext.newId();
        ArchiveManifest manifest = change(source.primary().timeline(), stored -> stored.expecting(baseId));
        BaseBackup next = new BaseBackup(archiveContext, throttle, log.definition(), baseId, manifest.stretches().getLast());
        base = Optional.of(next);
        if (closed) {
            next.cancel();
        }
        archiveContext.threads().submit(() -> {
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
        baseRetryNanos = archiveContext.node().clock().nanos() + BASE_BACKOFF.delay(++baseFailures).toNanos();
    }

    private void storeProblem(int timeline) {
        try {
            long nowMillis = archiveContext.nowMillis();
            archiveContext.store()
                    .change(id, manifest -> manifest.timeline() > timeline ? manifest : manifest.failing(problem, nowMillis));
        } catch (RuntimeException e) {
            LOG.debug("the archive {} cannot take its failure", id, e);
        }
    }

    private ArchiveManifest change(int timeline, UnaryOperator<ArchiveManifest> change) {
        return archiveContext.store().change(id, manifest -> change.apply(manifest.claimedBy(timeline)));
    }
}
