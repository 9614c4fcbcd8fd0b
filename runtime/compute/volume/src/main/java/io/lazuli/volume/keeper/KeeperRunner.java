package io.lazuli.volume.keeper;

import io.lazuli.kernel.Clock;
import io.lazuli.spec.instance.InstanceKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the passes of one keeper, one at a time. Requests during a pass share the next one. Any thread; nothing blocks. */
final class KeeperRunner {

    private static final Logger LOG = LoggerFactory.getLogger(KeeperRunner.class);
    /** The records are read so often in case a hint was lost. */
    private static final long READ_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long RETRY_MILLIS = 1_000;

    private final VolumeUsers users;
    private final VolumeKeeper keeper;
    private final Executor threads;
    private final Clock clock;
    private final AtomicBoolean watching = new AtomicBoolean();
    private final AtomicBoolean retryPlanned = new AtomicBoolean();
    private final List<CompletableFuture<Void>> flushes = new ArrayList<>();
    /** What the backups wait for that have asked since the last pass began. */
    private Optional<CompletableFuture<SnapshotEndpoint.Reply>> nextBackupReply = Optional.empty();
    private boolean running;
    private boolean due;
    private boolean unconcerned;
    private long nextReadNanos;

    KeeperRunner(KeeperContext context, InstanceKey instance, Executor threads, Runnable onObstacleChange) {
        this.users = new VolumeUsers(context.clock(), this::wake);
        this.keeper = new VolumeKeeper(context, instance, users, onObstacleChange);
        this.threads = threads;
        this.clock = context.clock();
        this.nextReadNanos = clock.nanos();
    }

    VolumeUsers users() {
        return users;
    }

    /** Something has changed. */
    synchronized void wake() {
        nextReadNanos = clock.nanos();
        schedule();
    }

    synchronized void tick() {
        if (running && clock.nanos() - nextReadNanos >= 0 && watching.compareAndSet(false, true)) {
            threads.execute(this::watch);
        }
        schedule();
    }

    /** Completes after a pass that has begun later. */
    synchronized CompletableFuture<Void> flush() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        flushes.add(done);
        schedule();
        return done;
    }

    /** Completes when the writes from before this call are stored, or that has failed. */
    synchronized CompletableFuture<SnapshotEndpoint.Reply> storeChanges() {
        CompletableFuture<SnapshotEndpoint.Reply> reply = nextBackupReply.orElseGet(CompletableFuture::new);
        nextBackupReply = Optional.of(reply);
        schedule();
        return reply;
    }

    synchronized boolean canRetire() {
        return !running && unconcerned && users.isIdle();
    }

    private synchronized void schedule() {
        due = true;
        if (!running) {
            running = true;
            threads.execute(this::runPass);
        }
    }

    private void runPass() {
        List<CompletableFuture<Void>> served;
        Optional<CompletableFuture<SnapshotEndpoint.Reply>> backupReply;
        boolean read;
        synchronized (this) {
            due = false;
            served = List.copyOf(flushes);
            flushes.clear();
            backupReply = nextBackupReply;
            nextBackupReply = Optional.empty();
            read = clock.nanos() - nextReadNanos >= 0;
            nextReadNanos = read ? clock.nanos() + READ_INTERVAL_NANOS : nextReadNanos;
        }
        boolean idle = false;
        try {
            if (backupReply.isPresent()) {
                serve(backupReply.get());
            }
            keeper.pass(read, !served.isEmpty());
            idle = keeper.isUnconcerned();
            if (keeper.hasFailures() && retryPlanned.compareAndSet(false, true)) {
                CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS, threads).execute(() -> {
                    retryPlanned.set(false);
                    schedule();
                });
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("A pass over volumes has failed", e);
        } finally {
            ended(idle);
            served.forEach(flush -> flush.complete(null));
        }
    }

    /** While the node has no permit for a snapshot, the keeper does its other work between the attempts. */
    private void serve(CompletableFuture<SnapshotEndpoint.Reply> backupReply) throws InterruptedException {
        keeper.storeChanges().ifPresentOrElse(backupReply::complete, () -> postpone(backupReply));
    }

    private synchronized void postpone(CompletableFuture<SnapshotEndpoint.Reply> backupReply) {
        nextBackupReply.ifPresent(later -> backupReply.thenAccept(later::complete));
        nextBackupReply = Optional.of(backupReply);
        schedule();
    }

    private synchronized void ended(boolean idle) {
        unconcerned = idle;
        running = false;
        if (due) {
            schedule();
        }
    }

    private void watch() {
        try {
            keeper.watchDuringPass();
        } catch (RuntimeException e) {
            LOG.debug("The records of volumes cannot be read now", e);
        } finally {
            watching.set(false);
        }
    }

    /** No pass may run. */
    void close() {
        keeper.close();
    }
}
