package io.lazuli.monitor.metrics;

import com.typesafe.config.Config;
import io.lazuli.admin.MetricsEndpoint;
import io.lazuli.fabric.service.LocalAgent;
import io.lazuli.gateway.RequestObserver;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.files.AdminToken;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.NodePlace;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.Steps;
import io.lazuli.storage.chunk.node.ChunkNode;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.store.local.StoreNode;
import io.vertx.core.Vertx;
import java.util.OptionalInt;

/** Metrics, traces and the log of slow requests. It starts before other listeners, so that it also sees what they refuse. */
public final class NodeMonitoring implements Service {

    private static final long BIND_TIMEOUT_MILLIS = 60_000;

    @Override
    public Descriptor describe() {
        return Descriptor.named("monitoring");
    }

    @Override
    public void check(Config config) {
        MonitoringSettings.of(config);
    }

    @Override
    public void start(ServiceContext node) {
        NodePlace place = node.place();
        AdminToken adminToken = node.require(AdminToken.class);
        Monitoring monitoring = node.own(new Monitoring(
                node.config(), place.cloudName(), place.id(), node.require(ClientPorts.class).of("metrics"), node.clock(),
                () -> adminToken.get().orElse("")));
        monitoring.watchCluster(node.system(), node.warnings());
        if (place.hasRole(MemberFacts.STORAGE)) {
            monitoring.watchStorage(node.system(), node.require(StoreNode.class), node.require(ChunkNode.class), node.rows());
        }
        node.provide(Monitoring.class, monitoring);
        node.provide(RequestListener.class, monitoring.storageRequests());
        node.provide(RequestObserver.class, monitoring.gatewayRequests());
        node.provide(MetricsEndpoint.class, monitoring.endpoint());

        OptionalInt adminPort =
                place.hasRole(MemberFacts.EDGE) ? OptionalInt.of(node.config().getInt("lazuli.ports.admin"))
                        : OptionalInt.empty();
        int clusterPort = node.config().getInt("lazuli.ports.cluster");
        Steps.await(monitoring.listen(node.require(Vertx.class), place.bindHost(), adminPort, clusterPort), BIND_TIMEOUT_MILLIS,
                "the metrics at lazuli.ports.metrics");
        node.afterAllStarted(() -> {
            node.all(LocalAgent.class).forEach(agent -> monitoring.watchInstances(node.system(), agent.actor()));
            node.all(Hooks.MetricSource.class).forEach(monitoring::watch);
        });
    }
}
