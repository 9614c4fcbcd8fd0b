package io.lazuli.storage.workflow.service;

import io.lazuli.service.Descriptor;
import io.lazuli.service.RowKind;
import io.lazuli.service.RowKind.Lifetime;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.usage.Meter;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.client.HubRegion;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.directory.HubDirectory;
import io.lazuli.storage.workflow.directory.HubPlace;
import io.lazuli.storage.workflow.hub.Hub;
import io.lazuli.storage.workflow.proto.HubEntry;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Hubs of workflows. Every node can call them, and their actors live on the storage nodes. */
public final class NodeWorkflows implements Service {

    private static final Duration REGION_INTERVAL = Duration.ofMillis(200);

    @Override
    public Descriptor describe() {
        return Descriptor.named("workflows")
                .storing(RowKind.notBackedUp(PartitionKind.MAP, HubDirectory.PREFIX, Lifetime.ACCOUNT, "not yet"),
                        RowKind.notBackedUp(PartitionKind.MAP, HubPlace.PREFIX, Lifetime.ACCOUNT, "not yet"))
                .metering(Hub.METERED_RESOURCE, Meter.TRANSACTIONS);
    }

    @Override
    public void start(ServiceContext node) {
        LeaderBoard leaders = node.stores().leaderBoard();
        Executor executor = node.system().executionContext();
        SecureRandom random = new SecureRandom();
        HubDirectory directory = new HubDirectory(node.rows(), executor);
        HubRegion region = new HubRegion(node.system(), leaders, new Hub.Needs(node.rows(), directory, node.clock(),
                leaders::takesGrowth, executor, SecureRandom::new));
        Hubs hubs = new Hubs(new Hubs.Needs(node.system(), node.rows(), directory, region,
                node.require(Partitions.Services.class).caller(), leaders::groups, node.clock(), executor, random));
        node.provide(Hubs.class, hubs);
        node.repeat(new Periodic.OnEveryNode("workflow-region", REGION_INTERVAL, region::start));
        node.onStop(StopStage.LEAVE, () -> {
            region.close();
            return CompletableFuture.completedStage(null);
        });
        node.onAccountPurge(account -> purge(hubs, account));
    }

    private static CompletionStage<Void> purge(Hubs hubs, String account) {
        return hubs.list(account).thenCompose(entries -> {
            CompletionStage<?> done = hubs.directory().finishDeletions(account);
            for (HubEntry entry : entries) {
                done = done.thenCompose(before -> hubs.delete(new HubName(account, entry.getName())));
            }
            return done.thenAccept(all -> { });
        });
    }
}
