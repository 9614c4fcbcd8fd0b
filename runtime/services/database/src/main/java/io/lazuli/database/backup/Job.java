package io.lazuli.database.backup;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.TransferLimits;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A dump or a load on a thread of its own, and the one piece that is on its way between that thread and the calls of a backup or
 * restore. Those calls can be repeated, and fail with {@link Reason#WORKING} if the thread is not ready for them. Any thread.
 */
final class Job {

    static final Duration MAX_CALL_WAIT = Duration.ofSeconds(5);

    /** Between two pieces, and after the last. A load builds all its indexes in that time. */
    private static final Duration MAX_STANDSTILL = Duration.ofHours(24);
    private static final Logger LOG = LoggerFactory.getLogger(Job.class);

    interface Work {
        void run(Job job) throws IOException, SQLException, InterruptedException;
    }

    private final Lock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<AutoCloseable> owned = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Optional<BackupException>> outcome = new CompletableFuture<>();
    private volatile long calledNanos = System.nanoTime();
    private long movedNanos = System.nanoTime();
    private Piece waiting;
    private long acceptedBytes;
    private volatile List<String> missing = List.of();

    /** The thread is a platform thread, because it blocks on the pipes of a process. */
    static Job start(String name, Work work) {
        Job job = new Job();
        Thread.ofPlatform().name("database-transfer").daemon().start(() -> {
            try {
                work.run(job);
                job.end(Optional.empty());
            } catch (IOException | SQLException | InterruptedException | RuntimeException e) {
                LOG.warn("{} has not finished: {}", name, e.toString());
                job.end(Optional.of(e instanceof BackupException known ? known
                        : new BackupException(Reason.FAILED, String.valueOf(e.getMessage()).replaceAll("\\s+", " "), e)));
            }
        });
        return job;
    }

    /** For the work. The part is closed when the job ends, perhaps twice and by another thread. That must not block. */
    void own(AutoCloseable part) {
        owned.add(part);
        if (outcome.isDone()) {
            closeOwned();
        }
    }

    /** For the work of a dump. */
    void give(Piece piece) {
        when(() -> waiting == null, MAX_STANDSTILL, () -> exchange(piece));
    }

    /** For the work of a load. The last piece stays, so that it is accepted only once. */
    Piece take() {
        return when(() -> waiting != null, MAX_STANDSTILL, () -> waiting.isLast() ? waiting : exchange(null));
    }

    /** For the work of a partial load. */
    void lacks(List<String> what) {
        missing = List.copyOf(what);
    }

    /** What a load that has succeeded lacks. */
    List<String> missing() {
        return missing;
    }

    /** A piece of a dump stays until the next one is asked for. */
    Piece read(long offset) {
        calledNanos = System.nanoTime();
        when(() -> true, Duration.ZERO, () -> waiting != null && waiting.offset() < offset ? exchange(null) : null);
        Piece piece = when(() -> waiting != null, MAX_CALL_WAIT, () -> waiting);
        requireOffset(piece, offset);
        return piece;
    }

    /** With the last piece it returns only when the load has succeeded. */
    void write(Piece piece) {
        calledNanos = System.nanoTime();
        BooleanSupplier isRepeated = () -> piece.offset() < acceptedBytes || (waiting != null && waiting.isLast());
        when(() -> waiting == null || isRepeated.getAsBoolean(), MAX_CALL_WAIT, () -> {
            if (isRepeated.getAsBoolean()) {
                return null;
            }
            requireOffset(piece, acceptedBytes);
            acceptedBytes = piece.endOffset();
            return exchange(piece);
        });
        if (piece.isLast()) {
            awaitSuccess(MAX_CALL_WAIT);
        }
    }

    /** For a job that needs no pieces. It keeps the job alive. */
    void follow() {
        calledNanos = System.nanoTime();
        awaitSuccess(MAX_CALL_WAIT);
    }

    void awaitSuccess(Duration limit) {
        when(outcome::isDone, limit, () -> null);
    }

    boolean isAbandoned() {
        return System.nanoTime() - calledNanos > TransferLimits.CHECKPOINT_LEASE.toNanos();
    }

    /** It does not block. */
    void cancel() {
        end(Optional.of(new BackupException(Reason.GONE, "it was given up")));
    }

    private static void requireOffset(Piece piece, long expected) {
        if (piece.offset() != expected) {
            throw new BackupException(Reason.FAILED, "the dump goes on at byte " + piece.offset() + " instead of " + expected);
        }
    }

    private Piece exchange(Piece next) {
        Piece former = waiting;
        waiting = next;
        movedNanos = System.nanoTime();
        changed.signalAll();
        return former;
    }

    /** Takes the step under the lock as soon as it is ready, unless the job has failed. */
    private Piece when(BooleanSupplier isReady, Duration limit, Supplier<Piece> step) {
        lock.lock();
        try {
            for (long leftNanos = limit.toNanos(); ; leftNanos = changed.awaitNanos(leftNanos)) {
                outcome.getNow(Optional.empty()).ifPresent(failure -> {
                    throw failure;
                });
                if (isReady.getAsBoolean()) {
                    return step.get();
                }
                if (System.nanoTime() - movedNanos > MAX_STANDSTILL.toNanos()) {
                    throw new BackupException(Reason.FAILED, "one step has taken over " + MAX_STANDSTILL.toHours() + " hours");
                }
                if (leftNanos <= 0) {
                    throw new BackupException(Reason.WORKING, "PostgreSQL is still at work");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException(Reason.GONE, "the node stops", e);
        } finally {
            lock.unlock();
        }
    }

    private void end(Optional<BackupException> failure) {
        lock.lock();
        try {
            outcome.complete(failure);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        closeOwned();
    }

    private void closeOwned() {
        for (AutoCloseable part : owned) {
            try {
                part.close();
            } catch (Exception e) {
                LOG.warn("a part of a database's dump or load does not end", e);
            }
        }
    }
}
