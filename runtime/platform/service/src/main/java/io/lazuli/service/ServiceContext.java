package io.lazuli.service;

import com.typesafe.config.Config;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.wiring.Stores;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * What a node offers to one {@link Service}, and what the service registers with it. Register only during {@link Service#start}.
 * All that reads may be kept, and used by any thread.
 */
public final class ServiceContext {

    private final NodeCore core;
    private final ServiceHost host;
    private final Descriptor service;
    private final Set<ItemKind> backupItems = new HashSet<>();
    private boolean purgesAccounts;

    ServiceContext(NodeCore core, ServiceHost host, Descriptor service) {
        this.core = core;
        this.host = host;
        this.service = service;
    }

    public Config config() {
        return core.config();
    }

    public NodePlace place() {
        return core.place();
    }

    /** The cloud's time, by which data expire. */
    public Clock clock() {
        return core.clock();
    }

    public Clock machineClock() {
        return core.machineClock();
    }

    /** Shown by {@code lazuli status} and {@code lazuli doctor}. */
    public NodeWarnings warnings() {
        return core.warnings();
    }

    /** For sharding and singletons. Other actors are started by {@link #spawn}. */
    public ActorSystem<?> system() {
        return core.system();
    }

    public Stores stores() {
        return core.stores();
    }

    public RowStore rows() {
        return core.stores().rowStore();
    }

    public FormatLevel formatLevel() {
        return rows().formatLevel();
    }

    public Documents documents() {
        return new StoredDocuments(rows(), blocking());
    }

    /** Whether this node leads group 0 of the store now. That is a hint: only the store's fencing makes a single writer. */
    public boolean leadsStore() {
        return core.leadsStore().getAsBoolean();
    }

    /** As last heard, which is a hint. It is empty before the first word of the group. */
    public Optional<StoreVoters> storeVoters() {
        return stores().leaderBoard().replicasOf(0).map(replicas -> new StoreVoters(replicas.nodes(), replicas.majority()));
    }

    /** The first obstacle that a {@link Hooks.TrafficCheck} names. It does not block. */
    public Optional<String> trafficObstacle() {
        return all(Hooks.TrafficCheck.class).stream().flatMap(check -> check.obstacle().stream()).findFirst();
    }

    /** Runs short work that may wait. */
    public Executor blocking() {
        return system().dispatchers().lookup(DispatcherSelector.blocking());
    }

    /** The addresses of the ports of all services that run on this node, by the ports' names. */
    public Map<String, String> endpoints() {
        return host.endpoints();
    }

    /** Starts an actor that is restarted with back-off when it fails. Its name is unique on the node. */
    public <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
        return host.spawn(behavior, name, DispatcherSelector.defaultDispatcher());
    }

    /** The same for an actor that reads or writes files. */
    public <T> ActorRef<T> spawnBlocking(Behavior<T> behavior, String name) {
        return host.spawn(behavior, name, DispatcherSelector.blocking());
    }

    /** The work begins when all services have started, and is interrupted when the node ends. */
    public void repeat(Periodic work) {
        host.provide(Periodic.class, work);
    }

    /** For a service that looks for what later ones provide. The step runs before the node joins the cluster. */
    public void afterAllStarted(Runnable step) {
        host.provide(ServiceHost.LateStep.class, new ServiceHost.LateStep(step));
    }

    public void routes(Hooks.RouteSource source) {
        host.provide(Hooks.RouteSource.class, source);
    }

    public void health(Hooks.HealthCheck check) {
        host.provide(Hooks.HealthCheck.class, check);
    }

    /** @param name of the source, unique on the node */
    public void metrics(String name, Consumer<Samples> reader) {
        host.provide(Hooks.MetricSource.class, new Hooks.MetricSource(name, reader));
    }

    /** @param kind one that the service's descriptor names */
    public void backup(ItemKind kind, ItemTransfer transfer) {
        backupItems.add(kind);
        host.provide(Hooks.BackupItems.class, new Hooks.BackupItems(kind, transfer));
    }

    /** The hooks of all services run one after the other, in the order of their start. One that fails stops those after it. */
    public void onAccountPurge(Hooks.AccountPurge purge) {
        purgesAccounts = true;
        host.provide(Hooks.AccountPurge.class, purge);
    }

    /** The hooks run on the edge node that takes the order, one after the other. */
    public void onDrain(Hooks.Drain drain) {
        host.provide(Hooks.Drain.class, drain);
    }

    /** Adds a task to the node's orderly end. Its failure is logged, and the end goes on. */
    public void onStop(StopStage stage, Supplier<? extends CompletionStage<?>> task) {
        CoordinatedShutdown.get(system()).addTask(stage.phase(), service.name(), () -> Steps.logged(task.get()));
    }

    /** For a task of {@link #onStop}: whether the node was asked to stop, and not removed by the others. */
    public boolean stopsByPlan() {
        return CoordinatedShutdown.get(system()).getShutdownReason().equals(Optional.of(CoordinatedShutdown.jvmExitReason()));
    }

    /** Closes the part after the node's actors have ended, or after a failed start. The last one is closed first. */
    public <T extends AutoCloseable> T own(T part) {
        return host.own(part);
    }

    /** As {@link #own}, but an orderly end closes the part before the actors end, so that what waits for it fails in time. */
    public void closeBeforeActors(AutoCloseable part) {
        host.closeBeforeActors(part);
    }

    /** Offers something to other services. Several may provide the same type, such as a listener. */
    public <T> void provide(Class<T> type, T value) {
        host.provide(type, value);
    }

    /** @throws IllegalStateException unless exactly one was provided so far */
    public <T> T require(Class<T> type) {
        List<T> found = all(type);
        if (found.size() != 1) {
            throw new IllegalStateException("the service " + service.name() + " needs one " + type.getName() + ", but "
                    + found.size() + " are provided before it");
        }
        return found.getFirst();
    }

    /** Those that were provided so far, in that order. The list is complete before the node joins the cluster. */
    public <T> List<T> all(Class<T> type) {
        return host.all(type);
    }

    /** Runs one hook of all services after the other. The first that fails stops the rest. */
    public <H> CompletionStage<Void> runAll(Class<H> hooks, Function<H, CompletionStage<Void>> call) {
        CompletionStage<Void> done = CompletableFuture.completedStage(null);
        for (H hook : all(hooks)) {
            done = done.thenCompose(before -> call.apply(hook));
        }
        return done;
    }

    /** A promise of the descriptor that is not kept would lose data or leave them behind, and nobody would notice. */
    void checkPromises() {
        if (!backupItems.equals(Set.copyOf(service.backupItems()))) {
            throw new IllegalStateException("the service " + service.name() + " declares the backup items "
                    + service.backupItems() + ", but has transfers for " + backupItems);
        }
        if (!purgesAccounts && service.rows().stream().anyMatch(rows -> rows.lifetime() == RowKind.Lifetime.ACCOUNT)) {
            throw new IllegalStateException("the service " + service.name()
                    + " stores rows of accounts, but does not purge them");
        }
    }
}
