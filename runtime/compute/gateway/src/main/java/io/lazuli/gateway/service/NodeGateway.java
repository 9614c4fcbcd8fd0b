package io.lazuli.gateway.service;

import com.typesafe.config.Config;
import io.lazuli.api.fabric.TrafficSurvey;
import io.lazuli.gateway.Gateway;
import io.lazuli.gateway.GatewaySettings;
import io.lazuli.gateway.address.VirtualAddress;
import io.lazuli.gateway.feed.CloudRequestLog;
import io.lazuli.gateway.feed.CloudTrafficSurvey;
import io.lazuli.gateway.feed.EdgeState;
import io.lazuli.gateway.ingress.Ingress;
import io.lazuli.gateway.routes.GatewayRoutes;
import io.lazuli.gateway.routes.GatewayView;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import io.lazuli.service.network.PortTunnels;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.usage.Meter;
import io.lazuli.spec.web.WebRoleInfo;
import io.lazuli.spec.web.WebUrls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** The gateway of an edge node, and what the management API sees of it. It listens when it knows the routes. */
public final class NodeGateway implements Service {

    private static final Port PORT = PortTable.GATEWAY;
    private static final String ACME_DIRECTORY = "lazuli.tls.acme.directory";
    private static final String INGRESS_WARNING = "ingress-port";
    private static final Duration BIND_RETRY_INTERVAL = Duration.ofSeconds(2);

    @Override
    public Descriptor describe() {
        return Descriptor.named("gateway").onlyOn(MemberFacts.EDGE).at(Descriptor.Stage.FRONT).listeningOn(PORT)
                .storing(VirtualAddress.ROWS)
                .metering("gateway", Meter.TRANSACTIONS, Meter.INGRESS, Meter.EGRESS)
                .metering(RunningGateway.PORTS_RESOURCE, Meter.TRANSACTIONS, Meter.INGRESS, Meter.EGRESS);
    }

    @Override
    public void check(Config config) {
        GatewaySettings.of(config);
        StandardPorts.of(config).ifPresent(any -> StandardPorts.ingressPort(config));
    }

    @Override
    public void start(ServiceContext node) {
        PortSecurity security = node.require(ClientPorts.class).of(PORT.name());
        RunningGateway running = RunningGateway.start(node, security);
        Gateway gateway = node.own(running.gateway());
        EdgeState state = running.state();
        node.onStop(StopStage.HAND_OVER, () -> {
            state.leave();
            return CompletableFuture.completedStage(null);
        });
        node.onStop(StopStage.UNBIND, running::stop);
        node.metrics("gateway", running::addTo);
        node.provide(RunningGateway.class, running);
        node.provide(PortTunnels.class, gateway.tunnels());
        node.provide(Hooks.KnownDrains.class, state::isDrained);
        Optional<StandardPorts> standard = StandardPorts.of(node.config());
        standard.ifPresent(ports -> openIngress(node, gateway, ports));
        standard.ifPresent(ports -> VirtualAddress.start(node, ports.virtualIp(), gateway, state));
        boolean hasPublicCertificates = standard.isPresent() && !node.config().getString(ACME_DIRECTORY).isBlank();
        GatewayView view = new View(node.system(),
                new RoleUrls(running.place(), hasPublicCertificates ? TlsMode.REQUIRED : security.mode(), standard), state);
        node.provide(Hooks.Withdraw.class, state::withdraw);
        node.provide(Hooks.GatewayOpened.class, new Hooks.GatewayOpened(state.opened()));
        node.provide(Hooks.RoutedHosts.class, gateway::hosts);
        node.provide(Hooks.TlsPortHosts.class, gateway::tlsPortHosts);
        node.require(CloudTls.class).certificates().useRoutes(gateway::hosts);
        node.provide(TrafficSurvey.class, new CloudTrafficSurvey(node.system()));
        node.provide(WebUrls.class, view::urls);
        node.routes(routes -> new GatewayRoutes(view).addTo(routes));
    }

    /** The port is bound before the node runs a role, so that no role can take it. */
    private static void openIngress(ServiceContext node, Gateway gateway, StandardPorts ports) {
        Config config = node.config();
        Map<Port, Integer> numbers = Stream.of(PortTable.BLOB, PortTable.QUEUE, PortTable.TABLE, PortTable.ADMIN,
                PortTable.IDENTITY, PortTable.WEBDAV).collect(Collectors.toMap(port -> port, port -> port.number(config)));
        Ingress.Settings settings = new Ingress.Settings(ports, StandardPorts.ingressPort(config), numbers::get);
        if (!bindIngress(node, gateway, settings)) {
            node.repeat(
                    new Periodic.OnEveryNode(INGRESS_WARNING, BIND_RETRY_INTERVAL, () -> bindIngress(node, gateway, settings)));
        }
    }

    private static boolean bindIngress(ServiceContext node, Gateway gateway, Ingress.Settings settings) {
        try {
            Blocking.await(gateway.listenForStandardPorts(settings));
            node.warnings().clear(INGRESS_WARNING);
            return true;
        } catch (RuntimeException e) {
            node.warnings().raise(INGRESS_WARNING, node.place().id().value() + " does not serve the ports 80 and 443: "
                    + Failures.cause(e).getMessage() + "; the node keeps trying");
            return false;
        }
    }

    private record View(ActorSystem<?> system, RoleUrls roleUrls, EdgeState state) implements GatewayView {

        @Override
        public Optional<String> obstacle() {
            return state.obstacle();
        }

        @Override
        public List<String> urls(WebRoleInfo role) {
            return roleUrls.of(role);
        }

        @Override
        public CompletionStage<CloudRequestLog.Page> requests(String deployment, Map<String, Long> afterSequences, int maxEach) {
            return CloudRequestLog.read(system, deployment, afterSequences, maxEach);
        }
    }
}
