package io.lazuli.gateway.service;

import io.lazuli.gateway.PrivateGateway;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Serves the calls of a compute node's sandboxes. An edge node uses its gateway, and any other starts one at first need. */
public final class NodePrivateGateway implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("private-gateway").onlyOn(MemberFacts.COMPUTE).at(Descriptor.Stage.FRONT);
    }

    @Override
    public void start(ServiceContext node) {
        if (node.place().hasRole(MemberFacts.EDGE)) {
            RunningGateway ofEdge = node.require(RunningGateway.class);
            LazyGateway gateway = new LazyGateway(() -> CompletableFuture.completedFuture(ofEdge));
            gateway.activate();
            node.provide(PrivateGateway.class, gateway);
            return;
        }
        PortSecurity plain = new PortSecurity(TlsMode.OFF, Optional.empty(), node.require(CloudTls.class).settings().limits(),
                Optional.empty(), node.require(ClientPorts.class).descriptors());
        LazyGateway gateway = node.own(
                new LazyGateway(() -> CompletableFuture.supplyAsync(() -> RunningGateway.start(node, plain), node.blocking())));
        node.onStop(StopStage.UNBIND,
                () -> gateway.running().map(RunningGateway::stop).orElse(CompletableFuture.completedStage(null)));
        node.metrics("gateway", samples -> gateway.running().ifPresent(running -> running.addTo(samples)));
        node.provide(PrivateGateway.class, gateway);
    }
}
