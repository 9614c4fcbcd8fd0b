package io.lazuli.service;

import io.lazuli.api.Routes;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.cluster.NodeApi;
import io.lazuli.api.cluster.NodeDisk;
import io.lazuli.api.monitor.DatabaseFacts;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.kernel.NodeId;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What a service asks the node to call. {@link ServiceContext} registers them. None may block, unless it says so. */
public final class Hooks {

    private Hooks() {}

    /** Deletes what a service keeps of a storage account. It is called again after a failure, and after a crash. */
    public interface AccountPurge {
        CompletionStage<Void> purge(String account);
    }

    /** What a service keeps for deployments. Their removal treats it as it treats the state of entities. */
    public interface DeploymentData {

        CompletionStage<Boolean> existsFor(String deployment);

        /** Whether a backup's checkpoint has any of it. It blocks. */
        boolean existsIn(FrozenRows rows, String deployment);

        /**
         * For a deployment that runs nowhere. It is called again after a failure, and after a crash.
         *
         * @param fence fails if the name may have a new deployment by now. Only what was found before it has succeeded may be
         *     deleted
         */
        CompletionStage<?> delete(String deployment, Supplier<CompletionStage<?>> fence);
    }

    /** Keeps a service's work away from a node, or lets it come back. It completes when the cloud remembers the order. */
    public interface Drain {
        CompletionStage<Void> setDrained(NodeId node, boolean drained);
    }

    /** A service that keeps data on storage nodes beside the store, which a person gives up. */
    public interface Retire {

        /**
         * @param node its id, or the address of its Raft port
         * @param replaced whether it is dead and may come back empty; otherwise it leaves for good
         */
        record Order(String node, boolean replaced, boolean fewerCopies) {}

        /** Why the node is needed, as a sentence. */
        CompletionStage<Optional<String>> refusal(Order order);

        /** The store has taken the order. A crash may leave the call out. */
        CompletionStage<Void> retired(Order order);

        /** Takes the order for a node that the store does not know, and tells whether the service has data there. */
        default CompletionStage<Boolean> retireWithoutStorage(Order order) {
            return CompletableFuture.completedStage(false);
        }
    }

    /** Hears that a node was taken out of the cloud for good. */
    public interface NodeTakenOut {
        CompletionStage<Void> forget(String node);
    }

    /** A service that keeps data of which one node may have the only copy. {@code lazuli leave} deletes none that it names. */
    public interface SoleCopies {

        /**
         * @param node its id; it may be no member any more
         * @param up whether it is a member that can be reached
         * @param disk without it, the answer has only data that the cloud has gone on without, and that the node may still have
         */
        CompletionStage<List<NodeApi.Loss>> on(String node, boolean up, Optional<NodeDisk> disk);

        /** Joins the answers of all. It fails if one fails. */
        static SoleCopies ofAll(List<SoleCopies> hooks) {
            return (node, up, disk) -> hooks.stream().map(hook -> hook.on(node, up, disk))
                    .reduce(CompletableFuture.completedStage(List.of()), (before, next) ->
                            before.thenCombine(next, (one, other) -> Stream.concat(one.stream(), other.stream()).toList()));
        }
    }

    /** Tells where chunks are placed, without waiting long for any node. It never fails, and is empty before slots are used. */
    public interface RecentPlacement {
        CompletionStage<Optional<Placement>> read();
    }

    /** Finds the Raft address of a member of the slot table, by its id or by that address. */
    public interface ChunkHolders {
        Optional<String> addressOf(String node);
    }

    /** Tells how much free space a service needs in the data directory now. Moves of chunks leave it alone. */
    public interface DiskReserve {
        long reserveBytes();
    }

    /** Reads the status of the cloud, and whether this node can serve. Nodes of all duties have it. */
    public record CloudState(Supplier<CompletionStage<StatusApi.Status>> status, Supplier<CompletionStage<Boolean>> serves) {}

    /** Makes {@code /ready} of this node answer 503 until it stops. The node goes on serving. */
    public interface Withdraw {

        void fromLoadBalancers();
    }

    /** Tells a rollout which of a service's data lack copies, in a sentence each. It blocks. */
    public interface MissingCopies {

        /** @param node is about to restart, so only data of which it has a working copy count; if empty, all count */
        List<String> beside(String node);
    }

    /** Hears that these nodes are about to stop together. If they have not within that time, the stop was given up. */
    public interface Stopping {
        CompletionStage<Void> announce(List<String> nodes, Duration within);
    }

    /** Makes all nodes refuse the certificates with these serial numbers for good. */
    public interface RevokeCertificates {
        CompletionStage<?> revoke(List<String> serials);
    }

    /** Makes the key with this id the master key. It fails until all members have it in their files. */
    public interface ChangeMasterKey {
        CompletionStage<?> to(String id);
    }

    /** Replaces a service's keys that a stolen node has. It follows the change of the master key, blocks, and may be repeated. */
    public interface ReplaceKeys {
        void run();
    }

    /** Lists the nodes of the cloud as this one knows them, without waiting for the store. */
    public interface CloudNodes {
        CompletionStage<List<StatusApi.Node>> list();
    }

    /**
     * Tells which of the nodes somebody still hears. No remedy that gives up data is offered for those. It may take some seconds.
     */
    public interface HeardNodes {
        CompletionStage<Set<String>> among(Set<String> nodes);
    }

    /** Finds the nodes that the cluster removes again and again over a broken link, with the links' problems in words. */
    public interface FlappingNodes {
        CompletionStage<Map<String, String>> find();
    }

    /** Tells the kind of a deployment's role, such as {@code web}. It is empty if there is no such deployment or role. */
    public interface RoleKinds {
        CompletionStage<Optional<String>> of(String deployment, String role);
    }

    /** Tells the names of a deployment's workflow roles, during an update those of both versions. None if it does not exist. */
    public interface WorkflowRoles {
        CompletionStage<List<String>> of(String deployment);
    }

    /** Counts the episodes and steps of a workflow role that wait or run. It does not block. */
    public interface OpenWork {
        CompletionStage<Long> of(String account, String deployment, String role);
    }

    /** Tells the roles whose count follows a rule now, by the names of their deployments. */
    public interface ScaledRoles {
        CompletionStage<Map<String, List<String>>> all();
    }

    /** Tells how the databases of the whole cloud are, sorted by name. */
    public interface DatabaseStates {
        CompletionStage<List<DatabaseFacts.Database>> read();
    }

    /**
     * Adds to the troubles of the whole cloud.
     *
     * @param what it looks at, in the plural
     */
    public record TroubleSource(String what, Supplier<CompletionStage<List<TroubleApi.Trouble>>> reader) {

        /** The troubles of this source are events too. */
        public static final String VOLUMES = "volumes";
    }

    /** Says which nodes are drained, as far as this node has heard. */
    public interface KnownDrains {
        boolean isDrained(NodeId node);
    }

    /** Tells why this node alone must get no traffic, whatever the rest of the cloud does. */
    public interface TrafficCheck {

        /** The obstacle of a check that cannot tell yet. */
        String STARTING = "this node is starting";

        /** It does not block. Strangers read the text at {@code /ready}, so it names no path and no id. */
        Optional<String> obstacle();
    }

    /** Tells whether a service serves. A node with an obstacle is not ready. */
    public interface HealthCheck {

        /** Longer than a call takes in a cloud that serves. */
        long PROBE_TIMEOUT_MILLIS = 3_000;

        /**
         * Completes within a few seconds, and never fails. Each obstacle is one line for people.
         *
         * @param storeServes whether all groups of the store have a leader; if not, the status says so already
         */
        CompletionStage<List<String>> obstacles(CompletionStage<Boolean> storeServes);

        /** The obstacle that {@code what} cannot be served, unless the call succeeds in time. */
        static CompletionStage<List<String>> probe(String what, CompletionStage<?> call) {
            return call.toCompletableFuture().copy().orTimeout(PROBE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    .handle((answer, failure) -> failure == null ? List.of() : List.of(what + " cannot be served yet"));
        }
    }

    /** Adds a service's routes. Only edge nodes call it, after all other services have started. */
    public interface RouteSource {
        void addTo(Routes routes);
    }

    /** Reads a service's metrics during a scrape. The reader may block, and is never called twice at a time. */
    public record MetricSource(String name, Consumer<Samples> reader) {}

    /** Adds a topic to what {@code lazuli doctor} can ask a node. The answer is a record or map, and may block. */
    public record DiagnosisTopic(String name, Supplier<Object> answer) {}

    /** Says why a cloud of one node takes no second one. It does not block. */
    public interface GrowthCheck {
        Optional<String> obstacle();
    }

    /** Completes when this node's gateway listens, or has found its port taken. That may be after the node is ready. */
    public record GatewayOpened(CompletionStage<?> stage) {}

    /** Names the hosts that this node's gateway routes now, in lower case. A wildcard begins with {@code *.}. */
    public interface RoutedHosts {
        Set<String> hosts();
    }

    /** Names those of the {@link RoutedHosts} for which a public port of a deployment speaks TLS. */
    public interface TlsPortHosts {
        Set<String> hosts();
    }

    /** Backs up and restores the items of one kind. */
    public record BackupItems(ItemKind kind, ItemTransfer transfer) {}

    /** Tells whether any storage account holds a queue, a table or a container. It blocks. */
    public interface AccountData {
        boolean exists();
    }

    /** Names the storage accounts that a checkpoint holds, sorted. It blocks. */
    public interface FrozenAccounts {
        List<String> in(FrozenRows rows);
    }
}
