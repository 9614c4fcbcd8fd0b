package io.lazuli.storage.workflow.client;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.partition.routing.PartitionCaller;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.directory.HubDirectory;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.HubEntry;
import io.lazuli.storage.workflow.rows.HubReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;

/** The hubs of the cloud, as any node calls them. Stages fail with {@link WorkflowException}. Any thread. */
public final class Hubs {

    /** @param groups of the store, among which new hubs are spread */
    public record Needs(ActorSystem<?> system, RowStore store, HubDirectory directory, HubRegion region, PartitionCaller caller,
            Supplier<? extends Collection<Integer>> groups, Clock clock, Executor executor, RandomGenerator random) {}

    private static final int MAX_ROUTES = 10_000;

    final Needs needs;
    final Retries retries;
    final HistoryReads histories = new HistoryReads();
    final Map<WorkerSession, HubName> sessions = new ConcurrentHashMap<>();

    private final Map<HubName, HubLocation> routes = new ConcurrentHashMap<>();

    public Hubs(Needs needs) {
        this.needs = needs;
        this.retries = new Retries(needs.store().formatLevel(), needs.clock(), needs.executor());
    }

    /** A client of a hub that has to exist. This call checks nothing. */
    public HubClient client(HubName hub) {
        return new HubClient(new HubAccess(this, hub, () -> false));
    }

    /** A client that makes its hub whenever that does not exist. */
    public HubClient creatingClient(HubName hub) {
        return creatingClient(hub, () -> true);
    }

    /** @param allowed is asked before each creation, because a wait or a worker may outlast the hub's account */
    public HubClient creatingClient(HubName hub, BooleanSupplier allowed) {
        return new HubClient(new HubAccess(this, hub, allowed));
    }

    /** How many workers of each hub are connected to this node. */
    public Map<HubName, Long> workers() {
        return sessions.values().stream().collect(Collectors.groupingBy(hub -> hub, Collectors.counting()));
    }

    /**
     * Makes a hub. False if it exists.
     *
     * @param retentionMillis 0 for the cloud's setting
     */
    public CompletionStage<Boolean> create(HubName hub, long retentionMillis) {
        return retries.patiently(() -> newEntry(hub, retentionMillis)).thenCompose(entry -> retries.patiently(
                () -> needs.directory().add(hub.account(), entry)).thenApply(named -> named.getNumber() == entry.getNumber()));
    }

    /** As {@link HubDirectory#setRetention}. */
    public CompletionStage<Boolean> setRetention(HubName hub, long millis) {
        return retries.patiently(() -> needs.directory().setRetention(hub, millis));
    }

    /** As {@link #list}, but it waits through a change of leader, and fails while not all nodes know workflows. */
    public CompletionStage<List<HubEntry>> listPatiently(String account) {
        return retries.patiently(() -> needs.directory().list(account));
    }

    /** Deletes a hub with all its workflows. False if there was none. */
    public CompletionStage<Boolean> delete(HubName hub) {
        return retries.patiently(() -> needs.directory().delete(hub)).whenComplete((existed, failure) -> routes.remove(hub));
    }

    /** By name. It also answers, with none, while not all nodes know workflows. */
    public CompletionStage<List<HubEntry>> list(String account) {
        return Retries.translated(needs.directory().list(account));
    }

    /** The counts of the hub at that place. One that is gone has none. */
    public CompletionStage<Header> readHeader(HubLocation location) {
        return retries.patiently(() -> rows(location).header()).thenApply(header -> header.orElse(Header.getDefaultInstance()));
    }

    public HubDirectory directory() {
        return needs.directory();
    }

    /** Reads all that was acknowledged before. It wakes no actor. */
    public HubReader rows(HubLocation location) {
        return new HubReader(needs.store(), location.partition(), ReadPoint.latest(), needs.executor());
    }

    /** An entry that no directory has yet, in the group that has the fewest hubs of the account. */
    public CompletionStage<HubEntry> newEntry(HubName hub, long retentionMillis) {
        return needs.directory().list(hub.account()).thenApply(others -> {
            List<Integer> groups = new ArrayList<>(needs.groups().get());
            Collections.shuffle(groups, needs.random());
            int group = groups.stream().min(Comparator.comparingLong(
                    candidate -> others.stream().filter(other -> other.getGroup() == candidate).count())).orElse(0);
            return HubEntry.newBuilder().setName(hub.name()).setGroup(group).setNumber(needs.random().nextLong(1, Long.MAX_VALUE))
                    .setCreatedMillis(needs.clock().epochMillis()).setRetentionMillis(retentionMillis)
                    .setOfAccountOnly(needs.store().formatLevel().hasReached(FormatLevel.ISOLATION)).build();
        });
    }

    boolean hasRewindLevel() {
        return needs.store().formatLevel().hasReached(FormatLevel.REWIND);
    }

    /** The remembered place may be that of a hub which is gone. */
    CompletionStage<HubLocation> locate(HubName hub, BooleanSupplier creates) {
        HubLocation known = routes.get(hub);
        if (known != null) {
            return CompletableFuture.completedStage(known);
        }
        return needs.directory().find(hub).thenCompose(found -> {
            if (found.isEmpty() && !creates.getAsBoolean()) {
                throw new WorkflowException(Reason.NO_HUB, "the account " + hub.account() + " has no hub '" + hub.name() + "'");
            }
            return found.<CompletionStage<HubEntry>>map(CompletableFuture::completedStage)
                    .orElseGet(() -> newEntry(hub, 0).thenCompose(entry -> needs.directory().add(hub.account(), entry)));
        }).thenApply(entry -> {
            if (routes.size() >= MAX_ROUTES) {
                routes.clear();
            }
            HubLocation location = HubLocation.of(hub.account(), entry);
            routes.put(hub, location);
            return location;
        });
    }

    void forget(HubLocation location) {
        routes.remove(location.name(), location);
    }
}
