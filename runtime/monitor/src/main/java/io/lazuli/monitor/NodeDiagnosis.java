package io.lazuli.monitor;

import io.lazuli.monitor.diagnosis.NodeReport;
import io.lazuli.monitor.diagnosis.Informant;
import io.lazuli.monitor.diagnosis.Informants;
import io.lazuli.monitor.diagnosis.DiagnosisRoutes;
import io.lazuli.cluster.ClusterView;
import io.lazuli.cluster.PeerPorts;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.monitor.metrics.Monitoring;
import io.lazuli.monitor.status.StatusRoutes;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;

/** Shows the status of the cloud, and answers what {@code lazuli doctor} and the console ask about this node. */
public final class NodeDiagnosis implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("diagnosis");
    }

    @Override
    public void start(ServiceContext node) {
        String id = node.place().id().value();
        Monitoring monitoring = node.require(Monitoring.class);
        NodeReport report = new NodeReport(node.config(), node.place().directory(), node.machineClock(),
                node.require(PeerPorts.class), monitoring::scrape, monitoring::load);
        node.afterAllStarted(() -> node.all(Hooks.DiagnosisTopic.class).forEach(report::add));
        Informants informants = new Informants(node.system(), id, node.spawn(Informant.create(id, report), "informant"));
        ClusterView view = node.require(ClusterView.class);
        node.provide(Hooks.CloudNodes.class, () -> StatusRoutes.nodesOf(view));
        node.routes(routes -> {
            new StatusRoutes(view, informants, node.require(FabricService.class)).addTo(routes);
            new DiagnosisRoutes(informants).addTo(routes);
        });
    }
}
