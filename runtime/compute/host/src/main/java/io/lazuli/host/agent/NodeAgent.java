package io.lazuli.host.agent;

import io.lazuli.host.CopyId;
import io.lazuli.host.HostSettings;
import io.lazuli.host.InstanceKey;
import io.lazuli.host.InstanceSpec;
import io.lazuli.host.InstanceState;
import io.lazuli.host.InstanceStatus;
import io.lazuli.host.JobProtocol;
import io.lazuli.host.NodeAgentProtocol;
import io.lazuli.host.NodeAgentProtocol.Assign;
import io.lazuli.host.NodeAgentProtocol.Command;
import io.lazuli.host.NodeAgentProtocol.LocalCommand;
import io.lazuli.host.NodeAgentProtocol.ReadLog;
import io.lazuli.host.NodeAgentProtocol.Report;
import io.lazuli.host.NodeReport;
import io.lazuli.host.NodeUse;
import io.lazuli.host.PackageFetcher;
import io.lazuli.host.ProgramSearch;
import io.lazuli.host.ProjectResources;
import io.lazuli.host.RoleKind;
import io.lazuli.host.RoleNetwork;
import io.lazuli.host.RunListener;
import io.lazuli.host.StorageAccess;
import io.lazuli.host.WebCatalog;
import io.lazuli.host.code.CodeRunner;
import io.lazuli.host.code.Errors;
import io.lazuli.host.code.PeerBoard;
import io.lazuli.host.disk.DiskHolds;
import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.host.identity.LinkedTokens;
import io.lazuli.host.identity.TokenEndpoint;
import io.lazuli.host.instance.Grants;
import io.lazuli.host.instance.RoleHostNames;
import io.lazuli.host.instance.RoleInstance;
import io.lazuli.host.job.NodeJobs;
import io.lazuli.host.link.LinkServer;
import io.lazuli.host.link.NodeServices;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.packages.PackageCache;
import io.lazuli.host.packages.RoleClassLoader;
import io.lazuli.host.place.NameFiles;
import io.lazuli.host.place.RunAllocator;
import io.lazuli.host.process.RoleHost;
import io.lazuli.host.program.ProgramFiles;
import io.lazuli.host.program.ProgramFinder;
import io.lazuli.host.publish.WebPublisher;
import io.lazuli.host.queue.QueueClient;
import io.lazuli.host.room.NodeResources;
import io.lazuli.host.room.ResourceSampler;
import io.lazuli.host.sandbox.Sandboxes;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.support.link.TokenRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs what the fabric controller assigns to its node, and goes on running it when no controller is reachable. One per
 * compute node, registered under {@link NodeAgentProtocol#SERVICE_KEY}. Nothing survives the node's process: a new agent
 * runs nothing until it is assigned something.
 *
 * <pre>
 * NodeAgent
 *  ├─ RoleInstance, one per copy of an instance: supervises from outside of the role's code
 *  │   └─ RoleActorSupervisor (actor roles with isolation node) ─ the role's actor
 *  ├─ WebPublisher: tells gateways of web instances, and drains those that are to stop
 *  ├─ JobRunner: the runs of jobs
 *  ├─ ResourceSampler: measures programs and role hosts, and ends those that overrun their memory
 *  ├─ DiskWatch: finds the roles whose files fill the disk
 *  └─ RoleHost, one per generation of a role with isolation service: owns the role-host process
 * </pre>
 *
 * <p>Bounded: instances by {@code max-instances}, subscribers by {@link #MAX_SUBSCRIBERS}; changes are gathered for
 * {@code report-delay} and then reported whole.
 */
public final class NodeAgent extends AbstractBehavior<Command> {

    static final int MAX_SUBSCRIBERS = 64;
    /** A node that hands over gives up if no controller answers for so long. */
    private static final Duration CONTROLLER_TIMEOUT = Duration.ofSeconds(6);
    /** What is left to requests under way when all instances have to stop. */
    private static final Duration LAST_REQUESTS_TIMEOUT = Duration.ofSeconds(3);
    /** Gateways need a moment to hear of a stop, however short the role's stop timeout is. */
    private static final long MIN_DRAIN_MILLIS = 2_000;
    /** So a node notices that bubblewrap was installed. */
    private static final Duration SANDBOX_RETRY = Duration.ofSeconds(30);
    private static final String SANDBOX_WARNING = "sandbox";
    private static final Logger LOG = LoggerFactory.getLogger(NodeAgent.class);

    /**
     * Before the node leaves: starts no instance any more, and stops all but the web instances, which serve until the controller
     * has replaced them. Answers when no web instance is left, and queue roles have given their messages back.
     */
    public record HandOver(ActorRef<Done> replyTo) implements LocalCommand {}

    /** Before the node leaves: stops every instance, and from then on starts none. Answers when none is left. */
    public record StopAll(ActorRef<Done> replyTo) implements LocalCommand {}

    private record InstanceHeard(RoleInstance.Event event) implements LocalCommand {}

    private record InstanceTerminated(CopyId copy, ActorRef<RoleInstance.Command> instance) implements LocalCommand {}

    private record SubscriberGone(ActorRef<NodeReport> subscriber) implements LocalCommand {}

    private enum Timeout implements LocalCommand { CONTROLLER, LAST_REQUESTS, SUSPENSION, PACKAGES, SANDBOX }

    private record SandboxChanged() implements LocalCommand {}

    private record SandboxTried(String problem, ActorRef<NodeReport> replyTo) implements LocalCommand {}

    private record ReportNow() implements LocalCommand {}

    private record Reconcile() implements LocalCommand {}

    private final TimerScheduler<Command> timers;
    private final HostSettings settings;
    private final NodeId node;
    private final String faultDomain;
    private final String host;
    private final ActorRef<WebPublisher.Command> publisher;
    private final Executor blocking;
    private final PackageSweeper packageSweeper;
    private final InstanceLogs logs;
    private final NameFiles files;
    private final Sandboxes sandboxes;
    private final ProgramFinder programFinder;
    private final NodeWarnings warnings;
    private final PeerBoard peers = new PeerBoard();
    private final RoleInstance.Surroundings instanceSurroundings;
    private final RoleHosts roleHosts;
    private final NodeServices services;
    private final LinkServer links;
    private final TokenEndpoint tokens;
    private final NodeJobs jobs;
    private final DiskHolds diskHolds;
    private final NodeResources room;
    private final ActorRef<RoleInstance.Event> instanceEvents;
    private final Map<CopyId, Running> running = new TreeMap<>();
    private final Set<ActorRef<NodeReport>> subscribers = new LinkedHashSet<>();
    /** Who waits until none of which instances runs. */
    private final Map<ActorRef<Done>, Predicate<InstanceSpec>> waiting = new HashMap<>();
    private final Workload workload = new Workload();
    private long controllerEpoch;
    private WebCatalog catalog = WebCatalog.UNKNOWN;

    private NodeAgent(
            ActorContext<Command> context, TimerScheduler<Command> timers, HostSettings settings, NodeId node, String faultDomain,
            Path dataDirectory, PackageFetcher source, StorageAccess storage, RoleNetwork network, NodeServices services,
            RunListener runs, DiskNeeds disk, ProjectResources supplies, NodeResources room) {
        super(context);
        this.room = room;
        context.watch(context.spawn(ResourceSampler.create(room), "room", DispatcherSelector.blocking()));
        this.timers = timers;
        this.settings = settings;
        this.node = node;
        this.faultDomain = faultDomain;
        this.host = network.host();
        this.publisher = context.spawn(WebPublisher.create(node), "publisher");
        context.watch(publisher);
        this.blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
        PackageCache packages = new PackageCache(dataDirectory.resolve("host/packages"), source, blocking);
        this.packageSweeper = new PackageSweeper(packages, disk, blocking);
        timers.startTimerWithFixedDelay(Timeout.PACKAGES, Duration.ofMillis(settings.packageSweepIntervalMillis()));
        Path logDirectory = dataDirectory.resolve("log/instances");
        this.logs = new InstanceLogs(logDirectory, settings.logMaxBytes());
        CodeRunner runner = new CodeRunner(logs::of, peers, new QueueClient(storage, settings.queue()));
        this.services = services;
        this.links = new LinkServer(services.except(TokenRequest.class, new LinkedTokens(supplies)));
        this.tokens = new TokenEndpoint(supplies);
        RunAllocator places = new RunAllocator(settings.ports(), network, FormatLevels.of(context.getSystem()), links,
                dataDirectory.resolve("host/instances"), blocking);
        ActorRef<Command> self = context.getSelf();
        this.files = new NameFiles(dataDirectory);
        this.sandboxes = new Sandboxes(
                settings.sandbox(), settings.environment(), dataDirectory, blocking, () -> self.tell(new SandboxChanged()));
        this.warnings = disk.warnings();
        warnings.clear(SANDBOX_WARNING);
        this.instanceSurroundings = new RoleInstance.Surroundings(settings, packages, runner, logs, Clock.system(), places,
                storage, runs, new Grants(supplies, sandboxes, files, tokens, blocking),
                new RoleHostNames(context.getSystem().settings().config()),
                new ProgramFiles(packages.trees(), settings.overlays()), room);
        this.programFinder = new ProgramFinder(node, packages, sandboxes, settings.environment(), blocking);
        this.roleHosts = new RoleHosts(context,
                new RoleHost.Surroundings(settings, storage, logs, logDirectory, dataDirectory.resolve("host/work"), room));
        this.jobs = new NodeJobs(context, node, instanceSurroundings, dataDirectory, blocking);
        this.diskHolds = new DiskHolds(context, node, settings, dataDirectory.resolve("host"), disk, jobs);
        this.instanceEvents = context.messageAdapter(RoleInstance.Event.class, InstanceHeard::new);
        context.getSystem().receptionist().tell(Receptionist.register(NodeAgentProtocol.SERVICE_KEY, context.getSelf()));
    }

    /**
     * @param dataDirectory this node's own; {@code host/} and {@code log/instances/} below it are the agent's
     * @param storage how roles on this node reach the cloud's storage
     */
    public static Behavior<Command> create(
            HostSettings settings, NodeId node, String faultDomain, Path dataDirectory, PackageFetcher source,
            StorageAccess storage, RoleNetwork network, NodeServices services) {
        return create(settings, node, faultDomain, dataDirectory, source, storage, network, services, spec -> () -> { },
                DiskNeeds.unlimited(), ProjectResources.NONE);
    }

    public static Behavior<Command> create(
            HostSettings settings, NodeId node, String faultDomain, Path dataDirectory, PackageFetcher source,
            StorageAccess storage, RoleNetwork network, NodeServices services, RunListener runs, DiskNeeds disk,
            ProjectResources supplies) {
        NodeResources room = new NodeResources(settings.room(), dataDirectory);
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new NodeAgent(
                context, timers, settings, node, faultDomain, dataDirectory.toAbsolutePath(), source, storage, network,
                services, runs, disk, supplies, room)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Assign.class, this::onAssign)
                .onMessage(Report.class, this::onReport)
                .onMessage(ReadLog.class, this::onReadLog)
                .onMessage(NodeAgentProtocol.ReadUse.class, this::onReadUse)
                .onMessage(NodeAgentProtocol.Purge.class, this::onPurge)
                .onMessage(NodeAgentProtocol.TrySandbox.class, this::onTrySandbox)
                .onMessage(SandboxTried.class, this::onSandboxTried)
                .onMessage(SandboxChanged.class, this::onSandboxChanged)
                .onMessage(JobProtocol.Request.class, jobs::forward)
                .onMessage(ProgramSearch.Request.class, this::onProgramSearch)
                .onMessage(HandOver.class, this::onHandOver)
                .onMessage(NodeAgentProtocol.Suspend.class, this::onSuspend)
                .onMessage(Timeout.class, this::onTimeout)
                .onMessage(StopAll.class, this::onStopAll)
                .onMessage(InstanceHeard.class, this::onInstanceHeard)
                .onMessage(InstanceTerminated.class, this::onInstanceTerminated)
                .onMessage(RoleHosts.Terminated.class, this::onRoleHostTerminated)
                .onMessage(SubscriberGone.class, this::onSubscriberGone)
                .onMessage(DiskHolds.Message.class, this::onDisk)
                .onMessage(ReportNow.class, this::onReportNow)
                .onMessage(Reconcile.class, this::onReconcile)
                .onSignal(PostStop.class, signal -> {
                    // Closing takes the JDK's server a moment.
                    Thread.ofVirtual().start(tokens::close);
                    links.close();
                    return this;
                })
                .build();
    }

    private Behavior<Command> onAssign(Assign assign) {
        if (assign.controllerEpoch() >= controllerEpoch) {
            controllerEpoch = assign.controllerEpoch();
            workload.assign(assign.instances());
            timers.cancel(Timeout.CONTROLLER);
            if (assign.catalog().isNewerThan(catalog)) {
                catalog = assign.catalog();
                instanceSurroundings.hostNames().learn(catalog);
                services.learn(catalog.callableRoles(), (digest, name) -> instanceSurroundings.packages().open(digest)
                        .thenApplyAsync(jars -> RoleClassLoader.finds(jars, name), blocking));
                changed();
            }
            peers.set(assign.peers());
            roleHosts.setPeers(assign.peers());
            reconcile();
        }
        assign.replyTo().tell(report());
        return this;
    }

    private Behavior<Command> onReport(Report report) {
        boolean known = subscribers.contains(report.subscriber());
        if (!known && subscribers.size() < MAX_SUBSCRIBERS) {
            subscribers.add(report.subscriber());
            getContext().watchWith(report.subscriber(), new SubscriberGone(report.subscriber()));
        } else if (!known) {
            getContext().getLog().warn("More than {} subscribers; {} gets one report only", MAX_SUBSCRIBERS, report.subscriber());
        }
        report.subscriber().tell(report());
        return this;
    }

    private Behavior<Command> onReadLog(ReadLog read) {
        blocking.execute(() -> read.replyTo().tell(hasTenure(read) ? logs.read(read.key(), read.offset(), read.maxBytes())
                : new NodeAgentProtocol.LogPage(read.key(), Math.max(0, read.offset()), "")));
        return this;
    }

    private Behavior<Command> onReadUse(NodeAgentProtocol.ReadUse read) {
        read.replyTo().tell(new NodeUse(
                node, room.useOf(running.values().stream().map(Running::status).toList()), room.capacity(), room.limitProblem()));
        return this;
    }

    private boolean hasTenure(ReadLog read) {
        try {
            return InstanceKey.isName(read.key().deployment()) && files.tenureOf(read.key().deployment()) == read.tenure();
        } catch (IOException e) {
            LOG.warn("Cannot tell whose the logs of {} are: {}", read.key().deployment(), e.toString());
            return false;
        }
    }

    private Behavior<Command> onPurge(NodeAgentProtocol.Purge purge) {
        blocking.execute(() -> {
            try {
                files.purge(purge.deployment(), purge.tenure());
                purge.replyTo().tell(Done.getInstance());
            } catch (IOException | UncheckedIOException e) {
                LOG.warn("The files of the purged deployment {} are not deleted yet: {}", purge.deployment(), e.toString());
            }
        });
        return this;
    }

    private Behavior<Command> onTrySandbox(NodeAgentProtocol.TrySandbox request) {
        getContext().pipeToSelf(sandboxes.tryOne(), (problem, failure) ->
                new SandboxTried(failure == null ? problem : Errors.describe(Failures.cause(failure)), request.replyTo()));
        return this;
    }

    private Behavior<Command> onProgramSearch(ProgramSearch.Request request) {
        programFinder.answer(request);
        return this;
    }

    private Behavior<Command> onSandboxTried(SandboxTried tried) {
        tried.replyTo().tell(report(tried.problem()));
        return this;
    }

    private Behavior<Command> onSandboxChanged(SandboxChanged changed) {
        if (sandboxes.problem().isEmpty()) {
            timers.cancel(Timeout.SANDBOX);
            warnings.clear(SANDBOX_WARNING);
        } else {
            timers.startTimerWithFixedDelay(Timeout.SANDBOX, SANDBOX_RETRY);
            warnings.raise(SANDBOX_WARNING, node + " cannot run the sandbox that a project needs: " + sandboxes.problem());
        }
        changed();
        return this;
    }

    private Behavior<Command> onStopAll(StopAll stop) {
        workload.leave(spec -> false);
        timers.startSingleTimer(Timeout.LAST_REQUESTS, LAST_REQUESTS_TIMEOUT);
        return answerWhenStopped(jobs.close(Optional.empty(), stop.replyTo()), spec -> true);
    }

    private Behavior<Command> onHandOver(HandOver handOver) {
        workload.leave(spec -> spec.kind().overlaps() && running.containsKey(spec.copy()));
        timers.startSingleTimer(Timeout.CONTROLLER, CONTROLLER_TIMEOUT);
        return answerWhenStopped(
                jobs.close(Optional.empty(), handOver.replyTo()),
                spec -> spec.kind() == RoleKind.QUEUE || spec.kind() == RoleKind.WORKFLOW
                        || (spec.kind().overlaps() && !workload.isSuspended()));
    }

    private Behavior<Command> onSuspend(NodeAgentProtocol.Suspend suspend) {
        workload.suspend(true);
        timers.startSingleTimer(Timeout.SUSPENSION, suspend.duration());
        timers.startSingleTimer(Timeout.LAST_REQUESTS, LAST_REQUESTS_TIMEOUT);
        return answerWhenStopped(jobs.close(Optional.of(suspend.duration()), suspend.replyTo()), spec -> true);
    }

    private Behavior<Command> answerWhenStopped(ActorRef<Done> replyTo, Predicate<InstanceSpec> awaited) {
        waiting.put(replyTo, awaited);
        reconcile();
        changed();
        answerWaiting();
        return this;
    }

    private Behavior<Command> onTimeout(Timeout timeout) {
        switch (timeout) {
            case CONTROLLER -> workload.leave(spec -> false);
            case LAST_REQUESTS -> publisher.tell(new WebPublisher.CutShort());
            case PACKAGES -> packageSweeper.sweep(jobs::withPackagesOfRuns, catalog.keptPackages());
            case SANDBOX -> sandboxes.tryOne();
            case SUSPENSION -> workload.suspend(false);
        }
        reconcile();
        return this;
    }

    private Behavior<Command> onInstanceHeard(InstanceHeard heard) {
        switch (heard.event()) {
            case RoleInstance.Changed changed -> {
                Running instance = current(changed.status().copy(), changed.instance());
                if (instance != null) {
                    running.put(changed.status().copy(),
                            new Running(instance.spec(), instance.instance(), changed.status(), instance.stopping()));
                    changed();
                    if (changed.status().state() == InstanceState.READY && instance.status().state() != InstanceState.READY) {
                        publishIfAwaited(instance.spec().key());
                    }
                }
            }
            case RoleInstance.Finished finished -> {
                if (current(finished.status().copy(), finished.instance()) != null) {
                    forget(finished.status().copy());
                    reconcile();
                }
            }
        }
        return this;
    }

    /** Without having finished: the supervisor itself failed. Its instance is started anew, after a wait. */
    private Behavior<Command> onInstanceTerminated(InstanceTerminated terminated) {
        if (current(terminated.copy(), terminated.instance()) != null) {
            getContext().getLog().error("The supervisor of {} failed", terminated.copy());
            forget(terminated.copy());
            timers.startSingleTimer(Reconcile.class, new Reconcile(), Duration.ofMillis(settings.restart().minBackoffMillis()));
        }
        return this;
    }

    /** Without having been closed: it failed, and its process ended with it. Its instances are started anew as above. */
    private Behavior<Command> onRoleHostTerminated(RoleHosts.Terminated terminated) {
        if (roleHosts.forget(terminated)) {
            getContext().getLog().error("The owner of the role host of {} failed", terminated.role());
            running.values().stream().filter(instance -> terminated.role().hosts(instance.spec()))
                    .forEach(instance -> getContext().stop(instance.instance()));
        }
        return this;
    }

    private Behavior<Command> onSubscriberGone(SubscriberGone gone) {
        subscribers.remove(gone.subscriber());
        return this;
    }

    private Behavior<Command> onDisk(DiskHolds.Message message) {
        if (diskHolds.hear(message, workload.instances())) {
            reconcile();
            changed();
        }
        return this;
    }

    private Behavior<Command> onReportNow(ReportNow now) {
        publish();
        NodeReport report = report();
        subscribers.forEach(subscriber -> subscriber.tell(report));
        return this;
    }

    /** Gateways may hold requests for this instance, so they hear of it without the delay of reports. */
    private void publishIfAwaited(InstanceKey key) {
        if (catalog.roles().stream().anyMatch(
                role -> role.onDemand() && role.deployment().equals(key.deployment()) && role.role().equals(key.role()))) {
            publish();
        }
    }

    private void publish() {
        publisher.tell(new WebPublisher.Publish(catalog, running.values().stream()
                .filter(instance -> instance.spec().servesHttp()).map(instance -> instance.published(host)).toList()));
    }

    private Behavior<Command> onReconcile(Reconcile reconcile) {
        reconcile();
        return this;
    }

    private void reconcile() {
        List<InstanceSpec> assigned = workload.instances().stream().filter(spec -> !diskHolds.isHeld(spec)).toList();
        packageSweeper.use(Stream.concat(assigned.stream(), running.values().stream().map(Running::spec)));
        roleHosts.reconcile(assigned, running.values().stream().map(Running::spec).toList());
        List<AssignmentPlan.Held> held = running.values().stream().map(Running::held).toList();
        AssignmentPlan plan = AssignmentPlan.of(assigned, held, settings.maxInstances());
        plan.toStop().forEach(this::stop);
        plan.toStart().forEach(this::start);
        long count = assigned.stream().map(InstanceSpec::key).distinct().count();
        if (count > settings.maxInstances()) {
            getContext().getLog().warn("Assigned {} instances, more than the {} that this node takes", count,
                    settings.maxInstances());
        }
    }

    private void start(InstanceSpec spec) {
        Behavior<RoleInstance.Command> behavior = switch (spec.isolation()) {
            case NODE -> RoleInstance.inNode(spec, instanceSurroundings, instanceEvents);
            case SERVICE -> RoleInstance.inRoleHost(spec, instanceSurroundings, instanceEvents, roleHosts.of(spec));
            case PROCESS -> RoleInstance.asProgram(spec, instanceSurroundings, instanceEvents);
        };
        ActorRef<RoleInstance.Command> instance = getContext().spawnAnonymous(behavior);
        getContext().watchWith(instance, new InstanceTerminated(spec.copy(), instance));
        InstanceStatus status = new InstanceStatus(
                spec.key(), spec.generation(), InstanceState.STARTING, 0, Clock.system().epochMillis(), "", 0);
        running.put(spec.copy(), new Running(spec, instance, status, false));
        changed();
    }

    private void stop(CopyId copy) {
        Running instance = running.get(copy);
        running.put(copy, new Running(instance.spec(), instance.instance(), instance.status(), true));
        if (instance.status().port() == 0) {
            instance.instance().tell(new RoleInstance.Stop());
        } else {
            Duration timeout = Duration.ofMillis(Math.max(MIN_DRAIN_MILLIS, instance.spec().stopTimeoutMillis()));
            publisher.tell(new WebPublisher.Drain(copy.key(), instance.status().port(), timeout, instance.instance()));
            changed();
        }
    }

    private void forget(CopyId copy) {
        running.remove(copy);
        changed();
        answerWaiting();
    }

    private void answerWaiting() {
        Map.copyOf(waiting).forEach((replyTo, awaited) -> {
            if (running.values().stream().map(Running::spec).noneMatch(awaited)) {
                waiting.remove(replyTo);
                replyTo.tell(Done.getInstance());
            }
        });
    }

    private Running current(CopyId copy, ActorRef<RoleInstance.Command> instance) {
        Running held = running.get(copy);
        return held != null && held.instance().equals(instance) ? held : null;
    }

    private void changed() {
        if (!timers.isTimerActive(ReportNow.class)) {
            timers.startSingleTimer(ReportNow.class, new ReportNow(), Duration.ofMillis(settings.reportDelayMillis()));
        }
    }

    private NodeReport report() {
        return report(sandboxes.problem());
    }

    private NodeReport report(String sandboxProblem) {
        Stream<InstanceStatus> held = workload.instances().stream()
                .filter(spec -> diskHolds.isHeld(spec) && !running.containsKey(spec.copy())).map(diskHolds::status);
        return new NodeReport(
                node, faultDomain, controllerEpoch, settings.maxInstances(),
                Stream.concat(running.values().stream().map(Running::shown), held).toList(),
                catalog.drainedNodes().contains(node), workload.isLeaving(), sandboxProblem, room.capacity());
    }
}
