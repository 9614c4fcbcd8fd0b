package io.lazuli.database.archive;

import io.lazuli.database.engine.WalHolds;
import io.lazuli.database.engine.WalLog;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.LocalLogs;
import io.lazuli.kernel.FormatLevel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks at the copies of this node twice a second. It has its primaries archived, and all keep the WAL that is not. */
final class Archivers implements Runnable, AutoCloseable {

    static final Duration INTERVAL = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(Archivers.class);
    /** Each takes a core while it compresses. */
    private static final int MAX_BASE_BACKUPS = 2;
    private static final int MAX_STEPS = 8;
    /** A standby reads the manifest when its WAL is so far beyond what it has read there. An idle one never does. */
    private static final long STALE_BYTES = 2L * WalLog.SEGMENT_BYTES;
    private static final long MIN_READ_INTERVAL_MILLIS = 2_000;

    /** What this node knows of one copy. */
    private static final class Watch {
        private final Path directory;
        private final AtomicBoolean busy = new AtomicBoolean();
        private volatile Optional<Archiver> archiver = Optional.empty();
        private volatile long archivedLsn;
        private long beganNanos;

        Watch(Path directory, long beganNanos) {
            this.directory = directory;
            this.beganNanos = beganNanos;
        }

        void resign() {
            archiver.ifPresent(Archiver::close);
            archiver = Optional.empty();
        }
    }

    private final ArchiveContext archiveContext;
    private final ArchiveThrottle throttle;
    private final Map<String, Watch> watches = new ConcurrentHashMap<>();
    private final Semaphore baseSlots = new Semaphore(MAX_BASE_BACKUPS, true);
    private final Semaphore stepSlots = new Semaphore(MAX_STEPS, true);

    Archivers(ArchiveContext archiveContext) {
        this.archiveContext = archiveContext;
        this.throttle = new ArchiveThrottle(archiveContext);
    }

    /** Has the archive brought up to date soon, and tells whether this node has the primary. It does not block. */
    boolean requestFlush(String id) {
        Optional<Archiver> archiver = Optional.ofNullable(watches.get(id)).flatMap(watch -> watch.archiver);
        archiver.ifPresent(Archiver::requestFlush);
        return archiver.isPresent();
    }

    @Override
    public void run() {
        List<LocalLogs.Log> logs = archiveContext.logs().logs();
        for (String id : List.copyOf(watches.keySet())) {
            if (logs.stream().noneMatch(log -> log.definition().id().equals(id))) {
                Watch gone = watches.remove(id);
                gone.resign();
                archiveContext.engines().holds().forget(gone.directory);
            }
        }
        boolean hasRoom = logs.isEmpty() || archiveContext.spareBytes() >= 0;
        logs.forEach(log -> look(log, hasRoom));
    }

    @Override
    public void close() {
        watches.values().forEach(Watch::resign);
    }

    private void look(LocalLogs.Log log, boolean hasRoom) {
        String id = log.definition().id();
        long nowNanos = archiveContext.node().clock().nanos();
        Watch watch = watches.computeIfAbsent(id, any -> new Watch(log.directory(), nowNanos));
        boolean archived = log.definition().life() == Definition.Life.LIVE
                && archiveContext.node().formatLevel().hasReached(FormatLevel.REPORTS);
        if (archived && log.serves()) {
            Archiver archiver = watch.archiver.orElseGet(() -> new Archiver(archiveContext, throttle, id, baseSlots));
            watch.archiver = Optional.of(archiver);
            if (archiver.archivedLsn() != 0) {
                watch.archivedLsn = archiver.archivedLsn();
            }
            begin(watch, () -> archiver.isDue(log), () -> archiver.step(log));
        } else {
            watch.resign();
            begin(watch, () -> archived && log.lsn() != 0
                    && (watch.archivedLsn == 0 || log.lsn() - watch.archivedLsn > STALE_BYTES)
                    && TimeUnit.NANOSECONDS.toMillis(nowNanos - watch.beganNanos) >= MIN_READ_INTERVAL_MILLIS,
                    () -> readPosition(watch, log));
        }
        archiveContext.engines().holds().set(log.directory(), archived && hasRoom ? watch.archivedLsn : WalHolds.NONE);
    }

    /** A copy has one task at a time. */
    private void begin(Watch watch, BooleanSupplier isDue, Runnable task) {
        if (watch.busy.get() || !isDue.getAsBoolean()) {
            return;
        }
        watch.busy.set(true);
        watch.beganNanos = archiveContext.node().clock().nanos();
        archiveContext.threads().submit(() -> {
            stepSlots.acquire();
            try {
                task.run();
            } finally {
                stepSlots.release();
                watch.busy.set(false);
            }
            return null;
        });
    }

    /** An archive that has not begun will begin after this copy's present end. */
    private void readPosition(Watch watch, LocalLogs.Log log) {
        try {
            watch.archivedLsn = archiveContext.store().head(log.definition().id()).flatMap(ArchiveManifest::last)
                    .map(WalRange::endLsn)
                    .orElse(log.lsn());
        } catch (RuntimeException e) {
            LOG.debug("the archive of {} cannot be read now", log.definition(), e);
        }
    }
}
