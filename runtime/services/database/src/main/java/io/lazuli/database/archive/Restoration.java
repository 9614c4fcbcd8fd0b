package io.lazuli.database.archive;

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

    private final ArchiveContext site;
    private final ArchiveCatalog shelf;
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

    Restoration(ArchiveContext site, ArchiveCatalog shelf, RestoreEndpoint.Task task) {
        this.site = site;
        this.shelf = shelf;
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
            endedNanos = OptionalLong.of(site.node().clock().nanos());
        }
    }

    private void restore() throws IOException, InterruptedException {
        ArchiveManifest head = shelf.await(task.archive(), task.aim(), task.toMillis(), CATCH_UP_TIMEOUT);
        toMillis = task.aim() == RestoreEndpoint.RecoveryTarget.TIME ? task.toMillis() : head.ranges().getLast().toMillis();
        Seed seed = site.engines().seed(site.logs().directory().resolve(id + Seed.SUFFIX),
                task.wish().map(SeededDatabases.SeedRequest::name).orElse(head.innerName()), head.majorVersion());
        boolean kept = false;
        try {
            DatabaseOptions options = build(seed, head);
            if (task.wish().isPresent()) {
                // The catalog may take it even if the call fails. A seed that it has not taken is swept later.
                kept = true;
                site.node().require(SeededDatabases.class).add(task.wish().get(), head.majorVersion(), id, site.name(), options);
                LOG.info("database '{}' is made of '{}' as it was at {}", task.wish().get().name(), head.name(),
                        Instant.ofEpochMilli(toMillis));
            }
        } finally {
            if (!kept) {
                seed.erase();
            }
        }
        if (task.wish().isEmpty()) {
            LOG.info("a test restore of database '{}' has succeeded", head.name());
            storeTest("");
        }
    }

    /** Only this part takes room, and is stopped for it. */
    private DatabaseOptions build(Seed seed, ArchiveManifest head) throws IOException, InterruptedException {
        setBuilder(Optional.of(Thread.currentThread()));
        try {
            DatabaseOptions options = fill(seed, head);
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

    private DatabaseOptions fill(Seed seed, ArchiveManifest head) throws IOException, InterruptedException {
        WalRange stretch = head.covering(toMillis).orElseThrow();
        RestorePlan plan = RestorePlan.of(stretch, toMillis, site.store().list(task.archive(), WalPiece.prefix(stretch.id()),
                WalPiece.firstName(stretch.id(), stretch.baseFor(toMillis).fromLsn()),
                WalPiece.firstName(stretch.id(), stretch.endLsnFor(toMillis))).stream()
                .flatMap(name -> WalPiece.parse(name).stream()).toList());
        if (site.spareBytes() < plan.diskBytes()) {
            throw new IOException("its disk lacks " + Math.ceilDiv(plan.diskBytes() - site.spareBytes(), MEBIBYTE)
                    + " MiB of room");
        }
        totalBytes = plan.base().rawBytes() + plan.endLsn() - plan.base().fromLsn();
        step = "fetching";
        try (BlobFeed tar = feed(plan.baseNames())) {
            seed.unpack(tar);
        }
        WalLog wal = seed.wal(stretch.history());
        try (BlobFeed pieces = feed(plan.pieces().stream().map(WalPiece::name).toList())) {
            for (WalPiece piece : plan.pieces()) {
                wal.write(piece.startLsn(), pieces.next().orElseThrow());
            }
        }
        doneBytes.set(totalBytes);
        step = "replaying";
        LongUnaryOperator skewMillis = plan.skews();
        long endLsn = wal.endAt(
                lsn -> TimeUnit.MILLISECONDS.toMicros(toMillis + skewMillis.applyAsLong(lsn)), plan.searchFromLsn(),
                plan.endLsn());
        return seed.recover(wal, endLsn, head.innerName());
    }

    private BlobFeed feed(List<String> names) {
        return new BlobFeed(site, task.archive(), names, doneBytes::addAndGet);
    }

    private void fail(Exception cause) {
        String words = outOfRoom ? "its disk has too little room" : ArchiveContext.words(cause);
        if (site.threads().isShutdown()) {
            failure = Optional.of(new DatabaseException(Reason.BUSY, site.name() + " stops"));
            return;
        }
        LOG.warn("{} has failed: {}", task.wish().map(wish -> "the restore of database '" + wish.name() + "'")
                .orElse("a test restore of the archive " + task.archive()), words);
        failure = Optional.of(cause instanceof DatabaseException refusal ? refusal
                : new DatabaseException(Reason.CONFLICT, "the restore has failed on " + site.name() + ": " + words));
        if (task.wish().isEmpty()) {
            storeTest(words);
        }
    }

    private void storeTest(String problem) {
        ArchiveManifest.Outcome outcome = new ArchiveManifest.Outcome(site.nowMillis(), problem);
        try {
            site.store().change(task.archive(), head -> head.tested(outcome));
        } catch (RuntimeException e) {
            LOG.warn("the archive {} cannot take the result of its test: {}", task.archive(), ArchiveContext.words(e));
        }
    }
}
