package io.lazuli.cluster;

import io.lazuli.api.monitor.Links;
import io.lazuli.cluster.Roster.NodeCard;
import io.lazuli.cluster.links.LinkSurvey;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.FormatRange;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.kernel.config.StoreWaits;
import io.lazuli.service.Hooks;
import io.lazuli.service.ServiceContext;
import io.lazuli.storage.store.StoreStatus;
import io.lazuli.storage.store.wiring.Stores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cloud as this node sees it: cluster membership, the roster, and what the store's leaders say. Keeps nothing. */
public final class ClusterView implements CloudView {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterView.class);
    private static final Duration ROSTER_TIMEOUT = Duration.ofSeconds(1);
    /** For so long the status and the health wait for a survey of the links. Then its latest findings stand in. */
    private static final Duration STATUS_SURVEY_TIMEOUT = Duration.ofSeconds(7);
    private static final Duration HEALTH_SURVEY_TIMEOUT = Duration.ofMillis(500);

    /** As in the status of the cloud. */
    public record Health(List<NodeStatus> nodes, List<String> problems, Links links) {}

    private final ServiceContext context;
    private final ActorSystem<?> system;
    private final ActorRef<Roster.Command> roster;
    private final Stores stores;
    private final MovedAddresses moved;
    private final LinkSurvey survey;
    private final String whyNoMember;
    private final Supplier<Optional<String>> storeWait;

    /**
     * @param whyNoMember what to say while this node is not a member of the cluster
     * @param storeWait why the replicas of this node find no leader, if that is known
     */
    ClusterView(ServiceContext context, ActorRef<Roster.Command> roster, MovedAddresses moved, LinkSurvey survey,
            String whyNoMember, Supplier<Optional<String>> storeWait) {
        this.context = context;
        this.system = context.system();
        this.roster = roster;
        this.stores = context.stores();
        this.moved = moved;
        this.survey = survey;
        this.whyNoMember = whyNoMember;
        this.storeWait = storeWait;
    }

    @Override
    public CompletionStage<Readiness> readiness() {
        return readiness(nodes(), stores.status());
    }

    private CompletionStage<Readiness> readiness(CompletionStage<List<NodeStatus>> nodes, CompletionStage<StoreStatus> stored) {
        if (Cluster.get(system).selfMember().status() != MemberStatus.up()) {
            Stream<String> own = context.trafficObstacle().filter(text -> !text.equals(Hooks.TrafficCheck.STARTING)).stream();
            return CompletableFuture.completedFuture(
                    new Readiness(false, Stream.concat(own, Stream.of(storeProblem().orElse(whyNoMember))).toList()));
        }
        CompletionStage<List<String>> services = stored.thenApply(this::storageReasons);
        CompletionStage<Boolean> storeServes = services.thenApply(List::isEmpty);
        for (Hooks.HealthCheck check : context.all(Hooks.HealthCheck.class)) {
            services = services.thenCombine(
                    check.obstacles(storeServes), (before, more) -> Stream.concat(before.stream(), more.stream()).toList());
        }
        CompletionStage<List<String>> pending = nodes.thenCombine(stored,
                (seen, status) -> Stream.concat(missingCopies(seen, status).stream(), missingLevel(status).stream()).toList());
        return services.thenCombine(pending, (missing, stillPending) -> {
            List<String> reasons = new ArrayList<>(missing);
            reasons.addAll(stillPending);
            return new Readiness(reasons.isEmpty(), missing.isEmpty(), reasons);
        });
    }

    @Override
    public CompletionStage<CloudStatus> status() {
        CompletionStage<List<NodeStatus>> nodes = nodes();
        CompletionStage<StoreStatus> stored = stores.status();
        return observe(stored, () -> nodes().thenApply(all -> all.stream().map(this::waitingIfOwn).toList()),
                        STATUS_SURVEY_TIMEOUT)
                .thenCombine(readiness(nodes, stored), (seen, readiness) -> new CloudStatus(
                context.place().cloudName(), context.place().development() ? "development" : "production", readiness.ready(),
                seen.nodes().stream().map(node -> cutOffIfHeard(node, seen.found().links())).toList(),
                groups(seen.store()), report(seen).problems(), seen.found().links()));
    }

    private CompletionStage<Observation> observe(
            CompletionStage<StoreStatus> stored, Supplier<CompletionStage<List<NodeStatus>>> listed, Duration timeout) {
        return stored.thenCompose(store -> listed.get().thenCompose(nodes -> Suspects.of(nodes, groups(store), "")
                .map(survey::shared).orElse(CompletableFuture.completedFuture(LinkSurvey.Result.NONE))
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    if (!(failure instanceof TimeoutException)) {
                        LOG.warn("the links between the nodes could not be tried: {}", failure.toString());
                    }
                    return survey.latest();
                })
                .thenApply(found -> new Observation(nodes, store, found))));
    }

    /** See {@link Hooks.HeardNodes}. */
    CompletionStage<Set<String>> heardAmong(Set<String> names) {
        return observe(stores.status(), this::nodes, STATUS_SURVEY_TIMEOUT).thenApply(seen -> names.stream()
                .filter(name -> seen.found().links().hears(name)
                        || seen.nodes().stream().anyMatch(node -> node.id().equals(name) && node.state().equals("up")))
                .collect(Collectors.toSet()));
    }

    /** See {@link Hooks.FlappingNodes}. Of the two ends of a link it is the one that is out, or has only just joined again. */
    CompletionStage<Map<String, String>> flappingNodes() {
        return health().thenApply(health -> {
            Map<String, String> found = new HashMap<>();
            for (Links.Broken link : health.links().broken()) {
                health.nodes().stream().filter(node -> node.id().equals(link.from()) || node.id().equals(link.to()))
                        .max(Comparator.comparing((NodeStatus node) -> !node.state().equals("up"))
                                .thenComparingLong(NodeStatus::startedAtMillis))
                        .ifPresent(node -> found.put(node.id(), link.problem()));
            }
            return found;
        });
    }

    /** Says who hears the storage node at this Raft address now. It is empty if nobody does, and if the node is well. */
    CompletionStage<Optional<String>> signOfLife(String raftAddress, CloudStatus status) {
        String listed = status.nodes().stream().filter(node -> raftAddress.equals(node.endpoints().get("raft")))
                .max(Comparator.comparingLong(NodeStatus::startedAtMillis)).map(NodeStatus::id).orElse(raftAddress);
        return survey.fresh(Suspects.of(status.nodes(), status.groups(), listed).orElseThrow())
                .thenApply(found -> Optional.of(found.namesByRaftAddress().getOrDefault(raftAddress, listed))
                        .filter(found.links()::hears).map(found.links()::evidence));
    }

    /** A node behind a broken link is not down, even if the cluster has removed it. */
    private static NodeStatus cutOffIfHeard(NodeStatus node, Links links) {
        return !links.hasBrokenLink(node.id()) ? node : new NodeStatus(
                node.id(), node.pid(), node.state().equals("down") ? "unreachable" : node.state(), node.roles(),
                node.faultDomain(), node.startedAtMillis(), node.endpoints(),
                node.warnings().stream().map(StoreWaits::withoutRecovery).toList());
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

    /**
     * The nodes and the problems of the copies, without the probes that tell whether the cloud is ready. It leaves out drains,
     * which only edge nodes know of, so that all nodes see the same.
     */
    public CompletionStage<Health> health() {
        return nodes(List.of()).thenCombine(stores.status(), (nodes, store) ->
                        new Observation(nodes, store, LinkSurvey.Result.NONE))
                // A node that was taken out stays listed as down. That is no reason to probe it for ever.
                .thenCompose(seen -> report(seen).problems().isEmpty()
                        && seen.nodes().stream().noneMatch(node -> node.state().equals("unreachable"))
                        ? CompletableFuture.completedStage(seen)
                        : observe(CompletableFuture.completedStage(seen.store()), () -> nodes(List.of()), HEALTH_SURVEY_TIMEOUT))
                .thenApply(seen -> new Health(seen.nodes(), report(seen).problems(), seen.found().links()));
    }

    private record Observation(List<NodeStatus> nodes, StoreStatus store, LinkSurvey.Result found) {}

    @Override
    public CompletionStage<List<NodeStatus>> nodes() {
        return nodes(context.all(Hooks.KnownDrains.class));
    }

    private CompletionStage<List<NodeStatus>> nodes(List<Hooks.KnownDrains> drains) {
        return Asking.ask(roster, Roster.Ask::new, ROSTER_TIMEOUT, system).thenApply(known -> nodes(known, drains));
    }

    private CopyReport report(Observation seen) {
        return new CopyReport(seen.nodes(), groups(seen.store()),
                seen.store().leaving().stream().map(moved::addressOf).collect(Collectors.toSet()), seen.found());
    }

    private List<String> storageReasons(StoreStatus status) {
        if (upStorageNodes(Set.of()) == 0) {
            return List.of("no node with the role 'storage' is up");
        }
        List<String> reasons = new ArrayList<>();
        int groups = StoreStatus.wantedGroups(status.maxGroups(), upStorageNodes(status.leaving()));
        if (status.groups().size() < groups) {
            reasons.add("the store has started " + status.groups().size() + " of " + groups + " groups");
        } else if (status.groups().stream().noneMatch(group -> group.group() == 0)) {
            reasons.add("the store has not started group 0");
        }
        status.groups().stream().filter(group -> group.leader().isEmpty())
                .forEach(group -> reasons.add("group " + group.group()
                        + (survey.latest().links().ledGroups().contains(group.group())
                                ? " of the store has a leader that this node does not reach"
                                : " of the store has no leader; it needs most of its replicas")));
        if (!reasons.isEmpty()) {
            storeProblem().ifPresent(reasons::add);
        }
        return reasons;
    }

    /** Of groups that serve, but with fewer copies than there are nodes for. */
    private List<String> missingCopies(List<NodeStatus> nodes, StoreStatus status) {
        int storageNodes = upStorageNodes(status.leaving());
        CopyReport report = report(new Observation(nodes, status, LinkSurvey.Result.NONE));
        return groups(status).stream()
                .filter(group -> group.leader().isPresent() && group.replicas().stream().filter(ReplicaStatus::alive).count()
                        < Math.min(StoreStatus.wantedReplicas(group.group(), storageNodes), storageNodes))
                .flatMap(group -> report.problemWithoutSurvey(group).stream())
                .toList();
    }

    /** A new node has the first format level for a moment, and refuses most features. Old or absent nodes may keep it there. */
    private Optional<String> missingLevel(StoreStatus status) {
        boolean isDue = FormatLevels.of(system).current() == FormatLevel.FIRST
                && groups(status).stream().flatMap(group -> group.replicas().stream()).allMatch(ReplicaStatus::alive)
                && StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
                        .allMatch(member -> FormatRange.ofClusterRoles(member.getRoles()).highest() > FormatLevel.FIRST);
        return isDue ? Optional.of("this node does not know the cloud's format level yet") : Optional.empty();
    }

    private int upStorageNodes(Set<String> exceptRaftAddresses) {
        return (int) upMembers().stream()
                .filter(facts -> facts.nodeRoles().contains(MemberFacts.STORAGE)
                        && facts.raftAddress().filter(exceptRaftAddresses::contains).isEmpty()).count();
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

    private List<NodeStatus> nodes(Roster.Known known, List<Hooks.KnownDrains> drains) {
        ClusterEvent.CurrentClusterState state = Cluster.get(system).state();
        Set<Member> unreachable = state.getUnreachable();
        Map<NodeId, NodeStatus> nodes = new TreeMap<>();
        known.cards().values().forEach(card -> nodes.put(card.node(), status(card, "down", drains)));
        for (Member member : state.getMembers()) {
            MemberFacts facts = MemberFacts.ofClusterRoles(member.getRoles());
            String word = unreachable.contains(member) ? "unreachable" : word(member.status());
            NodeCard card = known.cards().get(facts.node());
            nodes.put(
                    facts.node(),
                    card != null
                            ? status(card, word, drains)
                            : new NodeStatus(
                                    facts.node().value(), 0, word, facts.nodeRoles(), facts.faultDomain(), 0,
                                    Map.of("cluster", MemberMemory.addressOf(member.address()).toString()), List.of()));
        }
        return List.copyOf(nodes.values());
    }

    private NodeStatus status(NodeCard card, String state, List<Hooks.KnownDrains> drains) {
        boolean own = card.node().equals(MemberFacts.ofClusterRoles(Cluster.get(system).selfMember().getRoles()).node());
        List<String> warnings = new ArrayList<>(state.equals("down") && !own ? List.of() : card.warnings());
        if (drains.stream().anyMatch(known -> known.isDrained(card.node()))) {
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
                                                moved.addressOf(replica.address()),
                                        replica.alive(), replica.lagEntries()))
                                .toList()))
                .toList();
    }
}
