package io.lazuli.database.archive;

import io.lazuli.database.engine.PendingWal;
import io.lazuli.database.engine.Seed;
import io.lazuli.database.engine.WalLog;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.SeededDatabases;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One restore on this node, for a new database or as a test. One thread runs it, and any asks how far it is. */
final class Restoration implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(Restoration.class);
    private static final int MEBIBYTE = 1 << 20;
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(2);

    private interface WalWriter {
        void write(long lsn, byte[] bytes) throws IOException;
    }

    private final ArchiveContext archiveContext;
    private final ArchiveCatalog catalog;
    private final RestoreEndpoint.Task task;
    private final String id = ArchiveContext.newId();
    private final AtomicLong doneBytes = new AtomicLong();
    private volatile String step = "waiting";
    private volatile long totalBytes;
    private volatile long toMillis;
    private volatile Optional<DatabaseException> failure = Optional.empty();
    private volatile OptionalLong endedNanos = OptionalLong.empty();
    private volatile boolean outOfRoom;
    private Optional<Thread> builder = Optional.empty();

    Restoration(ArchiveContext archiveContext, ArchiveCatalog catalog, RestoreEndpoint.Task task) {
        this.archiveContext = archiveContext;
        this.catalog = catalog;
        this.task = task;
    }

    /** Of the new database, and so of the seed. */
    String id() {
        return id;
    }

    OptionalLong endedNanos() {
        return endedNanos;
    }

    RestoreEndpoint.State state() {
        return new RestoreEndpoint.State(step, doneBytes.get(), totalBytes, toMillis, failure.map(DatabaseException::reason),
                failure.map(Throwable::getMessage).orElse(""));
    }

    synchronized void stopForRoom() {
        outOfRoom |= builder.isPresent();
        builder.ifPresent(Thread::interrupt);
    }

    @Override
    public void run() {
        try {
            restore();
        } catch (IOException | InterruptedException | RuntimeException e) {
            fail(e);
        } finally {
            endedNanos = OptionalLong.of(archiveContext.node().clock().nanos());
        }
    }

    private void restore() throws IOException, InterruptedException {
        ArchiveManifest manifest = catalog.await(task.archive(), task.aim(), task.toMillis(), CATCH_UP_TIMEOUT);
        toMillis = task.aim() == RestoreEndpoint.RecoveryTarget.TIME ? task.toMillis() : manifest.ranges().getLast().toMillis();
        Seed seed = archiveContext.engines().seed(archiveContext.logs().directory().resolve(id + Seed.SUFFIX),
                task.wish().map(SeededDatabases.SeedRequest::name).orElse(manifest.innerName()), manifest.majorVersion());
        boolean kept = false;
        try {
            DatabaseOptions options = build(seed, manifest);
            if (task.wish().isPresent()) {
                // The catalog may take it even if the call fails. A seed that it has not taken is swept later.
                kept = true;
                archiveContext.node().require(SeededDatabases.class)
                        .add(task.wish().get(), manifest.majorVersion(), id, archiveContext.name(), options);
                LOG.info("database '{}' is made of '{}' as it was at {}", task.wish().get().name(), manifest.name(),
                        Instant.ofEpochMilli(toMillis));
            }
        } finally {
            if (!kept) {
                seed.erase();
            }
        }
        if (task.wish().isEmpty()) {
            LOG.info("a test restore of database '{}' has succeeded", manifest.name());
            storeTest("");
        }
    }

    /** Only this part takes room, and is stopped for it. */
    private DatabaseOptions build(Seed seed, ArchiveManifest manifest) throws IOException, InterruptedException {
        setBuilder(Optional.of(Thread.currentThread()));
        try {
            DatabaseOptions options = fill(seed, manifest);
            step = "starting";
            if (task.wish().isEmpty()) {
                seed.check();
            }
            return options;
        } finally {
            setBuilder(Optional.empty());
            Thread.interrupted();
        }
    }

    private synchronized void setBuilder(Optional<Thread> thread) {
        builder = thread;
    }

    private DatabaseOptions fill(Seed seed, ArchiveManifest manifest) throws IOException, InterruptedException {
        WalRange walRange = manifest.covering(toMillis).orElseThrow();
        RestorePlan plan =
                RestorePlan.of(walRange, toMillis, archiveContext.store().list(task.archive(), WalPiece.prefix(walRange.id()),
                WalPiece.firstName(walRange.id(), walRange.baseFor(toMillis).fromLsn()),
                WalPiece.firstName(walRange.id(), walRange.endLsnFor(toMillis))).stream()
                .flatMap(name -> WalPiece.parse(name).stream()).toList());
        if (archiveContext.spareBytes() < plan.diskBytes()) {
            throw new IOException("its disk lacks " + Math.ceilDiv(plan.diskBytes() - archiveContext.spareBytes(), MEBIBYTE)
                    + " MiB of room");
        }
        totalBytes = plan.base().rawBytes() + plan.endLsn() - plan.base().fromLsn();
        step = "fetching";
        try (BlobFeed tar = feed(plan.baseNames())) {
            seed.unpack(tar);
        }
        return replay(seed, plan, manifest.innerName());
    }

    /** The tail of the WAL comes first, because it has the end. The rest is fetched while the server replays. */
    private DatabaseOptions replay(Seed seed, RestorePlan plan, String formerName) throws IOException, InterruptedException {
        WalLog wal = seed.wal(plan.stretch().history());
        PendingWal pending = seed.pending(wal);
        long tailLsn = pending.reserve(plan.base().fromLsn(), plan.tailLsn());
        fetch(plan.pieces().stream().filter(piece -> piece.startLsn() >= tailLsn).toList(), wal::write);
        LongUnaryOperator skewMillis = plan.skews();
        long endLsn = wal.endAt(
                lsn -> TimeUnit.MILLISECONDS.toMicros(toMillis + skewMillis.applyAsLong(lsn)), plan.searchFromLsn(),
                plan.endLsn());
        return seed.recover(wal, endLsn, formerName, () -> {
            fetch(plan.pieces().stream().filter(piece -> piece.startLsn() < tailLsn).toList(), pending::write);
            doneBytes.set(totalBytes);
            step = "replaying";
        });
    }

    private void fetch(List<WalPiece> pieces, WalWriter target) throws IOException {
        try (BlobFeed blobs = feed(pieces.stream().map(WalPiece::name).toList())) {
            for (WalPiece piece : pieces) {
                target.write(piece.startLsn(), blobs.next().orElseThrow());
            }
        }
    }

    private BlobFeed feed(List<String> names) {
        return new BlobFeed(archiveContext, task.archive(), names, doneBytes::addAndGet);
    }

    private void fail(Exception cause) {
        String words = outOfRoom ? "its disk has too little room" : ArchiveContext.words(cause);
        if (archiveContext.threads().isShutdown()) {
            failure = Optional.of(new DatabaseException(Reason.BUSY, archiveContext.name() + " stops"));
            return;
        }
        LOG.warn("{} has failed: {}", task.wish().map(seedRequest -> "the restore of database '" + seedRequest.name() + "'")
                .orElse("a test restore of the archive " + task.archive()), words);
        failure = Optional.of(cause instanceof DatabaseException refusal ? refusal
                : new DatabaseException(Reason.CONFLICT, "the restore has failed on " + archiveContext.name() + ": " + words));
        if (task.wish().isEmpty()) {
            storeTest(words);
        }
    }

    private void storeTest(String problem) {
        ArchiveManifest.Outcome outcome = new ArchiveManifest.Outcome(archiveContext.nowMillis(), problem);
        try {
            archiveContext.store().change(task.archive(), manifest -> manifest.tested(outcome));
        } catch (RuntimeException e) {
            LOG.warn("the archive {} cannot take the result of its test: {}", task.archive(), ArchiveContext.words(e));
        }
    }
}
