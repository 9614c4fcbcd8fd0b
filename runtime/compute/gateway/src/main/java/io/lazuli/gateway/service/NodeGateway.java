package io.lazuli.gateway.service;

import com.typesafe.config.Config;
import io.lazuli.gateway.Gateway;
import io.lazuli.gateway.GatewayLocation;
import io.lazuli.gateway.GatewaySettings;
import io.lazuli.gateway.RequestObserver;
import io.lazuli.gateway.TrafficListener;
import io.lazuli.gateway.feed.CatalogCounters;
import io.lazuli.gateway.feed.CloudRequestLog;
import io.lazuli.gateway.feed.EdgeState;
import io.lazuli.gateway.feed.GatewayFeed;
import io.lazuli.gateway.routes.GatewayRoutes;
import io.lazuli.gateway.routes.GatewayView;
import io.lazuli.gateway.signin.Identities;
import io.lazuli.host.CloudDomain;
import io.lazuli.host.EntityShortcut;
import io.lazuli.host.WebRoleInfo;
import io.lazuli.host.WebUrls;
import io.lazuli.kernel.DevelopmentMode;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.BrowserSignIn;
import io.lazuli.security.identity.ManagedIdentities;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.NodePlace;
import io.lazuli.service.RelayPort;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.Steps;
import io.lazuli.service.StopStage;
import io.lazuli.service.usage.Meter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The gateway of an edge node, and what the management API sees of it. It listens when it knows the routes. */
public final class NodeGateway implements Service {

    private static final Port PORT = PortTable.GATEWAY;
    private static final long START_TIMEOUT_MILLIS = 60_000;

    @Override
    public Descriptor describe() {
        return Descriptor.named("gateway").onlyOn(MemberFacts.EDGE).at(Descriptor.Stage.FRONT).listeningOn(PORT)
                .metering("gateway", Meter.TRANSACTIONS, Meter.INGRESS, Meter.EGRESS);
    }

    @Override
    public void check(Config config) {
        GatewaySettings.of(config);
    }

    @Override
    public void start(ServiceContext node) {
        NodePlace own = node.place();
        int sharedPort = node.config().getInt("lazuli.ports.shared-gateway");
        // By this `lazuli up` tells its own nodes from others on the shared port.
        String process = Long.toString(sharedPort == 0 ? 0 : ProcessHandle.current().pid());
        GatewayLocation place =
                new GatewayLocation(own.id().value(), process, own.host(), own.bindHost(), PORT.number(node.config()),
                sharedPort, node.require(CloudDomain.class).name(), DevelopmentMode.isOpen(node.config()));
        EdgeState state = new EdgeState(own.id(), node::trafficObstacle);
        PortSecurity security = node.require(ClientPorts.class).of(PORT.name());
        Optional<GatewaySettings.Relays> relays = node.require(CloudTls.class).nodes()
                .map(tls -> new GatewaySettings.Relays(tls, RelayPort.address(node).orElseThrow().toString()));
        GatewaySettings settings = GatewaySettings.of(node.config(), security, relays);
        Gateway gateway = node.own(Steps.await(
                Gateway.start(settings, place, node.clock(), state::obstacle),
                START_TIMEOUT_MILLIS, "the gateway"));
        node.onStop(StopStage.HAND_OVER, () -> {
            state.leave();
            return CompletableFuture.completedStage(null);
        });
        node.onStop(StopStage.UNBIND, () -> gateway.stop(
                !state.hasInstances() && gateway.loads().stream().allMatch(load -> load.requests().held() == 0)));
        gateway.onTraffic(node.require(TrafficListener.class));
        gateway.observe(node.require(RequestObserver.class));
        gateway.shortcut(node.require(EntityShortcut.class));
        gateway.signIn(new Identities(
                node.require(Authenticator.class), node.require(BrowserSignIn.class), node.require(ManagedIdentities.class)));
        CatalogCounters catalogs = new CatalogCounters(node.system());
        node.spawn(GatewayFeed.create(gateway, state, node.warnings(), node::storeVoters, catalogs), "gateway");
        node.metrics("gateway", samples -> {
            DemandSamples.addTo(samples, gateway.loads());
            catalogs.addTo(samples);
        });
        node.provide(Hooks.KnownDrains.class, state::isDrained);
        GatewayView view = new View(node.system(), place, security.mode(), state);
        node.provide(Hooks.Withdraw.class, state::withdraw);
        node.provide(Hooks.RoutedHosts.class, gateway::hosts);
        node.provide(WebUrls.class, view::urls);
        node.routes(routes -> new GatewayRoutes(view).addTo(routes));
    }

    private record View(ActorSystem<?> system, GatewayLocation place, TlsMode tls, EdgeState state) implements GatewayView {

        @Override
        public Optional<String> obstacle() {
            return state.obstacle();
        }

        @Override
        public List<String> urls(WebRoleInfo role) {
            return new RoleUrls(place, tls).of(role);
        }

        @Override
        public CompletionStage<CloudRequestLog.Page> requests(String deployment, Map<String, Long> afterSequences, int maxEach) {
            return CloudRequestLog.read(system, deployment, afterSequences, maxEach);
        }
    }
}
