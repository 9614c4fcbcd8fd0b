package io.lazuli.monitor;

import io.lazuli.api.monitor.HubFacts;
import io.lazuli.cluster.CloudView;
import io.lazuli.cluster.ClusterView;
import io.lazuli.cluster.PeerPorts;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.NodeUses;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.files.AdminToken;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.monitor.diagnosis.DiagnosisOperations;
import io.lazuli.monitor.diagnosis.DiagnosisRoutes;
import io.lazuli.monitor.diagnosis.Informant;
import io.lazuli.monitor.diagnosis.Informants;
import io.lazuli.monitor.diagnosis.NodeAnswers;
import io.lazuli.monitor.diagnosis.NodeReport;
import io.lazuli.monitor.diagnosis.NodeVitals;
import io.lazuli.monitor.diagnosis.RecentErrors;
import io.lazuli.monitor.metrics.Monitoring;
import io.lazuli.monitor.status.StatusRoutes;
import io.lazuli.monitor.status.VirtualIpSurvey;
import io.lazuli.monitor.troubles.RestartHistory;
import io.lazuli.monitor.troubles.SharedReading;
import io.lazuli.monitor.troubles.TroubleRoutes;
import io.lazuli.monitor.troubles.TroubleSamples;
import io.lazuli.monitor.troubles.TroubleSurvey;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.CloudAddresses;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.Projects;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Shows the status and the troubles of the cloud, and answers what {@code lazuli doctor} and the console ask about a node. */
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
        report.follow(node.require(AdminToken.class));
        node.afterAllStarted(() -> node.all(Hooks.DiagnosisTopic.class).forEach(report::add));
        Informants informants = new Informants(node.system(), id, node.spawn(Informant.create(id, report), "informant"));
        node.provide(DiagnosisOperations.class, informants);
        ClusterView view = node.require(ClusterView.class);
        node.provide(Hooks.CloudNodes.class, () -> StatusRoutes.nodesOf(view));
        serveVitals(node, monitoring, report);
        TroubleSurvey troubles = troubleSurvey(node, () -> vitals(node, view, informants));
        node.provide(TroubleSurvey.class, troubles);
        node.metrics("troubles",
                new TroubleSamples(troubles, node::leadsStore, node.config().getInt("lazuli.metrics.max-names")));
        Optional<VirtualIpSurvey> virtualIp = StandardPorts.of(node.config()).flatMap(StandardPorts::virtualIp)
                .map(address -> new VirtualIpSurvey(address.getHostAddress(), informants));
        virtualIp.ifPresent(survey ->
                node.repeat(survey.watch(node.require(Hooks.CloudNodes.class), node.warnings(), FormatLevel.STANDARD_PORTS)));
        StatusRoutes status = new StatusRoutes(view, informants, node.require(FabricService.class), NodeUses.of(node.system()),
                node.require(Hooks.RecentPlacement.class), CloudAddresses.of(node.config()), virtualIp);
        node.provide(Hooks.CloudState.class,
                new Hooks.CloudState(status::status, () -> view.readiness().thenApply(CloudView.Readiness::serves)));
        node.routes(routes -> {
            new TroubleRoutes(new SharedReading<>(() -> troubles.all().troubles(), node.blocking(), node.machineClock()))
                    .addTo(routes);
            status.addTo(routes);
            new DiagnosisRoutes(informants).addTo(routes);
        });
    }

    private static void serveVitals(ServiceContext node, Monitoring monitoring, NodeReport report) {
        RecentErrors errors = new RecentErrors();
        if (node.place().hasRole(MemberFacts.EDGE)) {
            node.repeat(new Periodic.OnEveryNode(
                    "recent-errors", RecentErrors.INTERVAL, () -> errors.sample(monitoring.roleRequests())));
        }
        report.add(new Hooks.DiagnosisTopic(NodeVitals.TOPIC, () -> new NodeVitals(report.fillingDisks(), errors.read())));
    }

    private static CompletionStage<Map<String, NodeVitals>> vitals(ServiceContext node, ClusterView view, Informants informants) {
        return !node.formatLevel().hasReached(FormatLevel.ALERTS) ? CompletableFuture.completedStage(Map.of())
                : view.nodes().thenCompose(all -> NodeAnswers.ask(informants,
                        all.stream().filter(one -> one.state().equals("up")).map(CloudView.NodeStatus::id).toList(),
                        NodeVitals.TOPIC, NodeVitals.class));
    }

    private static TroubleSurvey troubleSurvey(ServiceContext node, Supplier<CompletionStage<Map<String, NodeVitals>>> vitals) {
        Supplier<HubFacts> hubs = () -> node.all(Hooks.DiagnosisTopic.class).stream()
                .filter(topic -> topic.name().equals(HubFacts.TOPIC)).findAny().map(topic -> (HubFacts) topic.answer().get())
                .orElseGet(() -> new HubFacts(0, 0, 0, List.of()));
        return new TroubleSurvey(node.require(FabricService.class), node.rows(), node.require(Projects.class),
                node.require(ConfiguredAccounts.class).home().account(),
                new SharedReading<>(hubs, node.blocking(), node.machineClock()), node.require(Hooks.DatabaseStates.class),
                () -> node.all(Hooks.TroubleSource.class), vitals, new RestartHistory(), node.clock());
    }
}
