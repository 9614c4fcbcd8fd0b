package io.lazuli.fabric.service;

import com.typesafe.config.Config;
import io.lazuli.api.ApiJson;
import io.lazuli.api.access.IsolationApi;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.fabric.TrafficSurvey;
import io.lazuli.fabric.Fabric;
import io.lazuli.fabric.api.Backlogs;
import io.lazuli.fabric.api.BuildResults;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricSettings;
import io.lazuli.fabric.api.ImageAccess;
import io.lazuli.fabric.api.NodeUses;
import io.lazuli.fabric.api.Tenure;
import io.lazuli.fabric.api.Work;
import io.lazuli.fabric.backup.DeploymentTransfer;
import io.lazuli.fabric.backup.ImageContents;
import io.lazuli.fabric.controller.RebalanceSettings;
import io.lazuli.fabric.packages.StoredPackages;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.fabric.routes.DeploymentRoutes;
import io.lazuli.fabric.routes.DrainRoutes;
import io.lazuli.fabric.routes.JobRoutes;
import io.lazuli.fabric.routes.PackageRoutes;
import io.lazuli.fabric.routes.RebalanceRoutes;
import io.lazuli.fabric.routes.TrafficRoutes;
import io.lazuli.fabric.routes.UpdateRoutes;
import io.lazuli.fabric.service.blobs.CloudBlobFeeds;
import io.lazuli.fabric.service.blobs.FeedSettings;
import io.lazuli.fabric.state.RoleState;
import io.lazuli.fabric.volume.FrozenVolumes;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeDisposal;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.identity.ManagedIdentities;
import io.lazuli.service.CloudAddresses;
import io.lazuli.service.DeploymentInstances;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.ReservedHosts;
import io.lazuli.service.RowKind;
import io.lazuli.service.RowKind.Lifetime;
import io.lazuli.service.Salvage;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.UploadDirectory;
import io.lazuli.service.databases.DatabaseBindings;
import io.lazuli.service.databases.DatabaseUsers;
import io.lazuli.service.identity.DeploymentSites;
import io.lazuli.service.identity.SignInGroups;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.spec.web.CloudDomain;
import io.lazuli.spec.web.WebUrls;
import io.lazuli.storage.journal.LostJournals;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.store.LeaderBoard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Deployments: their packages, their controller, and the state of their actors and entities. */
public final class NodeFabric implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("fabric")
                .storing(
                        RowKind.backedUp(PartitionKind.PACKAGE, "", Lifetime.DEPLOYMENT, ItemKind.DEPLOYMENT),
                        // What roles store. Below format level 6 they chose any name; the rows of this kind lead to those.
                        RowKind.backedUp(PartitionKind.JOURNAL, "sha256:", Lifetime.DEPLOYMENT, ItemKind.DEPLOYMENT),
                        // The journal of a name outlives its deployment, because revisions must never repeat.
                        RowKind.backedUp(PartitionKind.JOURNAL, "deployment|", Lifetime.CLOUD, ItemKind.DEPLOYMENT),
                        RowKind.notBackedUp(PartitionKind.JOURNAL, "jobs|", Lifetime.CLOUD, "runs are the past of one cloud"),
                        RowKind.notBackedUp(
                                PartitionKind.JOURNAL, "fabric|controller", Lifetime.CLOUD, "a restore deploys each name again"),
                        CloudBlobFeeds.ROWS)
                .backingUp(ItemKind.DEPLOYMENT);
    }

    @Override
    public void check(Config config) {
        FabricSettings.of(config);
        RebalanceSettings.of(config);
        FeedSettings.of(config);
    }

    @Override
    public void start(ServiceContext node) {
        LeaderBoard leaders = node.stores().leaderBoard();
        FabricSettings settings = FabricSettings.of(node.config());
        // A wrong value shall stop this node now, and not the controller when it moves here.
        RebalanceSettings.of(node.config());
        StoredPackages packages = node.own(new StoredPackages(node.rows(), node.require(Partitions.Services.class).blobs(),
                NodeRoles.hostDirectory(node), node.formatLevel()::current, settings.requestTimeout()));
        RoleState state = new RoleState(node.system(), node.rows(), leaders, () -> node.all(Hooks.DeploymentData.class));
        StoredProjects projects =
                new StoredProjects(node.documents(), node.formatLevel(), node.clock(), () -> node.all(ProjectData.class));
        Backlogs backlogs = new StoredBacklogs(node.rows(), node.require(ConfiguredAccounts.class).home().account(),
                (account, deployment, role) -> node.require(Hooks.OpenWork.class).of(account, deployment, role), node.clock());
        node.provide(Backlogs.class, backlogs);
        Optional<DatabaseBindings> databases = node.all(DatabaseBindings.class).stream().findAny();
        PurgingState removals = new PurgingState(state, projects, new ComputeNodes(node.system()), node.formatLevel(),
                () -> node.require(ManagedIdentities.class), () -> node.all(VolumeDisposal.class), node.blocking());
        Optional<VolumeCatalog> volumes = node.all(VolumeCatalog.class).stream().findAny();
        CloudBlobFeeds blobFeeds = new CloudBlobFeeds(node);
        FabricService fabric = Fabric.start(node.system(), new Fabric.Needs(settings, packages, removals, projects,
                node.all(SecretValues.class).stream().findAny().orElse(SecretValues.NONE), node.clock(), node.blocking(),
                backlogs, databases, blobFeeds, volumes, node.require(ImageAccess.class)));
        node.provide(Hooks.TroubleSource.class,
                new Hooks.TroubleSource("roles that take blobs", () -> blobFeeds.troubles(fabric)));
        databases.ifPresent(bindings -> followDatabases(node, new DatabaseDeployments(fabric, bindings)));
        node.provide(StoredProjects.class, projects);
        node.provide(ComputeNodes.Tenures.class, name -> fabric.tenure(name).thenApply(Tenure::number));
        node.provide(PackageSource.class, packages);
        node.provide(RoleState.class, state);
        node.provide(FabricService.class, fabric);
        node.provide(DeploymentInstances.class, new FabricInstances(fabric));
        node.provide(Hooks.RoleKinds.class, (deployment, role) -> fabric.deployments().thenApply(all -> all.stream()
                .filter(info -> info.name().equals(deployment)).flatMap(info -> info.roles().stream())
                .filter(info -> info.name().equalsIgnoreCase(role)).findAny().map(info -> ApiJson.word(info.kind()))));
        node.provide(Hooks.WorkflowRoles.class, deployment -> workflowRoles(fabric, deployment));
        node.provide(Hooks.ScaledRoles.class, () -> !node.formatLevel().hasReached(FormatLevel.APPLICATIONS)
                ? CompletableFuture.completedStage(Map.of())
                : fabric.work().thenApply(all -> all.stream().collect(Collectors.toMap(
                        Work::deployment, work -> work.scalings().stream().map(Work.Scaling::role).toList()))));
        node.provide(DeploymentSites.class, new FabricSites(fabric, role -> node.require(WebUrls.class).of(role)));
        node.provide(SignInGroups.class, () -> fabric.updates().signInGroups());
        node.provide(Hooks.DiagnosisTopic.class, new Hooks.DiagnosisTopic(IsolationApi.ROUTES_TOPIC, () -> RoutesOnCloudNames.in(
                Blocking.await(fabric.deployments()), ReservedHosts.of(node.system()), settings.cloudDomain())));
        node.provide(CloudDomain.class, new CloudDomain(settings.cloudDomain()));
        node.provide(UploadDirectory.class, new UploadDirectory(packages.scratch()));

        node.backup(ItemKind.DEPLOYMENT, new DeploymentTransfer(node.rows(), leaders, fabric, packages,
                (rows, name) -> node.all(Hooks.DeploymentData.class).stream().anyMatch(data -> data.existsIn(rows, name))
                        || node.all(FrozenVolumes.class).stream().anyMatch(frozen -> frozen.existIn(rows, name)),
                projects, Optional.of(node.require(ImageContents.class))));
        followNodes(node, fabric, volumes);
        node.health(storeServes -> Hooks.HealthCheck.probe("roles", fabric.deployments()));
        node.routes(routes -> {
            WebUrls urls = node.require(WebUrls.class);
            Optional<String> edgeHost = CloudAddresses.edgeHost(node.config());
            new DeploymentRoutes(fabric, urls::of, NodeUses.of(node.system()), blobFeeds, FabricService::volumesAtRemoval,
                    edgeHost).addTo(routes);
            new UpdateRoutes(fabric, packages, urls::of,
                    () -> node.all(BuildResults.class).stream().findAny().orElse(BuildResults.NONE), edgeHost).addTo(routes);
            new PackageRoutes(packages, fabric).addTo(routes);
            new TrafficRoutes(fabric, node.require(TrafficSurvey.class)).addTo(routes);
            new JobRoutes(fabric).addTo(routes);
            new RebalanceRoutes(fabric).addTo(routes);
            new DrainRoutes(fabric, node.require(Hooks.CloudNodes.class)::list,
                    (id, drained) -> node.runAll(Hooks.Drain.class, hook -> hook.setDrained(id, drained)),
                    (nodes, within) -> node.runAll(Hooks.Stopping.class, hook -> hook.announce(nodes, within)),
                    Hooks.SoleCopies.ofAll(node.all(Hooks.SoleCopies.class))).addTo(routes);
        });
    }

    @Override
    public void recover(Salvage salvage) {
        LostJournals.count(salvage.store(), salvage.lostGroups()).forEach((deployment, count) -> salvage.findings()
                .item("deployment " + deployment + ": journals and shards that are lost and will begin empty: " + count));
        LostJournals.hit(salvage.store(),
                name -> salvage.findings().item("journal " + name + ": damaged; events or snapshots may be missing"));
    }

    private static void followNodes(ServiceContext node, FabricService fabric, Optional<VolumeCatalog> volumes) {
        node.onDrain(fabric::setDrained);
        volumes.ifPresent(catalog -> node.provide(Hooks.Retire.class, new VolumeRetirement(
                () -> CompletableFuture.supplyAsync(catalog::all, node.blocking()),
                () -> node.require(Hooks.CloudNodes.class).list(), fabric::setDrained)));
    }

    private static void followDatabases(ServiceContext node, DatabaseDeployments deployments) {
        node.provide(DatabaseUsers.class, deployments);
        PasswordRollout rollout = new PasswordRollout(deployments);
        node.repeat(new Periodic.OnLeader(
                "follow-passwords", PasswordRollout.INTERVAL, FormatLevel.DATABASES, rollout, rollout::resign));
        node.metrics("passwords", rollout::sample);
    }

    private static CompletionStage<List<String>> workflowRoles(FabricService fabric, String deployment) {
        return fabric.updates().callableRoles(deployment)
                .thenApply(all -> all.stream().filter(role -> role.kind() == RoleKind.WORKFLOW).map(CallableRole::role).toList())
                .exceptionallyCompose(failure -> Failures.cause(failure) instanceof FabricException known && !known.isTemporary()
                        ? CompletableFuture.completedStage(List.of()) : CompletableFuture.failedStage(failure));
    }
}
