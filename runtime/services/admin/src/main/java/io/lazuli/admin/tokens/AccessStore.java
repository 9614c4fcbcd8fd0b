package io.lazuli.admin.tokens;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.documents.Documents;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's way to the table of access, which is one document. It is read only when a request needs it, and then serves all
 * requests for a lease. The age of a copy is monotonic time since its read was sent. Any thread.
 */
public final class AccessStore {

    static final String DOCUMENT = "access";

    /** For so long a copy is used without asking the store. */
    public static final long LEASE_MILLIS = 2_000;
    /** For so long a copy is used while the store does not answer. */
    public static final long MAX_AGE_MILLIS = 45_000;
    /**
     * Before a refusal, a copy that is older is read again; so guesses cost ten reads a second at most. A change that gives
     * rights is answered so much later, so no node refuses what was acknowledged.
     */
    public static final long NEWEST_MILLIS = 100;
    /** After so long a read is late, and an older copy is used. */
    private static final long PATIENCE_MILLIS = 1_500;
    private static final long READ_TIMEOUT_MILLIS = 5_000;
    private static final int MAX_QUEUED_CHANGES = 64;

    private static final Logger LOG = LoggerFactory.getLogger(AccessStore.class);

    /** @param tried completes when the result is there, has failed or is late */
    private record Read(long sentNanos, CompletableFuture<AccessCopy> result, CompletableFuture<Void> tried) {}

    private record Held(AccessCopy copy, long sentNanos) {}

    /** Reads that have failed or were late, without a success since. */
    private record Outage(long sinceMillis, long noticedNanos) {}

    private final Documents documents;
    private final FormatLevel level;
    private final Clock clock;
    private Optional<Held> held = Optional.empty();
    private Optional<Read> latest = Optional.empty();
    private Optional<Outage> outage = Optional.empty();
    private long reads;
    private CompletionStage<?> lastQueued = CompletableFuture.completedStage(null);
    private int queued;

    public AccessStore(Documents documents, FormatLevel level, Clock clock) {
        this.documents = documents;
        this.level = level;
        this.clock = clock;
    }

    /** A copy by which a request may be admitted. It fails with 503 if there is none and the store does not answer. */
    public CompletionStage<AccessCopy> leased() {
        return leased(outageSinceMillis -> false);
    }

    /** @param takesAny gets the date at which an outage was first noticed, and says whether a copy of any age will do */
    public CompletionStage<AccessCopy> leased(LongPredicate takesAny) {
        if (heldWithin(LEASE_MILLIS / 2) instanceof AccessCopy young) {
            return CompletableFuture.completedStage(young);
        }
        // The next copy is there before the lease ends, so steady use never waits.
        Read read = readWithin(LEASE_MILLIS / 2);
        if (heldWithin(LEASE_MILLIS) instanceof AccessCopy valid) {
            return CompletableFuture.completedStage(valid);
        }
        return tried(read).thenCompose(done -> fallback(takesAny).<CompletionStage<AccessCopy>>map(
                CompletableFuture::completedStage).orElse(read.result()));
    }

    /** A copy that has all tokens and grants whose making was answered. It fails with 503 if the store does not answer. */
    public CompletionStage<AccessCopy> newest() {
        return heldWithin(NEWEST_MILLIS) instanceof AccessCopy young ? CompletableFuture.completedStage(young)
                : readWithin(NEWEST_MILLIS).result();
    }

    /** Completes when {@link #leased} gives the {@link #newest} copy, or soon if the store does not answer. It never fails. */
    public CompletionStage<Void> catchUp() {
        return heldWithin(NEWEST_MILLIS) == null ? tried(readWithin(NEWEST_MILLIS)) : CompletableFuture.completedStage(null);
    }

    /** How often the document was read for requests. */
    public synchronized long reads() {
        return reads;
    }

    /** Null if there is none. */
    private synchronized AccessCopy heldWithin(long ageMillis) {
        return held.filter(last -> isWithin(last.sentNanos(), ageMillis)).map(Held::copy).orElse(null);
    }

    private synchronized Optional<AccessCopy> fallback(LongPredicate takesAny) {
        boolean any = outage.filter(now -> takesAny.test(now.sinceMillis())).isPresent();
        return any ? Optional.of(heldOrEmpty()) : Optional.ofNullable(heldWithin(MAX_AGE_MILLIS));
    }

    private synchronized AccessCopy heldOrEmpty() {
        return held.map(Held::copy).orElse(AccessCopy.EMPTY);
    }

    /** Nobody waits for a store that has just failed to answer. */
    private synchronized CompletionStage<Void> tried(Read read) {
        return outage.filter(now -> isWithin(now.noticedNanos(), LEASE_MILLIS)).isPresent()
                ? CompletableFuture.completedStage(null) : read.tried();
    }

    private Read readWithin(long ageMillis) {
        Read read;
        synchronized (this) {
            if (latest.isPresent() && isWithin(latest.get().sentNanos(), ageMillis)) {
                return latest.get();
            }
            read = new Read(clock.nanos(), new CompletableFuture<>(), new CompletableFuture<>());
            latest = Optional.of(read);
            reads++;
        }
        send(read);
        return read;
    }

    private void send(Read read) {
        CompletableFuture<AccessCopy> answer = CompletableFuture.completedStage(DOCUMENT).thenCompose(documents::read)
                .toCompletableFuture().orTimeout(READ_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .thenApply(text -> hold(text, read.sentNanos()));
        answer.copy().orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS).whenComplete((copy, failure) -> {
            if (failure != null) {
                noticeOutage(read, failure);
            }
            read.tried().complete(null);
        });
        answer.whenComplete((copy, failure) -> {
            if (failure == null) {
                read.result().complete(copy);
            } else {
                read.result().completeExceptionally(unavailable());
            }
        });
    }

    /** Answers may overtake each other. The higher revision is at least as new as either was when it was sent. */
    private AccessCopy hold(Optional<String> text, long sentNanos) {
        AccessCopy copy = heldOrEmpty().or(text);
        synchronized (this) {
            Held before = held.orElse(new Held(copy, sentNanos));
            Held now = new Held(before.copy().table().revision() > copy.table().revision() ? before.copy() : copy,
                    before.sentNanos() - sentNanos > 0 ? before.sentNanos() : sentNanos);
            held = Optional.of(now);
            outage = Optional.empty();
            return now.copy();
        }
    }

    private synchronized void noticeOutage(Read read, Throwable failure) {
        if (held.filter(last -> last.sentNanos() - read.sentNanos() >= 0).isPresent()) {
            return;
        }
        Optional<Outage> lasting = outage.filter(before -> isWithin(before.noticedNanos(), MAX_AGE_MILLIS));
        if (lasting.isEmpty()) {
            LOG.info("the tokens cannot be read from the store: {}", Failures.cause(failure).toString());
        }
        outage = Optional.of(new Outage(lasting.map(Outage::sinceMillis).orElse(clock.epochMillis()), clock.nanos()));
    }

    private boolean isWithin(long thenNanos, long millis) {
        return clock.nanos() - thenNanos < TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private static ApiException unavailable() {
        return new ApiException(503, "Unavailable",
                "this node cannot read the cloud's tokens now; try again, or use lazuli.admin.token, which needs no majority");
    }

    /** Whether the cloud's format level allows the document. */
    boolean isWritable() {
        return level.hasReached(FormatLevel.TEAMS);
    }

    /** An older node cannot read a table that has a runner. */
    void requireLevelOf(Role role) {
        if (role == Role.RUNNER && !level.hasReached(FormatLevel.REPORTS)) {
            throw ApiException.nodesTooOld("runners", FormatLevel.REPORTS);
        }
    }

    /** The table as it is stored now. */
    CompletionStage<AccessTable> read() {
        long sentNanos = clock.nanos();
        return documents.read(DOCUMENT).thenApply(text -> hold(text, sentNanos).table()).exceptionally(AccessStore::explained);
    }

    /**
     * Changes the table atomically. A change that is refused, or that changes nothing, writes nothing.
     *
     * @param change may be called several times
     */
    CompletionStage<AccessTable> update(UnaryOperator<AccessTable> change) {
        return read().thenCompose(before -> {
            AccessTable after = change.apply(before);
            if (after.equals(before)) {
                return CompletableFuture.completedStage(before);
            }
            if (!isWritable()) {
                throw ApiException.nodesTooOld("tokens", FormatLevel.TEAMS);
            }
            after.grants().stream().map(Grant::role).distinct()
                    .filter(role -> before.grants().stream().noneMatch(known -> known.role() == role))
                    .forEach(this::requireLevelOf);
            long sentNanos = clock.nanos();
            return documents.update(DOCUMENT, text -> change.apply(AccessTable.read(text)).revised().text()).thenApply(text -> {
                hold(Optional.of(text), sentNanos);
                return AccessTable.read(Optional.of(text));
            }).exceptionally(AccessStore::explained);
        });
    }

    /** As {@link #update}, for a change that gives rights. These take turns, so they leave gaps for those that take rights. */
    synchronized CompletionStage<AccessTable> give(UnaryOperator<AccessTable> change) {
        if (queued >= MAX_QUEUED_CHANGES) {
            throw ApiException.busy(queued + " changes of tokens and grants wait on this node");
        }
        queued++;
        CompletionStage<AccessTable> done = lastQueued.thenCompose(turn -> update(change))
                .thenApplyAsync(table -> table, CompletableFuture.delayedExecutor(NEWEST_MILLIS, TimeUnit.MILLISECONDS));
        lastQueued = done.handle((table, failure) -> dequeue());
        return done;
    }

    private synchronized int dequeue() {
        return --queued;
    }

    private static <T> T explained(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof ApiException known) {
            throw known;
        }
        LOG.info("the tokens cannot be read or changed: {}", cause.toString());
        throw new ApiException(503, "Unavailable", "the store does not serve the cloud's tokens now; try again");
    }
}
