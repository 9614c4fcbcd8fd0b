package io.lazuli.cluster;

import io.lazuli.cluster.CloudView;
import io.lazuli.cluster.CopyReport;
import io.lazuli.cluster.MemberMemory;
import io.lazuli.cluster.Roster;
import io.lazuli.cluster.Roster.NodeCard;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.monitor.events.EventRecorder;
import io.lazuli.node.NodeSettings;
import io.lazuli.storage.partition.queue.QueueService;
import io.lazuli.storage.store.StoreStatus;
import io.lazuli.storage.store.wiring.Stores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/** The cloud as this node sees it: cluster membership, the roster, and what the store's leaders say. Keeps nothing. */
public final class ClusterView implements CloudView {

    private static final Duration ROSTER_TIMEOUT = Duration.ofSeconds(1);
    private static final long PROBE_TIMEOUT_MILLIS = 3_000;

    private final ActorSystem<?> system;
    private final NodeSettings settings;
    private final ActorRef<Roster.Command> roster;
    private final Stores stores;
    private final int maxGroups;
    private final QueueService queues;
    private final String account;
    private final FabricService fabric;
    private final BooleanSupplier accountsAreKnown;
    private final Predicate<NodeId> isDrained;
    private final String whyNoMember;
    private final Supplier<Optional<String>> storeWait;

    /**
     * @param whyNoMember what to say while this node is not a member of the cluster
     * @param storeWait why the replicas of this node find no leader, if that is known
     */
    public ClusterView(
            ActorSystem<?> system, NodeSettings settings, ActorRef<Roster.Command> roster, Stores stores, int maxGroups,
            QueueService queues, String account, FabricService fabric, BooleanSupplier accountsAreKnown,
            Predicate<NodeId> isDrained, String whyNoMember, Supplier<Optional<String>> storeWait) {
        this.system = system;
        this.settings = settings;
        this.roster = roster;
        this.stores = stores;
        this.maxGroups = maxGroups;
        this.queues = queues;
        this.account = account;
        this.fabric = fabric;
        this.accountsAreKnown = accountsAreKnown;
        this.isDrained = isDrained;
        this.whyNoMember = whyNoMember;
        this.storeWait = storeWait;
    }

    @Override
    public CompletionStage<Readiness> readiness() {
        return readiness(nodes(), stores.status());
    }

    private CompletionStage<Readiness> readiness(CompletionStage<List<NodeStatus>> nodes, CompletionStage<StoreStatus> stored) {
        if (Cluster.get(system).selfMember().status() != MemberStatus.up()) {
            return CompletableFuture.completedFuture(new Readiness(false, List.of(storeProblem().orElse(whyNoMember))));
        }
        CompletionStage<List<String>> storage = stored.thenCompose(status -> {
            List<String> reasons = storageReasons(status);
            return reasons.isEmpty()
                    ? probe("queues", queues.listQueues(account, "", "", 1, false))
                    : CompletableFuture.completedFuture(reasons);
        });
        CompletionStage<List<String>> services = storage.thenCombine(probe("roles", fabric.deployments()),
                (storageReasons, fabricReasons) -> {
            List<String> reasons = new ArrayList<>(storageReasons);
            reasons.addAll(fabricReasons);
            if (!accountsAreKnown.getAsBoolean()) {
                reasons.add("this node does not know the storage accounts yet");
            }
            return reasons;
        });
        CompletionStage<List<String>> copies = nodes.thenCombine(stored, this::missingCopies);
        return services.thenCombine(copies, (missing, missingCopies) -> {
            List<String> reasons = new ArrayList<>(missing);
            reasons.addAll(missingCopies);
            return new Readiness(reasons.isEmpty(), missing.isEmpty(), reasons);
        });
    }

    @Override
    public CompletionStage<CloudStatus> status() {
        CompletionStage<List<NodeStatus>> nodes = nodes();
        CompletionStage<StoreStatus> stored = stores.status();
        return nodes.thenCombine(stored, NodesAndStore::new)
                .thenCombine(readiness(nodes, stored), (both, readiness) -> new CloudStatus(
                settings.cloudName(), settings.development() ? "development" : "production", readiness.ready(),
                both.nodes().stream().map(this::waitingIfOwn).toList(),
                groups(both.store()), report(both.nodes(), both.store()).problems()));
    }

    /** A node that answers is not down, though no cluster has it yet. */
    private NodeStatus waitingIfOwn(NodeStatus node) {
        Member self = Cluster.get(system).selfMember();
        boolean waits = node.state().equals("down") && self.status() == MemberStatus.removed()
                && node.id().equals(MemberFacts.ofClusterRoles(self.getRoles()).node().value());
        return !waits ? node : new NodeStatus(
                node.id(), node.pid(), "waiting", node.roles(), node.faultDomain(), node.startedAtMillis(), node.endpoints(),
                node.warnings());
    }

    /** Without its remedy, which the node's warning has. */
    private Optional<String> storeProblem() {
        return storeWait.get().map(warning -> warning.split("; ", 2)[0]);
    }

    /** The nodes and the problems of the copies, without the probes that tell whether the cloud is ready. */
    public CompletionStage<EventRecorder.Health> health() {
        return nodes()
                .thenCombine(stores.status(), (nodes, store) -> new EventRecorder.Health(nodes, report(nodes, store).problems()));
    }

    private record NodesAndStore(List<NodeStatus> nodes, StoreStatus store) {}

    @Override
    public CompletionStage<List<NodeStatus>> nodes() {
        return Asking.ask(roster, Roster.Ask::new, ROSTER_TIMEOUT, system).thenApply(this::nodes);
    }

    private CopyReport report(List<NodeStatus> nodes, StoreStatus store) {
        return new CopyReport(nodes, groups(store),
                store.leaving().stream().map(settings.moved()::addressOf).collect(Collectors.toSet()));
    }

    private List<String> storageReasons(StoreStatus status) {
        long storageNodes = upStorageNodes();
        if (storageNodes == 0) {
            return List.of("no node with the role 'storage' is up");
        }
        List<String> reasons = new ArrayList<>();
        int groups = StoreStatus.wantedGroups(maxGroups, (int) storageNodes);
        if (status.groups().size() < groups) {
            reasons.add("the store has started " + status.groups().size() + " of " + groups + " groups");
        }
        status.groups().stream().filter(group -> group.leader().isEmpty())
                .forEach(group -> reasons.add("group " + group.group()
                        + " of the store has no leader; it needs most of its replicas"));
        if (!reasons.isEmpty()) {
            storeProblem().ifPresent(reasons::add);
        }
        return reasons;
    }

    /** Of groups that serve, but with fewer copies than there are nodes for. */
    private List<String> missingCopies(List<NodeStatus> nodes, StoreStatus status) {
        int storageNodes = (int) upMembers().stream()
                .filter(facts -> facts.nodeRoles().contains(MemberFacts.STORAGE)
                        && facts.raftAddress().filter(status.leaving()::contains).isEmpty()).count();
        CopyReport report = report(nodes, status);
        return groups(status).stream()
                .filter(group -> group.leader().isPresent() && group.replicas().stream().filter(ReplicaStatus::alive).count()
                        < Math.min(StoreStatus.wantedReplicas(group.group(), storageNodes), storageNodes))
                .flatMap(group -> report.problem(group).stream())
                .toList();
    }

    private long upStorageNodes() {
        return upMembers().stream().filter(facts -> facts.nodeRoles().contains(MemberFacts.STORAGE)).count();
    }

    private static CompletionStage<List<String>> probe(String what, CompletionStage<?> call) {
        return call.toCompletableFuture().thenApply(List::of)
                .orTimeout(PROBE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .handle((answer, failure) -> failure == null ? List.of() : List.of(what + " cannot be served yet"));
    }

    private List<MemberFacts> upMembers() {
        List<MemberFacts> facts = new ArrayList<>();
        for (Member member : Cluster.get(system).state().getMembers()) {
            if (member.status() == MemberStatus.up()) {
                facts.add(MemberFacts.ofClusterRoles(member.getRoles()));
            }
        }
        return facts;
    }

    private List<NodeStatus> nodes(Roster.Known known) {
        ClusterEvent.CurrentClusterState state = Cluster.get(system).state();
        Set<Member> unreachable = state.getUnreachable();
        Map<NodeId, NodeStatus> nodes = new TreeMap<>();
        known.cards().values().forEach(card -> nodes.put(card.node(), status(card, "down")));
        for (Member member : state.getMembers()) {
            MemberFacts facts = MemberFacts.ofClusterRoles(member.getRoles());
            String word = unreachable.contains(member) ? "unreachable" : word(member.status());
            NodeCard card = known.cards().get(facts.node());
            nodes.put(
                    facts.node(),
                    card != null
                            ? status(card, word)
                            : new NodeStatus(
                                    facts.node().value(), 0, word, facts.nodeRoles(), facts.faultDomain(), 0,
                                    Map.of("cluster", MemberMemory.addressOf(member.address()).toString()), List.of()));
        }
        return List.copyOf(nodes.values());
    }

    private NodeStatus status(NodeCard card, String state) {
        boolean own = card.node().equals(MemberFacts.ofClusterRoles(Cluster.get(system).selfMember().getRoles()).node());
        List<String> warnings = new ArrayList<>(state.equals("down") && !own ? List.of() : card.warnings());
        if (isDrained.test(card.node())) {
            warnings.add(card.node() + " is drained and gets no instances; 'lazuli node resume " + card.node() + "' ends that");
        }
        return new NodeStatus(
                card.node().value(), card.pid(), state, card.roles(), card.faultDomain(), card.startedAtMillis(),
                card.endpoints(),
                warnings);
    }

    private static String word(MemberStatus status) {
        if (status == MemberStatus.up()) {
            return "up";
        }
        if (status == MemberStatus.joining() || status == MemberStatus.weaklyUp()) {
            return "joining";
        }
        return status == MemberStatus.leaving() || status == MemberStatus.exiting() ? "leaving" : "down";
    }

    /** People are shown where a replica is reached, not its name as a voter. */
    private List<GroupStatus> groups(StoreStatus status) {
        return status.groups().stream()
                .map(group -> new GroupStatus(
                        group.group(), group.leader().map(NodeId::value), group.term(), group.appliedIndex(),
                        group.replicas().stream()
                                .map(replica -> new ReplicaStatus(
                                        replica.node().map(NodeId::value).orElse(""),
                                                settings.moved().addressOf(replica.address()),
                                        replica.alive(), replica.lagEntries()))
                                .toList()))
                .toList();
    }
}
