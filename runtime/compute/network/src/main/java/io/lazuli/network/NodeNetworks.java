package io.lazuli.network;

import com.typesafe.config.Config;
import io.lazuli.gateway.PrivateGateway;
import io.lazuli.gateway.service.ImageRelay;
import io.lazuli.host.network.SandboxNetworks;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.net.client.SandboxEgress;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.relay.SandboxConnector;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** The networks of a compute node's sandboxes. It has no process until a project or an image needs one. */
public final class NodeNetworks implements Service {

    private static final Duration RECONCILE_INTERVAL = Duration.ofSeconds(2);

    @Override
    public Descriptor describe() {
        return Descriptor.named("networks").onlyOn(MemberFacts.COMPUTE);
    }

    @Override
    public void check(Config config) {
        NetworkSettings.of(config);
    }

    @Override
    public void start(ServiceContext node) {
        NetworkSettings settings = NetworkSettings.of(node.config());
        NodeEndpoints endpoints = new NodeEndpoints(node);
        Surroundings surroundings = new Surroundings(settings, () -> node.require(PrivateGateway.class),
                endpoints.gatewayInside(), new InstanceConnector(settings.range()),
                node.require(ClientPorts.class).descriptors(), new LongAdder(), node.machineClock());
        ImageRelay relay = node.own(new ImageRelay(node, surroundings.connector().toImages()));
        RouterNetworks networks = new RouterNetworks(node, surroundings, endpoints, relay);
        node.provide(SandboxNetworks.class, networks);
        node.provide(SandboxConnector.class, surroundings.connector());
        node.provide(SandboxEgress.class, sandbox -> networks.router().flatMap(router -> router.links().stream()
                .filter(link -> link.caller.address().equals(sandbox)).findAny()
                .flatMap(link -> router.reach().egressOf(link.caller))));
        node.repeat(new Periodic.OnEveryNode("network-rules", RECONCILE_INTERVAL, networks::reconcile));
        node.metrics("networks", samples -> {
            List<SandboxLink> links = networks.router().map(SandboxRouter::links).orElse(List.of());
            samples.flag("lazuli.network.problem", "Whether the node cannot make a network that a project needs",
                    !networks.problem().isEmpty());
            samples.gauge("lazuli.network.sandboxes", "Sandboxes with a network of their own", links.size());
            samples.gauge("lazuli.network.connections", "Open connections of those to the cloud and its roles",
                    links.stream().mapToInt(link -> link.connections.size()).sum());
            samples.counter("lazuli.network.refusals", "Such connections that the node has refused",
                    surroundings.refusals().doubleValue());
        });
    }
}
