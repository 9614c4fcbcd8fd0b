package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.proto.HubEntry;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The hubs in the cloud's own account that have the workflows of other projects' deployments. Before format level 18,
 * development mode led every call without a token there. While such a hub exists, the connection string of its deployment
 * still leads to it, so its workflows go on. No call can make one any more. Any thread.
 */
public final class LegacyHubs {

    /** After so long a deleted hub is noticed, or a restored one. */
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int MAX_CACHED = 10_000;

    private record Lookup(long begunNanos, CompletableFuture<Optional<HubName>> result) {}

    private final Hubs hubs;
    private final String homeAccount;
    private final Function<HubName, CompletionStage<Boolean>> isOfItsDeployment;
    private final Map<HubName, Lookup> lookups = new ConcurrentHashMap<>();

    /** @param isOfItsDeployment whether the deployment that a hub is named after belongs to the project of that account */
    public LegacyHubs(Hubs hubs, String homeAccount, Function<HubName, CompletionStage<Boolean>> isOfItsDeployment) {
        this.hubs = hubs;
        this.homeAccount = homeAccount;
        this.isOfItsDeployment = isOfItsDeployment;
    }

    public static boolean mayBeOne(HubEntry entry) {
        return !entry.getOfAccountOnly();
    }

    /** The one that stands in for the hub of a deployment. It fails with a {@code WorkflowException}. */
    public CompletableFuture<Optional<HubName>> inPlaceOf(HubName own) {
        if (own.account().equals(homeAccount)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        long nowNanos = hubs.needs.clock().nanos();
        if (lookups.get(own) instanceof Lookup known && !known.result().isCompletedExceptionally()
                && (!known.result().isDone() || nowNanos - known.begunNanos() < CACHE_NANOS)) {
            return known.result();
        }
        if (lookups.size() >= MAX_CACHED) {
            lookups.clear();
        }
        Lookup begun = new Lookup(nowNanos, hubs.retries.patiently(() -> find(own)).toCompletableFuture());
        lookups.put(own, begun);
        return begun.result();
    }

    /** A project has the key of its account, and so can sign the name of any deployment's hub in it. */
    private CompletionStage<Optional<HubName>> find(HubName own) {
        HubName legacy = new HubName(homeAccount, own.name());
        return hubs.directory().find(legacy).thenCompose(entry -> entry.filter(LegacyHubs::mayBeOne).isEmpty()
                ? CompletableFuture.completedStage(Optional.empty())
                : isOfItsDeployment.apply(own).thenApply(belongs -> Optional.of(legacy).filter(any -> belongs)));
    }
}
