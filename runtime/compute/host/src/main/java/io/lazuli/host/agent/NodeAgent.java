package io.lazuli.host.agent;

import io.lazuli.host.HostSettings;
import io.lazuli.host.ProjectResources;
import io.lazuli.host.RunListener;
import io.lazuli.host.agent.RunningInstances.InstanceHeard;
import io.lazuli.host.agent.RunningInstances.InstanceTerminated;
import io.lazuli.host.agent.SandboxMonitor.SandboxChanged;
import io.lazuli.host.code.CodeRunner;
import io.lazuli.host.code.Errors;
import io.lazuli.host.code.PeerBoard;
import io.lazuli.host.container.Containers;
import io.lazuli.host.disk.DiskHolds;
import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.host.disk.RoleFiles;
import io.lazuli.host.identity.LinkedTokens;
import io.lazuli.host.identity.TokenEndpoint;
import io.lazuli.host.image.ImageLayers;
import io.lazuli.host.image.ImageSource;
import io.lazuli.host.image.LayerDisk;
import io.lazuli.host.instance.Grants;
import io.lazuli.host.instance.RoleHostNames;
import io.lazuli.host.instance.RoleInstance;
import io.lazuli.host.job.NodeJobs;
import io.lazuli.host.link.LinkServer;
import io.lazuli.host.link.NodeServices;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.network.SandboxNetworks;
import io.lazuli.host.packages.InspectingClassLoader;
import io.lazuli.host.packages.PackageCache;
import io.lazuli.host.place.NameFiles;
import io.lazuli.host.place.RunAllocator;
import io.lazuli.host.process.RoleHost;
import io.lazuli.host.program.ProgramFiles;
import io.lazuli.host.program.ProgramFinder;
import io.lazuli.host.program.ProgramVolumes;
import io.lazuli.host.publish.WebPublisher;
import io.lazuli.host.queue.QueueClient;
import io.lazuli.host.room.NodeResources;
import io.lazuli.host.room.ResourceSampler;
import io.lazuli.host.sandbox.Sandboxes;
import io.lazuli.host.session.SessionRegistry;
import io.lazuli.host.session.Sessions;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.JobProtocol;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeAgentProtocol.Assign;
import io.lazuli.spec.agent.NodeAgentProtocol.Command;
import io.lazuli.spec.agent.NodeAgentProtocol.LocalCommand;
import io.lazuli.spec.agent.NodeAgentProtocol.ReadLog;
import io.lazuli.spec.agent.NodeAgentProtocol.Report;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.agent.NodeUse;
import io.lazuli.spec.agent.ProgramSearch;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.instance.RoleNetwork;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.packages.PackageFetcher;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.web.WebCatalog;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebPublisherProtocol;
import io.lazuli.spec.web.WebRoleInfo;
import io.lazuli.support.link.TokenRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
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
 * <p>Bounded: instances by {@code max-instances}, subscribers by {@link ReportSubscribers}; changes are gathered for
 * {@code report-delay} and then reported whole.
 */
public final class NodeAgent extends AbstractBehavior<Command> {

    /** A node that hands over gives up if no controller answers for so long. */
    private static final Duration CONTROLLER_TIMEOUT = Duration.ofSeconds(6);
    /** What is left to requests under way when all instances have to stop. */
    private static final Duration LAST_REQUESTS_TIMEOUT = Duration.ofSeconds(3);

    /**
     * Before the node leaves: starts no instance any more, and stops all but the web instances, which serve until the controller
     * has replaced them. Answers when no web instance is left, queue roles have given their messages back, and volumes have
     * their last snapshots.
     */
    public record HandOver(ActorRef<Done> replyTo) implements LocalCommand {}

    /** Before the node leaves: stops every instance, and from then on starts none. Answers when none is left. */
    public record StopAll(ActorRef<Done> replyTo) implements LocalCommand {}

    private enum Timeout implements LocalCommand { CONTROLLER, LAST_REQUESTS, SUSPENSION, PACKAGES }

    private record NetworkChecked(String problem, ActorRef<NodeReport> replyTo) implements LocalCommand {}

    private record Reconcile() implements LocalCommand {}

    private record VolumesChanged() implements LocalCommand {}

    private final TimerScheduler<Command> timers;
    private final HostSettings settings;
    private final NodeId node;
    private final String faultDomain;
    private final String host;
    private final ActorRef<WebPublisherProtocol.Command> publisher;
    private final PackageSweeper packageSweeper;
    private final Executor blocking;
    private final PeerBoard peers = new PeerBoard();
    private final RoleInstance.Surroundings instanceSurroundings;
    private final NodeServices services;
    private final LinkServer links;
    private final TokenEndpoint tokens;
    private final HostFileRequests fileRequests;
    private final SandboxMonitor sandboxMonitor;
    private final SandboxNetworks networks;
    private final Containers containers;
    private final ProgramFinder programFinder;
    private final RoleHosts roleHosts;
    private final NodeJobs jobs;
    private final DiskHolds diskHolds;
    private final VolumeHolds volumeHolds;
    private final ProgramVolumes programVolumes;
    private final SlowStops slowStops;
    private final NodeResources nodeResources;
    private final HostParts parts;
    private final ReportSubscribers subscribers;
    private final RunningInstances instances;
    private final Workload workload = new Workload();
    private long controllerEpoch;
    private WebCatalog catalog = WebCatalog.UNKNOWN;

    private NodeAgent(
            ActorContext<Command> context, TimerScheduler<Command> timers, HostSettings settings, NodeId node, String faultDomain,
            Path dataDirectory, PackageFetcher source, StorageAccess storage, RoleNetwork network, NodeServices services,
            RunListener runs, DiskNeeds disk, ProjectResources projectResources, NodeResources nodeResources,
            SandboxNetworks networks, InstanceVolumes volumes, Optional<ImageSource> images) {
        super(context);
        // Otherwise the part that logs first would give the logger its name.
        context.setLoggerName(NodeAgent.class);
        this.nodeResources = nodeResources;
        context.watch(context.spawn(ResourceSampler.create(nodeResources), "room", DispatcherSelector.blocking()));
        this.timers = timers;
        this.settings = settings;
        this.node = node;
        this.faultDomain = faultDomain;
        this.host = network.host();
        this.publisher = context.spawn(WebPublisher.create(node, volumes), "publisher");
        context.watch(publisher);
        this.blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
        PackageCache packages = new PackageCache(dataDirectory.resolve("host/packages"), source, blocking);
        this.packageSweeper = new PackageSweeper(packages, disk, blocking);
        timers.startTimerWithFixedDelay(Timeout.PACKAGES, Duration.ofMillis(settings.packageSweepIntervalMillis()));
        Path logDirectory = dataDirectory.resolve("log/instances");
        InstanceLogs logs = new InstanceLogs(logDirectory, settings.logMaxBytes());
        CodeRunner runner = new CodeRunner(logs::of, peers, new QueueClient(storage, settings.queue()));
        this.services = services;
        this.links = new LinkServer(services.except(TokenRequest.class, new LinkedTokens(projectResources)));
        this.tokens = new TokenEndpoint(projectResources);
        RunAllocator allocator = new RunAllocator(settings.ports(), network, FormatLevels.of(context.getSystem()), links,
                dataDirectory.resolve("host/instances"), blocking);
        ActorRef<Command> self = context.getSelf();
        NameFiles files = new NameFiles(dataDirectory);
        this.fileRequests = new HostFileRequests(logs, files, blocking);
        Sandboxes sandboxes = new Sandboxes(
                settings.sandbox(), settings.environment(), dataDirectory, blocking, () -> self.tell(new SandboxChanged()));
        this.networks = networks;
        networks.onChange(() -> self.tell(new SandboxChanged()));
        LayerDisk layerDisk = new LayerDisk(disk.disk(), disk.reserveBytes());
        this.containers = new Containers(images.map(stored -> new ImageLayers(dataDirectory, stored, layerDisk)), blocking,
                () -> self.tell(new SandboxChanged()));
        this.sandboxMonitor = new SandboxMonitor(context, timers, node, sandboxes, containers, disk.warnings());
        this.programVolumes = new ProgramVolumes(volumes, dataDirectory);
        blocking.execute(programVolumes::cleanUp);
        this.slowStops = new SlowStops(dataDirectory, blocking);
        this.volumeHolds = new VolumeHolds(volumes);
        volumes.onChange(() -> self.tell(new VolumesChanged()));
        this.instanceSurroundings = new RoleInstance.Surroundings(settings, packages, runner, logs, Clock.system(), allocator,
                storage, runs, new Grants(projectResources, sandboxes, files, tokens, blocking, networks, storage, containers),
                new RoleHostNames(context.getSystem().settings().config()),
                new ProgramFiles(packages.trees(), settings.overlays(), disk.writes()), nodeResources, programVolumes,
                new SessionRegistry());
        this.parts = new HostParts(
                sandboxes, networks, containers, nodeResources, settings.environment(), projectResources, programVolumes, disk);
        this.programFinder = new ProgramFinder(node, packages, sandboxes, settings.environment(), blocking);
        this.roleHosts = new RoleHosts(context,
                new RoleHost.Surroundings(
                        settings, storage, logs, logDirectory, dataDirectory.resolve("host/work"), nodeResources));
        this.jobs = new NodeJobs(context, node, instanceSurroundings, dataDirectory, blocking);
        this.diskHolds = new DiskHolds(context, node, settings,
                new RoleFiles(dataDirectory.resolve("host"), volumes::directories, nodeResources::processes),
                dataDirectory.resolve("log"), disk, jobs);
        this.subscribers = new ReportSubscribers(context, timers, Duration.ofMillis(settings.reportDelayMillis()));
        this.instances = new RunningInstances(context, instanceSurroundings, roleHosts, publisher, subscribers::reportSoon);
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
                DiskNeeds.unlimited(), ProjectResources.NONE, SandboxNetworks.NONE, InstanceVolumes.NONE, Optional.empty());
    }

    public static Behavior<Command> create(
            HostSettings settings, NodeId node, String faultDomain, Path dataDirectory, PackageFetcher source,
            StorageAccess storage, RoleNetwork network, NodeServices services, RunListener runs, DiskNeeds disk,
            ProjectResources projectResources, SandboxNetworks networks, InstanceVolumes volumes, Optional<ImageSource> images) {
        NodeResources nodeResources = new NodeResources(settings.room(), dataDirectory);
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new NodeAgent(
                context, timers, settings, node, faultDomain, dataDirectory.toAbsolutePath(), source, storage, network,
                services, runs, disk, projectResources, nodeResources, networks, volumes, images)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(JobProtocol.Request.class, jobs::forward)
                .onMessage(Command.class, this::onCommand)
                .onSignal(PostStop.class, signal -> {
                    // Closing takes the JDK's server a moment.
                    Thread.ofVirtual().start(tokens::close);
                    links.close();
                    return this;
                })
                .build();
    }

    private Behavior<Command> onCommand(Command command) {
        switch (command) {
            case Assign assign -> onAssign(assign);
            case Report report -> onReport(report);
            case ReadLog read -> fileRequests.onReadLog(read);
            case NodeAgentProtocol.ReadUse read -> onReadUse(read);
            case NodeAgentProtocol.Purge purge -> fileRequests.onPurge(purge);
            case NodeAgentProtocol.TrySandbox request -> sandboxMonitor.onTrySandbox(request);
            case SandboxMonitor.SandboxTried tried -> tried.replyTo().tell(report(tried.problem(), networks.problem()));
            case NodeAgentProtocol.TryNetwork request ->
                    reportAfter(containers.check().thenCompose(checked -> networks.tryOne()), request.replyTo());
            case NodeAgentProtocol.ApplyNetworkPolicy request ->
                    reportAfter(networks.applyPolicy().thenApply(applied -> ""), request.replyTo());
            case NetworkChecked checked -> checked.replyTo().tell(report(sandboxMonitor.problem(), checked.problem()));
            case SandboxChanged changed -> {
                sandboxMonitor.updateWarning();
                subscribers.reportSoon();
            }
            case SandboxMonitor.RetryDue due -> {
                sandboxMonitor.retry();
                reconcile();
            }
            case ProgramSearch.Request request -> programFinder.answer(request);
            case Sessions.Get get -> get.replyTo().tell(instanceSurroundings.sessions().with(get.calls()));
            case HostParts.Request request -> request.replyTo().tell(parts);
            case HandOver handOver -> onHandOver(handOver);
            case NodeAgentProtocol.Suspend suspend -> onSuspend(suspend);
            case Timeout timeout -> onTimeout(timeout);
            case StopAll stop -> onStopAll(stop);
            case InstanceHeard heard -> onInstanceHeard(heard);
            case InstanceTerminated terminated -> onInstanceTerminated(terminated);
            case RoleHosts.Terminated terminated -> instances.onRoleHostTerminated(terminated);
            case ReportSubscribers.SubscriberGone gone -> subscribers.onSubscriberGone(gone);
            case DiskHolds.Message message -> onDisk(message);
            case ReportSubscribers.ReportNow now -> onReportNow();
            case Reconcile again -> reconcile();
            case VolumesChanged changed -> {
                reconcile();
                subscribers.reportSoon();
            }
            default -> {
                return Behaviors.unhandled();
            }
        }
        return this;
    }

    private void onAssign(Assign assign) {
        if (assign.controllerEpoch() >= controllerEpoch && assign.isCompleteWith(catalog.id())) {
            controllerEpoch = assign.controllerEpoch();
            workload.assign(assign.instances());
            programVolumes.assign(assign.instances());
            timers.cancel(Timeout.CONTROLLER);
            if (assign.catalog().isNewerThan(catalog)) {
                catalog = assign.catalog();
                instanceSurroundings.hostNames().learn(catalog);
                containers.learn(catalog);
                services.learn(catalog.callableRoles(), (digest, name) -> instanceSurroundings.packages().open(digest)
                        .thenApplyAsync(jars -> InspectingClassLoader.finds(jars, name), blocking));
                if (assign.instances().stream().anyMatch(InstanceSpec::needsNetwork)
                        || catalog.roles().stream().anyMatch(role -> role.exposure().anyPort())) {
                    // Code may look up a private name as its first step, and clients cache that a name is unknown.
                    publish();
                }
                subscribers.reportSoon();
            }
            peers.set(assign.peers());
            roleHosts.setPeers(assign.peers());
            reconcile();
        }
        assign.replyTo().tell(report());
    }

    private void onReport(Report report) {
        subscribers.add(report.subscriber());
        report.subscriber().tell(report());
    }

    private void reportAfter(CompletionStage<String> networkProblem, ActorRef<NodeReport> replyTo) {
        getContext().pipeToSelf(networkProblem, (problem, failure) ->
                new NetworkChecked(failure == null ? problem : Errors.describe(Failures.cause(failure)), replyTo));
    }

    private void onReadUse(NodeAgentProtocol.ReadUse read) {
        read.replyTo().tell(new NodeUse(
                node, nodeResources.useOf(instances.all().map(Running::status).toList()), nodeResources.capacity(),
                nodeResources.limitProblem()));
    }

    private void onStopAll(StopAll stop) {
        workload.leave(spec -> false);
        timers.startSingleTimer(Timeout.LAST_REQUESTS, LAST_REQUESTS_TIMEOUT);
        answerWhenStopped(jobs.close(Optional.empty(), stopWaiter(stop.replyTo())), spec -> true);
    }

    private void onHandOver(HandOver handOver) {
        volumeHolds.announceStop(true);
        workload.leave(spec -> spec.overlaps() && instances.has(spec.copy()));
        timers.startSingleTimer(Timeout.CONTROLLER, CONTROLLER_TIMEOUT);
        answerWhenStopped(
                jobs.close(Optional.empty(), afterFlush(handOver.replyTo())),
                spec -> spec.kind() == RoleKind.QUEUE || spec.kind() == RoleKind.WORKFLOW || spec.feedsActorFromQueue()
                        || spec.options().volumes().forbidsOverlap() || (spec.overlaps() && !workload.isSuspended()));
    }

    private void onSuspend(NodeAgentProtocol.Suspend suspend) {
        volumeHolds.announceStop(true);
        workload.suspend(true);
        timers.startSingleTimer(Timeout.SUSPENSION, suspend.duration());
        timers.startSingleTimer(Timeout.LAST_REQUESTS, LAST_REQUESTS_TIMEOUT);
        // Instances that start again after the suspension must not keep the waiter and its file for ever.
        answerWhenStopped(
                jobs.close(Optional.of(suspend.duration()), stopWaiter(suspend.replyTo())), spec -> workload.isSuspended());
    }

    private ActorRef<Done> stopWaiter(ActorRef<Done> replyTo) {
        return getContext().spawnAnonymous(ProgramStopWaiter.create(programVolumes::flush, slowStops, replyTo));
    }

    /** Passes the answer on when the last snapshots of volumes are stored. The caller limits the wait. */
    private ActorRef<Done> afterFlush(ActorRef<Done> replyTo) {
        return getContext().spawnAnonymous(Behaviors.<Done>receiveMessage(stopped -> {
            programVolumes.flush().thenRun(() -> replyTo.tell(stopped));
            return Behaviors.stopped();
        }));
    }

    private void answerWhenStopped(ActorRef<Done> replyTo, Predicate<InstanceSpec> awaited) {
        reconcile();
        subscribers.reportSoon();
        instances.answerWhenStopped(replyTo, awaited);
    }

    private void onTimeout(Timeout timeout) {
        switch (timeout) {
            case CONTROLLER -> workload.leave(spec -> false);
            case LAST_REQUESTS -> publisher.tell(new WebPublisher.CutShort());
            case PACKAGES -> {
                blocking.execute(programVolumes::cleanUp);
                // Until a controller has assigned its work, the node cannot tell which layers it needs.
                if (controllerEpoch > 0) {
                    containers.sweep(catalog.keptPackages());
                }
                packageSweeper.sweep(
                        used -> programVolumes.withPackagesOfTakeovers(jobs.withPackagesOfRuns(used)), catalog.keptPackages());
            }
            case SUSPENSION -> {
                workload.suspend(false);
                volumeHolds.announceStop(workload.isLeaving());
            }
        }
        reconcile();
    }

    private void onInstanceHeard(InstanceHeard heard) {
        switch (heard.event()) {
            case RoleInstance.Changed changed -> {
                if (instances.update(changed)) {
                    publishIfAwaited(changed.status().key());
                }
            }
            case RoleInstance.Finished finished -> {
                if (instances.removeFinished(finished)) {
                    reconcile();
                }
            }
        }
    }

    /** Without having finished: the supervisor itself failed. Its instance is started anew, after a wait. */
    private void onInstanceTerminated(InstanceTerminated terminated) {
        if (instances.removeFailed(terminated)) {
            timers.startSingleTimer(Reconcile.class, new Reconcile(), Duration.ofMillis(settings.restart().minBackoffMillis()));
        }
    }

    private void onDisk(DiskHolds.Message message) {
        if (diskHolds.hear(message, workload.instances())) {
            reconcile();
            subscribers.reportSoon();
        }
    }

    private void onReportNow() {
        publish();
        subscribers.send(report());
    }

    /** Gateways may hold requests for this instance, so they hear of it without the delay of reports. */
    private void publishIfAwaited(InstanceKey key) {
        if (catalog.roles().stream().filter(WebRoleInfo::holdsRequests).anyMatch(
                role -> role.deployment().equals(key.deployment()) && role.role().equals(key.role()))) {
            publish();
        }
    }

    private void publish() {
        Stream<WebInstance> started = instances.all().filter(instance -> instance.spec().listens())
                .map(instance -> volumeHolds.published(instance, host));
        Stream<WebInstance> waiting = notStarted()
                .filter(spec -> spec.listens() && spec.options().volumes().forbidsOverlap() && !diskHolds.isHeld(spec))
                .map(spec -> volumeHolds.published(spec, host));
        publisher.tell(new WebPublisher.Publish(
                catalog, Stream.concat(started, waiting).map(instance -> instance.behind(networks.relay())).toList()));
    }

    private Stream<InstanceSpec> notStarted() {
        return workload.instances().stream().filter(spec -> !instances.has(spec.copy()));
    }

    private void reconcile() {
        instanceSurroundings.programFiles().writes().assign(workload.instances());
        List<InstanceSpec> assigned = workload.instances().stream().filter(spec -> !diskHolds.isHeld(spec)).toList();
        instanceSurroundings.sessions().assign(assigned);
        containers.use(assigned);
        packageSweeper.use(Stream.concat(assigned.stream(), instances.all().map(Running::spec)));
        if (volumeHolds.update(workload.instances(), Clock.system().epochMillis())) {
            subscribers.reportSoon();
        }
        instances.reconcile(assigned.stream().filter(spec -> volumeHolds.allows(spec, instances.has(spec.copy()))).toList());
    }

    private NodeReport report() {
        return report(sandboxMonitor.problem(), networks.problem());
    }

    private NodeReport report(String sandboxProblem, String networkProblem) {
        Stream<InstanceStatus> held = notStarted()
                .flatMap(spec -> diskHolds.isHeld(spec) ? Stream.of(diskHolds.status(spec)) : volumeHolds.status(spec).stream());
        return new NodeReport(
                node, faultDomain, controllerEpoch, settings.maxInstances(),
                Stream.concat(instances.all().map(volumeHolds::shown).map(Running::shown), held).toList(),
                catalog.drainedNodes().contains(node), workload.isLeaving(), sandboxProblem, nodeResources.capacity(),
                catalog.id(), networkProblem, containers.support());
    }
}
