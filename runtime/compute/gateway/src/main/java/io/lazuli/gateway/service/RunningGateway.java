package io.lazuli.gateway.service;

import io.lazuli.gateway.Gateway;
import io.lazuli.gateway.GatewayLocation;
import io.lazuli.gateway.GatewaySettings;
import io.lazuli.gateway.RequestObserver;
import io.lazuli.gateway.TrafficListener;
import io.lazuli.gateway.feed.CatalogCounters;
import io.lazuli.gateway.feed.EdgeState;
import io.lazuli.gateway.feed.GatewayFeed;
import io.lazuli.gateway.feed.PublicPortBinder;
import io.lazuli.gateway.signin.Identities;
import io.lazuli.kernel.DevelopmentMode;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.BrowserSignIn;
import io.lazuli.security.identity.ManagedIdentities;
import io.lazuli.service.NodePlace;
import io.lazuli.service.RelayPort;
import io.lazuli.service.Samples;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.Steps;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.service.usage.UsageSink;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.web.CloudDomain;
import io.lazuli.spec.web.EntityShortcut;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The gateway of a node, connected with the node's other services. That of a node that is no edge has no listeners. */
record RunningGateway(Gateway gateway, GatewayLocation place, EdgeState state, CatalogCounters catalogs) {

    /** The resource under which TCP ports are metered. */
    static final String PORTS_RESOURCE = "ports";

    private static final long START_TIMEOUT_MILLIS = 60_000;

    /** It blocks. The caller must close the gateway. */
    static RunningGateway start(ServiceContext node, PortSecurity security) {
        NodePlace own = node.place();
        int sharedPort = node.config().getInt("lazuli.ports.shared-gateway");
        // By this `lazuli up` tells its own nodes from others on the shared port.
        String process = Long.toString(sharedPort == 0 ? 0 : ProcessHandle.current().pid());
        GatewayLocation place = new GatewayLocation(
                own.id().value(), process, own.host(), own.bindHost(), PortTable.GATEWAY.number(node.config()), sharedPort,
                node.require(CloudDomain.class).name(), DevelopmentMode.isOpen(node.config()));
        EdgeState state = new EdgeState(own.id(), node::trafficObstacle);
        Optional<GatewaySettings.Relays> relays = node.require(CloudTls.class).nodes()
                .map(tls -> new GatewaySettings.Relays(tls, RelayPort.address(node).orElseThrow().toString()));
        GatewaySettings settings = GatewaySettings.of(node.config(), security, relays);
        Gateway gateway =
                Steps.await(Gateway.start(settings, place, node.clock(), state::obstacle), START_TIMEOUT_MILLIS, "the gateway");
        try {
            connectServices(node, gateway);
            gateway.answerMajorityProbeBy(state::hasMajority);
            CatalogCounters catalogs = new CatalogCounters(node.system());
            Optional<Runnable> binder = !own.hasRole(MemberFacts.EDGE) ? Optional.empty() : Optional.of(
                    new PublicPortBinder(gateway.publicPorts(), new PortSurroundings(node), node.warnings()).on(node.blocking()));
            node.spawn(GatewayFeed.create(gateway, state, node.warnings(), node::storeVoters, catalogs, binder), "gateway");
            return new RunningGateway(gateway, place, state, catalogs);
        } catch (RuntimeException e) {
            gateway.close();
            throw e;
        }
    }

    private static void connectServices(ServiceContext node, Gateway gateway) {
        UsageSink usage = node.require(UsageSink.class);
        gateway.onPortTraffic((deployment, connections, bytesIn, bytesOut) -> {
            Owner owner = Owner.deployment(deployment);
            usage.add(new UsageKey(owner, Meter.TRANSACTIONS, PORTS_RESOURCE, ""), connections);
            usage.add(new UsageKey(owner, Meter.INGRESS, PORTS_RESOURCE, ""), bytesIn);
            usage.add(new UsageKey(owner, Meter.EGRESS, PORTS_RESOURCE, ""), bytesOut);
        });
        gateway.onTraffic(node.require(TrafficListener.class));
        gateway.observe(node.require(RequestObserver.class));
        gateway.shortcut(node.require(EntityShortcut.class));
        gateway.signIn(new Identities(
                node.require(Authenticator.class), node.require(BrowserSignIn.class), node.require(ManagedIdentities.class)));
        gateway.readPagesFrom(node.require(PackageSource.class)::page);
        gateway.readPasswordsFrom(node.require(SecretValues.class));
        gateway.reachSandboxesBy(NodeRelay.sandboxesOf(node));
    }

    /** The sandboxes of the node have ended by now. */
    CompletionStage<Void> stop() {
        return gateway.stop(!state.hasInstances() && gateway.loads().stream().allMatch(load -> load.requests().held() == 0));
    }

    void addTo(Samples samples) {
        DemandSamples.addTo(samples, gateway.loads());
        catalogs.addTo(samples);
        gateway.addPortSamples(samples);
        gateway.addVisitSamples(samples);
    }
}
