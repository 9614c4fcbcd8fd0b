package io.lazuli.admin.tokens;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.LeasedCache;
import io.lazuli.service.documents.Documents;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and changes the table of access, which is one document, and keeps the node's {@link LeasedCache} of it. Any thread. */
public final class AccessStore {

    static final String DOCUMENT = "access";

    private static final long READ_TIMEOUT_MILLIS = 5_000;
    private static final int MAX_QUEUED_CHANGES = 64;

    private static final Logger LOG = LoggerFactory.getLogger(AccessStore.class);

    private final Documents documents;
    private final FormatLevel level;
    private final Clock clock;
    private final LeasedCache<AccessCopy> cache;
    private CompletionStage<?> lastQueued = CompletableFuture.completedStage(null);
    private int queued;

    public AccessStore(Documents documents, FormatLevel level, Clock clock) {
        this.documents = documents;
        this.level = level;
        this.clock = clock;
        LeasedCache.Source<AccessCopy> source = new LeasedCache.Source<>(
                "the tokens", AccessCopy.EMPTY, this::readCopy, copy -> copy.table().revision(), failure -> unavailable());
        this.cache = new LeasedCache<>(source, LeasedCache.LEASE_MILLIS, clock);
    }

    /** A copy by which a request may be admitted. It fails with 503 if there is none and the store does not answer. */
    public CompletionStage<AccessCopy> leased() {
        return cache.leased();
    }

    /** @param takesAny gets the date at which an outage was first noticed, and says whether a copy of any age will do */
    public CompletionStage<AccessCopy> leased(LongPredicate takesAny) {
        return cache.leased(takesAny);
    }

    /** A copy that has all tokens and grants whose making was answered. It fails with 503 if the store does not answer. */
    public CompletionStage<AccessCopy> newest() {
        return cache.newest();
    }

    /** Completes when {@link #leased} gives the {@link #newest} copy, or soon if the store does not answer. It never fails. */
    public CompletionStage<Void> catchUp() {
        return cache.catchUp();
    }

    /** How often the document was read for requests. */
    public long reads() {
        return cache.reads();
    }

    private CompletionStage<AccessCopy> readCopy() {
        return documents.read(DOCUMENT).toCompletableFuture().copy().orTimeout(READ_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .thenApply(text -> cache.last().or(text));
    }

    private AccessCopy hold(Optional<String> text, long sentNanos) {
        return cache.put(cache.last().or(text), sentNanos);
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
        CompletionStage<AccessTable> done = lastQueued.thenCompose(turn -> update(change)).thenApplyAsync(
                table -> table, CompletableFuture.delayedExecutor(LeasedCache.NEWEST_MILLIS, TimeUnit.MILLISECONDS));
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
