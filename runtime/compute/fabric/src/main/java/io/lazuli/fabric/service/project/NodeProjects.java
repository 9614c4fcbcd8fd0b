package io.lazuli.fabric.service.project;

import io.lazuli.api.Caller;
import io.lazuli.api.access.IsolationApi;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.image.ImageNodes;
import io.lazuli.api.network.NetworkApi;
import io.lazuli.fabric.account.AccountOwners;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.ImageAccess;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.fabric.routes.NetworkRoutes;
import io.lazuli.fabric.routes.ProjectRoutes;
import io.lazuli.fabric.service.ComputeNodes;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeLookup;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.IsolationGaps;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.databases.DatabaseOwners;
import io.lazuli.service.identity.LivingDeployments;
import io.lazuli.service.network.NetworkPolicy;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.Departure;
import io.lazuli.service.projects.DeploymentAccounts;
import io.lazuli.service.projects.Ownership;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.service.projects.Projects;
import io.lazuli.service.projects.StorageGauge;
import io.lazuli.service.projects.StorageQuotas;
import io.lazuli.spec.web.CloudDomain;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/** The projects of the cloud. */
public final class NodeProjects implements Service {

    private static final Duration UPKEEP_INTERVAL = Duration.ofSeconds(5);
    private static final Duration SURVEY_INTERVAL = Duration.ofSeconds(15);

    @Override
    public Descriptor describe() {
        return Descriptor.named("projects")
                .storing(RowKind.documents(ProjectTable.DOCUMENT, new RowKind.BackedUp(ItemKind.PROJECT)),
                        RowKind.documents(StoredProjects.UPLOADS, new RowKind.Transient("a client sends its package again")))
                .backingUp(ItemKind.PROJECT, ItemKind.NETWORK);
    }

    @Override
    public void start(ServiceContext node) {
        FabricService fabric = node.require(FabricService.class);
        CloudProjects projects = new CloudProjects(node.require(StoredProjects.class), fabric, node.require(AccountOwners.class),
                node.require(DatabaseOwners.class), node.require(ConfiguredAccounts.class).home().account(),
                new VolumeLookup(node.all(VolumeCatalog.class).stream().findFirst(), node.blocking()),
                () -> node.all(StorageGauge.class));
        ComputeNodes nodes = new ComputeNodes(node.system());
        NetworkMarker marker = new NetworkMarker(node, projects.stored());
        NetworkSupport networks = new NetworkSupport(node, nodes, marker);
        ProjectChanges changes = new ProjectChanges(projects, nodes, new AccountContents(node), IsolationGaps.of(node), networks);
        WildcardGrants wildcards =
                new WildcardGrants(projects.stored(), fabric::customHosts, node.require(CloudDomain.class).name());
        ProjectReconciler reconciler = new ProjectReconciler(changes);
        node.provide(Projects.class, projects);
        node.provide(NetworkPolicy.Source.class, () -> projects.stored().read().thenApply(ProjectTable::networkPolicy));
        node.provide(ProjectData.class, new PortSharing(projects));
        node.provide(DeploymentAccounts.class, new EntityAccounts(fabric));
        node.provide(LivingDeployments.class, fabric::living);
        node.repeat(
                new Periodic.OnLeader("project-upkeep", UPKEEP_INTERVAL, FormatLevel.TEAMS, reconciler::run, reconciler::resign));
        node.provide(Hooks.GrowthCheck.class, marker);
        node.repeat(new Periodic.OnEveryNode("network-marker", UPKEEP_INTERVAL, marker::refresh));
        node.provide(Hooks.DiagnosisTopic.class,
                new Hooks.DiagnosisTopic(NetworkApi.TOPIC, () -> NetworkFindings.of(projects, networks)));
        node.provide(Hooks.DiagnosisTopic.class,
                new Hooks.DiagnosisTopic(ImageNodes.TOPIC, () -> ImageNodeSurvey.of(projects, node.system())));
        node.provide(Hooks.DiagnosisTopic.class, new Hooks.DiagnosisTopic(
                IsolationApi.WILDCARDS_TOPIC, () -> new IsolationApi.Findings(Blocking.await(wildcards.findings()))));
        node.metrics("projects", reconciler::sample);
        offerStorageQuotas(node, projects);
        node.backup(ItemKind.PROJECT, new ProjectTransfer(projects, changes, wildcards));
        node.backup(ItemKind.NETWORK, new CloudNetworkTransfer(projects, networks));
        node.routes(routes -> {
            routes.findOwnersBy(() -> projects.ownership().thenApply(Ownership::projects));
            Moves moves = new Moves(projects, () -> node.all(Departure.class), node.require(ImageAccess.class));
            new ProjectRoutes(new ClusterProjectService(projects, changes, moves, wildcards, Caller.ADMIN)).addTo(routes);
            new NetworkRoutes(new ClusterNetworkService(projects, networks, Caller.ADMIN)).addTo(routes);
        });
    }

    private static void offerStorageQuotas(ServiceContext node, CloudProjects projects) {
        node.provide(StorageQuotas.Source.class, name -> projects.stored().read()
                .thenApply(table -> table.find(name).map(ProjectEntry::storage).orElse(StorageQuotas.NONE)));
        AtomicReference<StorageSurvey> last = new AtomicReference<>(StorageSurvey.NONE);
        node.repeat(new Periodic.OnLeader("project-storage", SURVEY_INTERVAL, FormatLevel.SHARES,
                () -> last.set(StorageSurvey.of(Blocking.await(projects.table()).listed(), projects.gauges().get())),
                () -> last.set(StorageSurvey.NONE)));
        node.metrics("project-storage", samples -> last.get().sample(samples));
    }
}
