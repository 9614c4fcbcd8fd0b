package io.lazuli.fabric.service;

import com.typesafe.config.Config;
import io.lazuli.api.certs.CertificateApi;
import io.lazuli.api.image.SandboxTrial;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.host.HostSettings;
import io.lazuli.host.ProjectResources;
import io.lazuli.host.RunListener;
import io.lazuli.host.agent.NodeAgent;
import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.host.exit.NodeExits;
import io.lazuli.host.image.ImageSource;
import io.lazuli.host.link.NodeServices;
import io.lazuli.host.network.SandboxNetworks;
import io.lazuli.host.program.ExposedPorts;
import io.lazuli.host.unsaved.WriteWatch;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.DataDisk;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.files.StoppingFile;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.client.TrustFiles;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.ConnectionString;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.NodePlace;
import io.lazuli.service.NodeStartException;
import io.lazuli.service.RelayPort;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import io.lazuli.service.usage.Meter;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.instance.RoleNetwork;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.instance.WorkflowAccess;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.disk.DiskCapacity;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** Runs the role instances of a compute node. */
public final class NodeRoles implements Service {

    /** For so long web instances go on serving while their successors start on other nodes. */
    private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(30);
    /** Only an agent that hangs takes so long. It ends each instance at its own stop timeout. */
    private static final Duration STOP_TIMEOUT = Duration.ofMillis(StoppingFile.MAX_MILLIS);
    /** The instances of a node that the others have removed run elsewhere already, so its copies must end soon. */
    private static final Duration STOP_TIMEOUT_WHEN_REMOVED = Duration.ofSeconds(9);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(9);

    @Override
    public Descriptor describe() {
        return Descriptor.named("roles").onlyOn(MemberFacts.COMPUTE).metering("role", Meter.INSTANCES);
    }

    @Override
    public void check(Config config) {
        KillTimeoutWatch.configuredMillis(config);
    }

    @Override
    public void start(ServiceContext node) {
        NodePlace place = node.place();
        FabricService fabric = node.require(FabricService.class);
        RoleEndpoints endpoints = node.require(RoleEndpoints.class);
        NodeExits.watch(place.id(), hostDirectory(node).resolve("exits"), fabric::noteExit, node.machineClock());
        RoleEndpoints.Urls urls = (port, endpoint) -> url(node, port, endpoint);
        URI gateway = URI.create(urls.of("gateway", endpoints.gateway()));
        Optional<HostPort> relay = RelayPort.address(node);
        String workflowUrl = urls.of("workflow", endpoints.workflows());
        CloudIdentities identities = new CloudIdentities(node, endpoints);
        WorkflowAccess.Source hubs = node.require(WorkflowAccess.Source.class);
        StorageAccess ownAccount = endpoints.storageAccess(node.require(ConfiguredAccounts.class).home(), urls);
        RoleNetwork network = new RoleNetwork(relay.map(HostPort::toString).orElse(place.host()),
                relay.isPresent() ? LoopbackPort.HOST : place.bindHost(), gateway,
                (spec, storage) -> hubs.of(spec, storage.orElse(ownAccount),
                        spec.options().identity().managed() ? identities.root("workflow", endpoints.workflows()) : workflowUrl));
        ProjectResources projectResources = new CloudProjectResources(node, identities,
                (account, key) -> endpoints.storageAccess(new ConfiguredAccounts.Credential(account, key), urls));
        PurgedNames.watch(node);
        KillTimeoutWatch killTimeout = new KillTimeoutWatch(
                KillTimeoutWatch.timeoutMillis(node.config(), System.getenv(), ProcessHandle.current().pid()),
                node.warnings(), node.require(RunListener.class));
        ActorRef<NodeAgentProtocol.Command> agent = node.spawn(NodeAgent.create(
                HostSettings.of(node.config(), node.all(TrustFiles.class).stream().findAny()), place.id(),
                place.facts().faultDomain(), place.directory(), node.require(PackageSource.class),
                ownAccount, network,
                node.require(NodeServices.class).and(node.require(NodeServices.OfWorkflows.class)),
                killTimeout, disk(node, fabric), projectResources,
                node.all(SandboxNetworks.class).stream().findAny().orElse(SandboxNetworks.NONE),
                node.all(InstanceVolumes.class).stream().findAny().orElse(InstanceVolumes.NONE),
                node.all(ImageSource.class).stream().findAny()), "agent");
        if (relay.isPresent()) {
            node.provide(Hooks.DiagnosisTopic.class,
                    new Hooks.DiagnosisTopic(CertificateApi.EXPOSED_TOPIC, () -> exposed(node.system(), agent)));
        }
        // A trial leaves the node's network hub running, which a developer's machine is spared.
        if (!place.development()) {
            node.provide(Hooks.DiagnosisTopic.class,
                    new Hooks.DiagnosisTopic(SandboxTrial.TOPIC, () -> SandboxTrials.run(node, agent)));
        }
        node.provide(LocalAgent.class, new LocalAgent(agent));
        stopWithNode(node, agent, killTimeout);
    }

    /** Where TLS is required, roles speak plain HTTP only to their own node, on loopback. */
    private static String url(ServiceContext node, String port, HostPort endpoint) {
        int number = PortTable.named(port).orElseThrow().number(node.config());
        boolean own = node.place().hasRole(MemberFacts.EDGE) && endpoint.equals(new HostPort(node.place().host(), number));
        Optional<LoopbackPort> loopback = own ? node.require(ClientPorts.class).of(port).loopback() : Optional.empty();
        return loopback.map(plain -> ConnectionString.root("http", LoopbackPort.HOST, plain.number())).orElseGet(
                () -> ConnectionString.root(TlsMode.ofPort(node.config(), port).scheme(), endpoint.host(), endpoint.port()));
    }

    private static CertificateApi.Exposed exposed(ActorSystem<?> system, ActorRef<NodeAgentProtocol.Command> agent) {
        List<InstanceStatus> instances =
                Blocking.await(Asking.ask(agent, NodeAgentProtocol.Report::new, REPORT_TIMEOUT, system)).instances();
        return UncheckedIo.get(() -> {
            Set<Integer> ports = ExposedPorts.among(instances.stream().map(InstanceStatus::port).collect(Collectors.toSet()));
            return new CertificateApi.Exposed(instances.stream().filter(instance -> ports.contains(instance.port()))
                    .map(instance -> new CertificateApi.ExposedInstance(instance.key().toString(), instance.port())).toList());
        });
    }

    static Path hostDirectory(ServiceContext node) {
        return node.place().directory().resolve("host");
    }

    /** The reserve is the store's, also on a node that has no replicas. */
    private static DiskNeeds disk(ServiceContext node, FabricService fabric) {
        Path directory = hostDirectory(node);
        try {
            long reserveBytes = DiskCapacity.of(directory, StoreSettings.of(node.config())).reserveBytes();
            return new DiskNeeds(DataDisk.of(directory), reserveBytes, node.warnings(), fabric::noteFilledDisk,
                    node.require(WriteWatch.class));
        } catch (IOException e) {
            throw new NodeStartException("cannot use " + directory + ": " + e.getMessage());
        }
    }

    /** The instances begin to stop while other services still hand over. A node that was removed has nobody to hand over to. */
    private static void stopWithNode(
            ServiceContext node, ActorRef<NodeAgentProtocol.Command> agent, KillTimeoutWatch killTimeout) {
        CompletableFuture<Duration> handedOver = new CompletableFuture<>();
        CompletionStage<?> stopped =
                handedOver.thenCompose(timeout -> Asking.ask(agent, NodeAgent.StopAll::new, timeout, node.system()));
        node.onStop(StopStage.HAND_OVER, () -> {
            if (!node.stopsByPlan()) {
                handedOver.complete(STOP_TIMEOUT_WHEN_REMOVED);
                return handedOver;
            }
            killTimeout.logAtStop();
            return Asking.ask(agent, NodeAgent.HandOver::new, HAND_OVER_TIMEOUT, node.system())
                    .whenComplete((done, failure) -> handedOver.complete(STOP_TIMEOUT));
        });
        node.onStop(StopStage.STOP_PROGRAMS, () -> {
            // The stage before may have ended without the task above.
            handedOver.complete(STOP_TIMEOUT_WHEN_REMOVED);
            return stopped;
        });
    }
}
