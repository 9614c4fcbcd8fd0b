package io.lazuli.gateway.service;

import io.lazuli.gateway.GatewaySettings;
import io.lazuli.gateway.NativeLoops;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.PortSettings;
import io.lazuli.net.relay.PortRelay;
import io.lazuli.net.relay.SandboxConnector;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.service.Descriptor;
import io.lazuli.service.RelayPort;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.Steps;
import io.lazuli.service.StopStage;
import io.vertx.core.Vertx;

/** The relay to the instances of a compute node. Only nodes that speak TLS with each other run it. */
public final class NodeRelay implements Service {

    private static final long BIND_TIMEOUT_MILLIS = 10_000;

    @Override
    public Descriptor describe() {
        return Descriptor.named("relay").onlyOn(MemberFacts.COMPUTE).listeningOn(RelayPort.PORT);
    }

    @Override
    public void start(ServiceContext node) {
        RelayPort.address(node).ifPresent(address -> {
            PortSettings ports = PortSettings.of(node.config());
            Vertx loops = NativeLoops.create(GatewaySettings.of(node.config()).eventLoops());
            node.own(() -> NativeLoops.close(loops));
            PortRelay relay = new PortRelay("instances", loops, node.require(CloudTls.class).nodes().orElseThrow(),
                    new HostPort(node.place().bindHost(), address.port()), port -> port >= ports.first() && port <= ports.last(),
                    sandboxesOf(node));
            Steps.await(relay.listen(), BIND_TIMEOUT_MILLIS, "the relay at lazuli.ports.instances");
            node.onStop(StopStage.UNBIND, relay::stop);
        });
    }

    /** Looks the connector up at each use, so its service may start later. */
    static SandboxConnector sandboxesOf(ServiceContext node) {
        return (loop, deployment, instancePort, port) -> node.all(SandboxConnector.class).stream().findFirst()
                .orElse(SandboxConnector.NONE).connect(loop, deployment, instancePort, port);
    }
}
