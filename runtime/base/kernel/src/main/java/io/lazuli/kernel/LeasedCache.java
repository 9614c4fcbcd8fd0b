package io.lazuli.kernel;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's copy of stored state by which requests are admitted. It is read only when a request needs it, and then serves all
 * requests for a lease. Its age is monotonic time since the <em>start</em> of its read, so a slow read extends no lease.
 *
 * <p>Any thread may call it, and no method blocks. Callers share the returned futures, and must not complete them.
 */
public final class LeasedCache<T> {

    /** A copy is used for this long without waiting for the store. */
    public static final long LEASE_MILLIS = 2_000;
    /** A copy is used for this long while the store does not answer. */
    public static final long MAX_AGE_MILLIS = 45_000;
    /**
     * An older copy is read again before a refusal, so guesses cost at most ten reads a second. A writer that grants something
     * delays its answer by this much, so no node refuses what was acknowledged.
     */
    public static final long NEWEST_MILLIS = 100;
    /** The next read starts before the lease ends, so steady use never waits. */
    private static final long REFRESH_MILLIS = LEASE_MILLIS / 2;
    /** A read that takes longer is late, and requests fall back to the older copy. */
    private static final long LATE_READ_MILLIS = 1_500;

    private static final Logger LOG = LoggerFactory.getLogger(LeasedCache.class);

    /**
     * The state that is cached.
     *
     * @param name for the log, such as {@code the tokens}
     * @param empty stands in until the first read has succeeded
     * @param read is linearizable, does not block, and has a timeout
     * @param revision grows with each change
     * @param error makes the callers' error from the failure of a read
     */
    public record Source<T>(String name, T empty, Supplier<CompletionStage<T>> read, ToLongFunction<T> revision,
            Function<Throwable, RuntimeException> error) {}

    private record Copy<T>(long startNanos, CompletableFuture<T> value) {}

    private record Read<T>(long startNanos, CompletableFuture<T> result, CompletableFuture<Void> doneOrLate) {}

    /** Reads have failed or were late, and none has succeeded since. */
    private record Outage(long sinceMillis, long lastFailureNanos) {}

    private final Source<T> source;
    private final long noWaitMillis;
    private final Clock clock;
    private final Executor whenLate;
    // These three may be null. They change under the lock, and requests read them without it.
    private volatile Copy<T> copy;
    private volatile Read<T> latestRead;
    private volatile Outage outage;
    private long reads;

    /** @param noWaitMillis for this long after a failed or late read, requests take the older copy without waiting */
    public LeasedCache(Source<T> source, long noWaitMillis, Clock clock) {
        this(source, noWaitMillis, clock,
                CompletableFuture.delayedExecutor(LATE_READ_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));
    }

    /** @param whenLate gets a task at the start of each read, and runs it when that read would be late */
    LeasedCache(Source<T> source, long noWaitMillis, Clock clock, Executor whenLate) {
        this.source = source;
        this.noWaitMillis = noWaitMillis;
        this.clock = clock;
        this.whenLate = whenLate;
    }

    /** Returns a copy by which a request may be admitted. It fails if there is none and the store does not answer. */
    public CompletableFuture<T> leased() {
        return leased(outageSinceMillis -> false);
    }

    /** @param acceptsAnyAge gets the date at which an outage was first noticed, and says whether {@link #last} will do */
    public CompletableFuture<T> leased(LongPredicate acceptsAnyAge) {
        return copyWithin(REFRESH_MILLIS).orElseGet(() -> {
            Read<T> read = readWithin(REFRESH_MILLIS);
            return copyWithin(LEASE_MILLIS).orElseGet(
                    () -> waitFor(read).thenCompose(waited -> fallback(acceptsAnyAge).orElse(read.result())));
        });
    }

    /** Returns a copy that has all acknowledged grants. It fails if the store does not answer. */
    public CompletableFuture<T> newest() {
        return copyWithin(NEWEST_MILLIS).orElseGet(() -> readWithin(NEWEST_MILLIS).result());
    }

    /** Completes when {@link #leased} gives the {@link #newest} copy, or soon if the store does not answer. It never fails. */
    public CompletableFuture<Void> catchUp() {
        return copyWithin(NEWEST_MILLIS).isPresent() ? CompletableFuture.completedFuture(null)
                : waitFor(readWithin(NEWEST_MILLIS));
    }

    /** Returns the copy, however old it is. */
    public T last() {
        Copy<T> held = copy;
        return held == null ? source.empty() : held.value().join();
    }

    /** Whether the copy's read started after that moment of {@link Clock#nanos}. */
    public boolean wasReadAfter(long nanos) {
        Copy<T> held = copy;
        return held != null && held.startNanos() - nanos > 0;
    }

    /** The number of reads that the cache has started. */
    public synchronized long reads() {
        return reads;
    }

    /**
     * Takes a value that was read or written, and returns the copy. Answers may overtake each other. The higher revision is at
     * least as new as either was at its start, so it gets the later lease.
     *
     * @param startNanos {@link Clock#nanos} before the read or write was sent
     */
    public synchronized T put(T value, long startNanos) {
        T before = last();
        T newer = source.revision().applyAsLong(before) > source.revision().applyAsLong(value) ? before : value;
        long laterNanos = wasReadAfter(startNanos) ? copy.startNanos() : startNanos;
        copy = new Copy<>(laterNanos, CompletableFuture.completedFuture(newer));
        outage = null;
        return newer;
    }

    private Optional<CompletableFuture<T>> copyWithin(long ageMillis) {
        Copy<T> held = copy;
        return held != null && isWithin(held.startNanos(), ageMillis) ? Optional.of(held.value()) : Optional.empty();
    }

    private Optional<CompletableFuture<T>> fallback(LongPredicate acceptsAnyAge) {
        Outage current = outage;
        return current != null && acceptsAnyAge.test(current.sinceMillis())
                ? Optional.of(CompletableFuture.completedFuture(last())) : copyWithin(MAX_AGE_MILLIS);
    }

    private CompletableFuture<Void> waitFor(Read<T> read) {
        return hasFailedWithin(noWaitMillis) ? CompletableFuture.completedFuture(null) : read.doneOrLate();
    }

    private Read<T> readWithin(long ageMillis) {
        if (hasStartedReadWithin(ageMillis)) {
            return latestRead;
        }
        Read<T> read;
        synchronized (this) {
            if (hasStartedReadWithin(ageMillis)) {
                return latestRead;
            }
            read = new Read<>(clock.nanos(), new CompletableFuture<>(), new CompletableFuture<>());
            latestRead = read;
            reads++;
        }
        send(read);
        return read;
    }

    private void send(Read<T> read) {
        CompletableFuture<T> answer = CompletableFuture.completedFuture(source.read()).thenCompose(Supplier::get)
                .thenApply(value -> put(value, read.startNanos()));
        CompletableFuture<T> timely = answer.copy();
        whenLate.execute(() -> timely.completeExceptionally(new TimeoutException()));
        timely.whenComplete((value, failure) -> {
            if (failure != null) {
                recordOutage(read, failure);
            }
            read.doneOrLate().complete(null);
        });
        answer.whenComplete((value, failure) -> {
            if (failure == null) {
                read.result().complete(value);
            } else {
                read.result().completeExceptionally(source.error().apply(failure));
            }
        });
    }

    private synchronized void recordOutage(Read<T> read, Throwable failure) {
        boolean overtaken = copy != null && copy.startNanos() - read.startNanos() >= 0;
        if (overtaken) {
            return;
        }
        boolean ongoing = hasFailedWithin(MAX_AGE_MILLIS);
        if (!ongoing) {
            LOG.info("{} cannot be read from the store: {}", source.name(), Failures.cause(failure).toString());
        }
        long sinceMillis = ongoing ? outage.sinceMillis() : clock.epochMillis();
        outage = new Outage(sinceMillis, clock.nanos());
    }

    private boolean hasStartedReadWithin(long millis) {
        Read<T> read = latestRead;
        return read != null && isWithin(read.startNanos(), millis);
    }

    private boolean hasFailedWithin(long millis) {
        Outage current = outage;
        return current != null && isWithin(current.lastFailureNanos(), millis);
    }

    private boolean isWithin(long thenNanos, long millis) {
        return clock.nanos() - thenNanos < TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
