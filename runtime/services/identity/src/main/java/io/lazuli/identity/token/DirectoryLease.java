package io.lazuli.identity.token;

import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.DirectoryRows;
import io.lazuli.identity.directory.Draft;
import io.lazuli.identity.directory.Fact.Key;
import io.lazuli.identity.directory.Secret;
import io.lazuli.identity.directory.TimedLocks;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.SecondLook;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's way to the directory. It is read only when a request needs it, and then serves all requests for a lease. The age of a
 * snapshot is monotonic time since its read was begun. Any thread.
 */
public final class DirectoryLease {

    /** For so long a snapshot is used without waiting for the store. The next one is read after half of that. */
    static final long LEASE_MILLIS = 2_000;
    /** For so long a snapshot is used while the store does not answer. */
    static final long MAX_AGE_MILLIS = 45_000;
    /** Before a refusal, an older snapshot is read again. Changes are answered so much later, so they hold on every node. */
    static final long NEWEST_MILLIS = 100;
    /** After so long a read is late, and an older snapshot is used. */
    private static final long PATIENCE_MILLIS = 1_500;
    private static final long READ_TIMEOUT_SECONDS = 8;
    /** At most ten begin in a second, and each ends with its timeout. */
    private static final int MAX_READS = 256;
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryLease.class);

    private record Read(long begunNanos, CompletableFuture<Snapshot> result) {}

    private final DirectoryRows rows;
    private final Clock clock;
    private final IdentityExecutor work = new IdentityExecutor("reads of the directory", MAX_READS);
    private final ReentrantLock reading = new ReentrantLock(true);
    private final AtomicBoolean failing = new AtomicBoolean();
    /** The last that has succeeded; null before the first. */
    private volatile Read held;
    private volatile Read latest;

    public DirectoryLease(DirectoryRows rows, Clock clock) {
        this.rows = rows;
        this.clock = clock;
    }

    public DirectoryRows rows() {
        return rows;
    }

    /** The one that was read last, however old. */
    public Snapshot last() {
        Read known = held;
        return known == null ? Snapshot.EMPTY : known.result().join();
    }

    /** A snapshot by which a request may be admitted. It fails with an {@link IdentityException}. */
    public CompletableFuture<Snapshot> leased() {
        Read known = held;
        if (isWithin(known, LEASE_MILLIS / 2)) {
            return known.result();
        }
        Read next = readWithin(LEASE_MILLIS / 2);
        if (isWithin(known, failing.get() ? MAX_AGE_MILLIS : LEASE_MILLIS)) {
            return known.result();
        }
        return !isWithin(known, MAX_AGE_MILLIS) ? next.result() : next.result().copy()
                .orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS).exceptionallyCompose(failure -> known.result());
    }

    /** A snapshot with all changes that were answered. It fails with an {@link IdentityException}. */
    public CompletableFuture<Snapshot> newest() {
        Read known = held;
        return (isWithin(known, NEWEST_MILLIS) ? known : readWithin(NEWEST_MILLIS)).result();
    }

    /**
     * Decides by the leased snapshot, and by the newest if that refuses. It does not block.
     *
     * @param decide throws an {@link IdentityException} to refuse
     */
    public <T> CompletableFuture<T> decide(Function<Snapshot, T> decide) {
        return SecondLook.judge(leased(), this::newest, decide);
    }

    /** The directory as it is stored now. It blocks. */
    public Snapshot now() {
        long askedNanos = clock.nanos();
        return TimedLocks.during(reading, READ_TIMEOUT_SECONDS, () -> {
            Read known = held;
            Snapshot before = last();
            if (known != null && known.begunNanos() - askedNanos > 0) {
                return before;
            }
            long begunNanos = clock.nanos();
            Directory directory = rows.read(before.directory());
            Snapshot read = directory.revision() == before.directory().revision() ? before : opened(directory, before);
            held = new Read(begunNanos, CompletableFuture.completedFuture(read));
            failing.set(false);
            return read;
        });
    }

    private Snapshot opened(Directory directory, Snapshot before) {
        return new Snapshot(directory, directory.all(Key.class).sorted(Comparator.comparingLong(Key::signsFromMillis))
                .flatMap(key -> before.key(key.id())
                        .or(() -> rows.secret(Secret.KEY, key.id()).map(stored -> new OpenKey(key, stored))).stream())
                .toList());
    }

    /**
     * Changes the directory atomically. When it returns, no node refuses what the change allows. It blocks.
     *
     * @param edit free of side effects; it may be called several times
     */
    public <T> T change(Function<Draft, T> edit) {
        AtomicLong seen = new AtomicLong(-1);
        T result = rows.change(() -> {
            Directory directory = now().directory();
            seen.compareAndSet(-1, directory.revision());
            return directory;
        }, edit);
        long answerNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(NEWEST_MILLIS);
        if (hasPassed(seen.get())) {
            for (long left; (left = answerNanos - System.nanoTime()) > 0 && !Thread.currentThread().isInterrupted(); ) {
                LockSupport.parkNanos(left);
            }
        }
        return result;
    }

    /** As {@link #change}, without a result. */
    public void apply(Consumer<Draft> edit) {
        change(draft -> {
            edit.accept(draft);
            return null;
        });
    }

    /** A change that is stored is not reported as failed. */
    private boolean hasPassed(long revision) {
        try {
            return now().directory().revision() != revision;
        } catch (RuntimeException e) {
            LOG.debug("the directory cannot be read after a change", e);
            return true;
        }
    }

    private Read readWithin(long ageMillis) {
        Read last = latest;
        if (isWithin(last, ageMillis)) {
            return last;
        }
        synchronized (this) {
            if (!isWithin(latest, ageMillis)) {
                Read begun = new Read(clock.nanos(), work.run(this::now));
                latest = begun;
                begun.result().copy().orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS).whenComplete((read, failure) -> {
                    Read known = held;
                    boolean overtaken = known != null && known.begunNanos() - begun.begunNanos() >= 0;
                    if (failure != null && !overtaken && !failing.getAndSet(true)) {
                        LOG.info("the directory of identities is not read in time: {}", Failures.cause(failure).toString());
                    }
                });
            }
            return latest;
        }
    }

    private boolean isWithin(Read read, long millis) {
        return read != null && clock.nanos() - read.begunNanos() < TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
