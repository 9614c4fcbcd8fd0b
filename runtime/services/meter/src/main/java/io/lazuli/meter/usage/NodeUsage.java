package io.lazuli.meter.usage;

import io.lazuli.api.backup.ItemKind;
import io.lazuli.gateway.TrafficListener;
import io.lazuli.host.RunListener;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.meter.routes.KnownOwners;
import io.lazuli.meter.routes.QuotaRoutes;
import io.lazuli.service.Descriptor;
import io.lazuli.service.RowKind;
import io.lazuli.service.RowKind.Lifetime;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.StopStage;
import io.lazuli.service.usage.StoredSizes;
import io.lazuli.service.usage.UsageSink;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.protocol.http.RequestListener;

/** Counts what is used, and holds accounts to their quotas. */
public final class NodeUsage implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("usage").storing(
                RowKind.backedUp(PartitionKind.MAP, "counters", Lifetime.CLOUD, ItemKind.BILLING),
                RowKind.backedUp(PartitionKind.MAP, Limits.PARTITION.name(), Lifetime.ACCOUNT, ItemKind.ACCOUNT),
                RowKind.notBackedUp(PartitionKind.MAP, StoredLevel.PARTITION.name(), Lifetime.CLOUD, "sizes are measured again"),
                RowKind.notBackedUp(PartitionKind.MAP, CounterWriter.DEMAND_PREFIX, Lifetime.CLOUD, "demand is measured again"),
                RowKind.notBackedUp(PartitionKind.MAP, CounterWriter.PREFIX, Lifetime.CLOUD,
                        "it marks the last batch of a node"));
    }

    @Override
    public void start(ServiceContext node) {
        Metering metering = new Metering(node.rows(), node.stores().leaderBoard(), node.place().id(),
                node.place().hasRole(MemberFacts.EDGE), node::leadsStore, node.all(StoredSizes.class), node.clock());
        metering.tasks().forEach(node::repeat);
        node.onStop(StopStage.FLUSH, metering::stop);
        node.provide(RequestListener.class, metering.quotaGate());
        node.provide(RequestListener.class, metering.storageRequests());
        node.provide(TrafficListener.class, metering.gatewayTraffic());
        node.provide(RunListener.class, metering.runs());
        node.provide(UsageSink.class, metering.sink());

        StoredQuotas quotas = new StoredQuotas(node.rows());
        node.onAccountPurge(quotas::remove);
        node.routes(routes -> new QuotaRoutes(quotas, node.require(KnownOwners.class)).addTo(routes));
    }
}
