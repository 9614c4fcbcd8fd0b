package io.lazuli.identity.token;

import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.DirectoryRows;
import io.lazuli.identity.directory.Draft;
import io.lazuli.identity.directory.Fact.Key;
import io.lazuli.identity.directory.Secret;
import io.lazuli.identity.directory.TimedLocks;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.LeasedCache;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.SecondLook;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and changes the directory, and keeps the node's {@link LeasedCache} of it. Any thread. */
public final class DirectoryLease {

    private static final long READ_TIMEOUT_SECONDS = 8;
    /** At most ten begin in a second, and each ends with its timeout. */
    private static final int MAX_READS = 256;
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryLease.class);

    private final DirectoryRows rows;
    private final Clock clock;
    private final IdentityExecutor executor = new IdentityExecutor("reads of the directory", MAX_READS);
    private final ReentrantLock reading = new ReentrantLock(true);
    private final LeasedCache<Snapshot> cache;

    public DirectoryLease(DirectoryRows rows, Clock clock) {
        this.rows = rows;
        this.clock = clock;
        LeasedCache.Source<Snapshot> source = new LeasedCache.Source<>("the directory of identities", Snapshot.EMPTY,
                () -> executor.run(this::now), snapshot -> snapshot.directory().revision(), Failures::unchecked);
        this.cache = new LeasedCache<>(source, LeasedCache.MAX_AGE_MILLIS, clock);
    }

    public DirectoryRows rows() {
        return rows;
    }

    /** The one that was read last, however old. */
    public Snapshot last() {
        return cache.last();
    }

    /** A snapshot by which a request may be admitted. It fails with an {@link IdentityException}. */
    public CompletableFuture<Snapshot> leased() {
        return cache.leased();
    }

    /** A snapshot with all changes that were answered. It fails with an {@link IdentityException}. */
    public CompletableFuture<Snapshot> newest() {
        return cache.newest();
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
            if (cache.wasReadAfter(askedNanos)) {
                return last();
            }
            Snapshot before = last();
            long begunNanos = clock.nanos();
            Directory directory = rows.read(before.directory());
            Snapshot read = directory.revision() == before.directory().revision() ? before : opened(directory, before);
            return cache.put(read, begunNanos);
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
        long answerNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LeasedCache.NEWEST_MILLIS);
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
}
