package io.lazuli.monitor.charts;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.service.LocalAgent;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.monitor.diagnosis.DiagnosisOperations;
import io.lazuli.monitor.metrics.Monitoring;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeUse;
import io.lazuli.storage.model.PartitionKind;
import java.time.Duration;
import java.util.List;

/** The past of the main figures. Every node counts, the leader of group 0 records, and every edge node shows it. */
public final class NodeCharts implements Service {

    /** Shorter than the recorder waits, so that a busy agent does not cost the node's requests. */
    private static final Duration AGENT_TIMEOUT = Duration.ofMillis(CloudReader.ANSWER_TIMEOUT_MILLIS / 2);

    @Override
    public Descriptor describe() {
        return Descriptor.named("charts").storing(RowKind.notBackedUp(PartitionKind.JOURNAL, StoredCharts.PARTITION.name(),
                RowKind.Lifetime.CLOUD, "charts are the past of one cloud"));
    }

    @Override
    public void start(ServiceContext node) {
        Monitoring monitoring = node.require(Monitoring.class);
        node.provide(Hooks.DiagnosisTopic.class, new Hooks.DiagnosisTopic(NodeReading.TOPIC, () -> new NodeReading(
                node.place().hasRole(MemberFacts.EDGE), monitoring.load(node.place().directory()), monitoring.roleRequests(),
                NodeReading.byRole(uses(node)))));
        StoredCharts charts = new StoredCharts(node.rows());
        FabricService fabric = node.require(FabricService.class);
        if (node.place().hasRole(MemberFacts.STORAGE)) {
            CloudReader reader = new CloudReader(node.require(DiagnosisOperations.class), fabric, node.rows(),
                    node.require(ConfiguredAccounts.class).home().account(), node.clock());
            node.repeat(new ChartRecorder(charts, reader::read, node::leadsStore, node.clock()).task());
        }
        node.routes(routes -> new ChartRoutes(node.rows(), fabric, node.formatLevel(), node.clock()).addTo(routes));
    }

    private static List<NodeUse.InstanceUse> uses(ServiceContext node) {
        return node.all(LocalAgent.class).stream()
                .map(agent -> Asking.<NodeAgentProtocol.Command, NodeUse>ask(
                        agent.actor(), NodeAgentProtocol.ReadUse::new, AGENT_TIMEOUT, node.system()))
                .flatMap(answer -> CloudReader.inTime("the instances' use", answer).join().stream())
                .flatMap(use -> use.instances().stream()).toList();
    }
}
