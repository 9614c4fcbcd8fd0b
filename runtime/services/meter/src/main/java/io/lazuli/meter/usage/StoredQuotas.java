package io.lazuli.meter.usage;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.Turns;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.meter.routes.QuotaOperations;
import io.lazuli.storage.partition.writer.UsageCounter;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.CommitLoop.Mutation;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** Reads and changes the rows of {@link Limits}, on any node. Any thread. */
public final class StoredQuotas implements QuotaOperations {

    private static final int MAX_ATTEMPTS = 5;
    private static final CommitLoop COMMITS = new CommitLoop(MAX_ATTEMPTS, Backoff.linear(50, 500), fenced -> fenced);

    private final RowStore store;
    private final Turns changes = new Turns(Thread::startVirtualThread);

    public StoredQuotas(RowStore store) {
        this.store = store;
    }

    @Override
    public CompletionStage<Quota> quota(String account) {
        return shown(account, read(account));
    }

    @Override
    public CompletionStage<Quota> setQuota(String account, OptionalLong bytes, OptionalLong transactionsPerSecond) {
        if (!UsageCounter.isCounting(store.formatLevel())) {
            return CompletableFuture.failedStage(unavailable(
                    "not every node of the cloud is known to support quotas; upgrade and start all nodes first"));
        }
        UnaryOperator<Limits> change =
                old -> new Limits(bytes.orElse(old.bytes()), transactionsPerSecond.orElse(old.transactionsPerSecond()));
        return shown(account, changes.run(Limits.PARTITION.name(), () -> change(account, change)));
    }

    /** For an account that is deleted. Writes nothing if it has no quota. */
    public CompletionStage<Void> remove(String account) {
        return read(account).thenCompose(limits -> limits.equals(Limits.NONE)
                ? CompletableFuture.completedStage(null)
                : setQuota(account, OptionalLong.of(0), OptionalLong.of(0)).thenAccept(none -> { }));
    }

    private CompletionStage<Limits> change(String account, UnaryOperator<Limits> change) {
        return COMMITS.update(store, Limits.PARTITION, claim -> read(account).thenApply(change).thenApply(limits -> {
            byte[] key = StoreCalls.key(account);
            RowOp op = limits.equals(Limits.NONE) ? new RowOp.Delete(key) : new RowOp.Put(key, limits.encode());
            return new Mutation<>(List.of(op), limits);
        }));
    }

    public CompletionStage<Limits> read(String account) {
        return store.get(Limits.PARTITION, StoreCalls.key(account), ReadPoint.latest())
                .thenApply(row -> row.map(Limits::decode).orElse(Limits.NONE));
    }

    private CompletionStage<Quota> shown(String account, CompletionStage<Limits> limits) {
        return limits.thenCombine(StoredLevel.readBytes(store, account),
                (known, stored) -> new Quota(known.bytes(), known.transactionsPerSecond(), stored)).exceptionally(failure -> {
                    throw unavailable("the quotas cannot be reached now: " + Failures.cause(failure).getMessage());
                });
    }

    private static ApiException unavailable(String message) {
        return new ApiException(503, "Unavailable", message);
    }
}
