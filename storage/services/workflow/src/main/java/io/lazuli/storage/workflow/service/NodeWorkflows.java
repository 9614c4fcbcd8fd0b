package io.lazuli.storage.workflow.service;

import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.monitor.HubFacts;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.RowKind;
import io.lazuli.service.RowKind.Lifetime;
import io.lazuli.service.Salvage;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.Projects;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.StoredSizes;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.workflow.client.HubRegion;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.directory.HubDirectory;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.hub.Hub;
import io.lazuli.storage.workflow.service.manage.HubsOfDeployments;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Hubs of workflows. Every node can call them, and their actors live on the storage nodes. */
public final class NodeWorkflows implements Service {

    static final Duration MAX_RETENTION = Duration.ofDays(36_500);

    private static final Duration REGION_INTERVAL = Duration.ofMillis(200);
    private static final Duration MIN_RETENTION = Duration.ofSeconds(1);

    @Override
    public Descriptor describe() {
        return Descriptor.named("workflows")
                .storing(RowKind.backedUp(PartitionKind.MAP, HubDirectory.PREFIX, Lifetime.ACCOUNT, ItemKind.HUB),
                        RowKind.backedUp(PartitionKind.MAP, HubLocation.PREFIX, Lifetime.ACCOUNT, ItemKind.HUB))
                .backingUp(ItemKind.HUB)
                .metering(Hub.METERED_RESOURCE, Meter.TRANSACTIONS, Meter.STORAGE);
    }

    @Override
    public void start(ServiceContext node) {
        LeaderBoard leaders = node.stores().leaderBoard();
        Executor executor = node.system().executionContext();
        SecureRandom random = new SecureRandom();
        HubDirectory directory = new HubDirectory(node.rows(), executor);
        HubRegion region = new HubRegion(node.system(), leaders, new Hub.Needs(node.rows(), directory, node.clock(),
                leaders::takesGrowth, executor, SecureRandom::new,
                deployment -> node.require(Hooks.WorkflowRoles.class).of(deployment)));
        Hubs hubs = new Hubs(new Hubs.Needs(node.system(), node.rows(), directory, region,
                node.require(Partitions.Services.class).caller(), leaders::groups, node.clock(), executor, random));
        node.provide(Hubs.class, hubs);
        node.provide(Hooks.OpenWork.class, new RoleBacklogs(hubs, hub -> hubs.client(hub).overview(), node.clock()));
        node.repeat(new Periodic.OnEveryNode("workflow-region", REGION_INTERVAL, region::start));
        node.onStop(StopStage.LEAVE, () -> {
            region.close();
            return CompletableFuture.completedStage(null);
        });
        node.onAccountPurge(directory::deleteAll);
        String home = node.require(ConfiguredAccounts.class).home().account();
        node.backup(ItemKind.HUB, new HubTransfer(hubs, node.rows(), home,
                hub -> HubsOfDeployments.of(node.require(Projects.class), home).has(hub), leaders::takesGrowth, node.clock()));
        node.provide(StoredSizes.class, new HubSizes(hubs));

        SettingsReader settings = new SettingsReader(node.config()).under("lazuli");
        long retentionMillis = settings.millisIn("workflow.retention", MIN_RETENTION.toMillis(), MAX_RETENTION.toMillis());
        long upkeepMillis = settings.millisIn("workflow.upkeep-interval", 100, 86_400_000);
        node.repeat(new Periodic.OnLeader("workflow-upkeep", Duration.ofMillis(upkeepMillis), FormatLevel.WORKFLOWS,
                new HubCleanup(hubs, leaders::groups, retentionMillis, node.clock())));

        HubSurvey survey = new HubSurvey(hubs, node.clock());
        node.metrics("workflows", new HubSamples(survey, node::leadsStore, node.config().getInt("lazuli.metrics.max-names")));
        node.provide(Hooks.DiagnosisTopic.class, new Hooks.DiagnosisTopic(HubFacts.TOPIC,
                new HubDiagnosis(survey, () -> node.require(Hooks.ScaledRoles.class).all())));
    }

    @Override
    public void recover(Salvage salvage) {
        HubRepair.run(salvage, new SecureRandom());
    }
}
