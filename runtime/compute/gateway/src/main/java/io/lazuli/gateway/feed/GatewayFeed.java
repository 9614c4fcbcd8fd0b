package io.lazuli.gateway.feed;

import io.lazuli.gateway.Gateway;
import io.lazuli.gateway.RequestPage;
import io.lazuli.gateway.visits.VisitReport;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.BroadcastPace;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.service.CloudNames;
import io.lazuli.service.StoreVoters;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.Barrier;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebPublisherProtocol;
import io.lazuli.spec.web.WebPublisherProtocol.FetchCatalog;
import io.lazuli.spec.web.WebPublisherProtocol.Poll;
import io.lazuli.spec.web.WebPublisherProtocol.Release;
import io.lazuli.spec.web.WebReport;
import io.lazuli.spec.web.WebRoleInfo;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Connects a node's gateway with the cluster: tells it what the publishers report, and tells them which stopping
 * instances it has released. Opens its ports when it knows the routes, so that it never answers 404 for lack of knowledge.
 * Keeps nothing over a restart.
 */
public final class GatewayFeed extends AbstractBehavior<GatewayFeed.Command> {

    public static final ServiceKey<Command> SERVICE_KEY = ServiceKey.create(Command.class, "gateway");

    /** Lost messages are repeated so often, and ports that are taken are tried again. */
    private static final Duration TICK = Duration.ofSeconds(1);
    /** While a report is pending, the waits of {@link CatalogFetches} are checked so often. */
    private static final Duration FETCH_CHECK_INTERVAL = Duration.ofMillis(50);
    /** For so many ticks a member waits for all compute nodes. Those of earlier versions never report. */
    private static final int MAX_WAITING_TICKS = 10;
    private static final String PORT_WARNING = "gateway-port";

    public sealed interface Command {}

    /** @param afterSequences by node; a gateway that is not among them answers with its newest requests */
    record ReadRequests(String deployment, Map<String, Long> afterSequences, int maxEntries, ActorRef<NodeRequests> replyTo)
            implements Command, WireMessage {}

    record NodeRequests(NodeId node, RequestPage page) implements WireMessage {}

    /** From the format level {@code GATEWAY} on. */
    record ReadVisits(String deployment, ActorRef<VisitReport> replyTo) implements Command, WireMessage {}

    private record Listed(Receptionist.Listing listing) implements Command {}

    private record Reported(WebReport report) implements Command {}

    private record Idle(ActorRef<WebPublisherProtocol.Command> publisher, WebInstance instance) implements Command {}

    private record Bound(Optional<Throwable> failure) implements Command {}

    private enum Tick implements Command { NOW }

    private enum CheckFetch implements Command { NOW }

    private final TimerScheduler<Command> timers;
    private final Gateway gateway;
    private final EdgeState state;
    private final NodeWarnings warnings;
    private final Supplier<Optional<StoreVoters>> voters;
    private final CatalogCounters counters;
    private final Optional<Runnable> bindPublicPorts;
    private final MajorityWatch majority = new MajorityWatch();
    private final Cluster cluster;
    private final ActorRef<WebReport> subscriber;
    private final WebReports reports = new WebReports();
    private final CatalogFetches fetches;
    private final Set<WebInstance> awaitedIdle = new HashSet<>();
    private final BroadcastPace pace = new BroadcastPace();
    private long ticksAsMember;
    private boolean informed;
    private boolean boundOrBinding;
    private boolean reportsDemand;
    /** By the names of their nodes. Event loops read it. */
    private volatile Map<String, ActorRef<WebPublisherProtocol.Command>> gatePublishers = Map.of();

    /** @param bindPublicPorts is empty for a gateway without listeners, which serves only the sandboxes of its node */
    public static Behavior<Command> create(Gateway gateway, EdgeState state, NodeWarnings warnings,
            Supplier<Optional<StoreVoters>> voters, CatalogCounters counters, Optional<Runnable> bindPublicPorts) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Tick.NOW, TICK);
            return new GatewayFeed(context, timers, gateway, state, warnings, voters, counters, bindPublicPorts);
        }));
    }

    private GatewayFeed(ActorContext<Command> context, TimerScheduler<Command> timers, Gateway gateway, EdgeState state,
            NodeWarnings warnings, Supplier<Optional<StoreVoters>> voters, CatalogCounters counters,
            Optional<Runnable> bindPublicPorts) {
        super(context);
        this.bindPublicPorts = bindPublicPorts;
        this.timers = timers;
        this.gateway = gateway;
        this.state = state;
        this.warnings = warnings;
        this.voters = voters;
        this.counters = counters;
        this.fetches = new CatalogFetches(state.node(), reports);
        this.cluster = Cluster.get(context.getSystem());
        // No adapter: all adapters of an actor are one reference, and the receptionist fails if one registers and subscribes.
        ActorRef<Command> self = context.getSelf();
        this.subscriber = context.spawn(Behaviors.<WebReport>receiveMessage(report -> {
            self.tell(new Reported(report));
            return Behaviors.same();
        }), WebPublisherProtocol.FETCHING_GATEWAY_NAME);
        ActorSystem<?> system = context.getSystem();
        gateway.barriers().sendBy((barrier, timeout) -> Optional.ofNullable(gatePublishers.get(barrier.node()))
                .map(publisher -> Asking.<WebPublisherProtocol.Command, Barrier.Outcome>ask(
                        publisher, replyTo -> new WebPublisherProtocol.Confirm(barrier, replyTo), timeout, system))
                .orElseGet(() -> CompletableFuture.completedFuture(Barrier.Outcome.REFUSED)));
        ActorRef<Receptionist.Command> receptionist = context.getSystem().receptionist();
        receptionist.tell(Receptionist.register(SERVICE_KEY, context.getSelf()));
        receptionist.tell(Receptionist.register(WebPublisherProtocol.GATEWAYS_KEY, subscriber));
        receptionist.tell(Receptionist.subscribe(
                WebPublisherProtocol.SERVICE_KEY, context.messageAdapter(Receptionist.Listing.class, Listed::new)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onCommand).build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Listed(Receptionist.Listing listing) -> {
                reports.list(listing.getAllServiceInstances(WebPublisherProtocol.SERVICE_KEY),
                        listing.getServiceInstances(WebPublisherProtocol.SERVICE_KEY));
                reports.reachablePublishers().stream().filter(this::isUnheard).forEach(this::poll);
                update();
            }
            case Reported(WebReport report) -> onReport(report);
            case CheckFetch check -> fetchIfDue();
            case Idle idle -> {
                awaitedIdle.remove(idle.instance());
                idle.publisher().tell(new Release(subscriber, idle.instance().key(), idle.instance().port()));
            }
            case Bound bound -> onBound(bound.failure());
            case Tick tick -> onTick();
            case ReadVisits read -> gateway.visits(read.deployment()).thenAccept(read.replyTo()::tell);
            case ReadRequests read -> read.replyTo().tell(new NodeRequests(state.node(), gateway.requests(
                    read.deployment(), read.afterSequences().getOrDefault(state.node().value(), -1L), read.maxEntries())));
        }
        return this;
    }

    private void onReport(WebReport report) {
        boolean bringsCatalog = report.catalog().isNewerThan(reports.catalog());
        if (reports.add(report)) {
            update();
            // A new catalog also puts the pending reports of other publishers to use.
            (bringsCatalog ? reports.all() : List.of(report)).forEach(this::release);
            listenIfInformed();
        }
        fetchIfDue();
        counters.count(report);
    }

    private void fetchIfDue() {
        fetches.next(Clock.system().nanos()).ifPresent(publisher -> publisher.tell(new FetchCatalog(subscriber)));
        if (!reports.pending().isEmpty()) {
            timers.startSingleTimer(CheckFetch.NOW, FETCH_CHECK_INTERVAL);
        }
    }

    private void onTick() {
        ticksAsMember += isMember() ? 1 : 0;
        protectCloudNames();
        gateway.setNodeHosts(computeHosts());
        gateway.retryReads();
        gateway.barriers().retry();
        Optional<StoreVoters> known = voters.get();
        boolean mayHaveMajority = majority.look(known, reachableNodes());
        state.setReachesVoters(mayHaveMajority && known.isPresent() && isMember());
        gateway.setMajority(mayHaveMajority || !reportsDemand);
        if (pace.isDue(isMember(), reports.reachablePublishers(), Clock.system().nanos())) {
            reports.reachablePublishers().forEach(this::poll);
        }
        reports.all().forEach(this::release);
        listenIfInformed();
    }

    private boolean isUnheard(ActorRef<WebPublisherProtocol.Command> publisher) {
        return reports.sequenceOf(publisher) == 0;
    }

    private void poll(ActorRef<WebPublisherProtocol.Command> publisher) {
        publisher.tell(new Poll(subscriber, reports.sequenceOf(publisher)));
    }

    private void update() {
        List<WebInstance> instances = reports.instances();
        protectCloudNames();
        // A node that has restarted may be listed twice. The wrong publisher confirms nothing.
        gatePublishers = reports.all().stream().collect(Collectors.toMap(report -> report.node().value(), WebReport::publisher,
                (one, other) -> reports.reachablePublishers().contains(one) ? one : other));
        gateway.update(reports.catalog().roles(), instances);
        state.heard(reports.catalog(), instances);
        // Not earlier: nodes of earlier versions do not know its messages, and a cloud without rules needs none.
        if (!reportsDemand && reports.catalog().roles().stream().anyMatch(WebRoleInfo::onDemand)) {
            reportsDemand = true;
            getContext().watch(getContext().spawnAnonymous(DemandReporter.create(gateway, state.node())));
        }
    }

    /** The names change with the members of the cluster. */
    private void protectCloudNames() {
        if (reports.catalog().roles().stream().flatMap(WebRoleInfo::andEndpoints)
                .anyMatch(role -> role.routes().stream().anyMatch(Route::isWildcard))) {
            gateway.setCloudNames(CloudNames.of(getContext().getSystem()));
        }
    }

    private void release(WebReport report) {
        for (WebInstance instance : report.instances()) {
            if (instance.state() == InstanceState.STOPPING && awaitedIdle.add(instance)) {
                getContext().pipeToSelf(gateway.idle(instance), (done, failure) -> new Idle(report.publisher(), instance));
            }
        }
    }

    private void listenIfInformed() {
        informed = informed || (isMember() && isInformed());
        if (!informed) {
            return;
        }
        state.informed().complete(null);
        bindPublicPorts.ifPresent(Runnable::run);
        if (bindPublicPorts.isPresent() && !boundOrBinding && !state.isLeaving()) {
            boundOrBinding = true;
            getContext().pipeToSelf(
                    gateway.listen().thenRun(state::listens).thenCompose(own -> gateway.listenShared()),
                    (done, failure) -> new Bound(Optional.ofNullable(failure)));
        }
    }

    private boolean isInformed() {
        Set<NodeId> computeNodes = computeNodes();
        if (ticksAsMember < MAX_WAITING_TICKS) {
            return reports.covers(computeNodes) && gateway.hasCertificates();
        }
        return reports.covers(Set.of()) || computeNodes.isEmpty()
                || !FormatLevels.of(getContext().getSystem()).hasReached(FormatLevel.WEB_ROLES);
    }

    private void onBound(Optional<Throwable> failure) {
        boundOrBinding = failure.isEmpty();
        state.opened().complete(null);
        failure.ifPresentOrElse(
                cause -> warnings.raise(PORT_WARNING, Failures.cause(cause).getMessage() + "; the gateway keeps trying"),
                () -> warnings.clear(PORT_WARNING));
    }

    private boolean isMember() {
        return cluster.selfMember().status() == MemberStatus.up();
    }

    private Set<NodeId> computeNodes() {
        return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .filter(member -> member.status() == MemberStatus.up() && member.hasRole(MemberFacts.COMPUTE))
                .map(member -> MemberFacts.ofClusterRoles(member.getRoles()).node())
                .collect(Collectors.toSet());
    }

    private Set<String> computeHosts() {
        return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .filter(member -> member.hasRole(MemberFacts.COMPUTE))
                .flatMap(member -> member.address().getHost().stream())
                .collect(Collectors.toSet());
    }

    private Set<NodeId> reachableNodes() {
        ClusterEvent.CurrentClusterState now = cluster.state();
        return StreamSupport.stream(now.getMembers().spliterator(), false)
                .filter(member -> !now.getUnreachable().contains(member))
                .map(member -> MemberFacts.ofClusterRoles(member.getRoles()).node())
                .collect(Collectors.toSet());
    }
}
