package io.lazuli.volume.routes;

import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.projects.StorageGauge;
import io.lazuli.service.projects.StorageKind;
import io.lazuli.service.projects.StorageQuotas;
import io.lazuli.volume.keeper.VolumeLosses;
import io.lazuli.volume.store.VolumePacks;
import java.util.concurrent.CompletableFuture;

/** The management API of volumes. It needs only their records and packs, so every node can serve it. */
public final class NodeVolumeRoutes implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("volume-routes");
    }

    @Override
    public void start(ServiceContext node) {
        node.provide(Hooks.SoleCopies.class, (name, up, disk) -> CompletableFuture.supplyAsync(
                () -> new VolumeLosses(node.require(VolumeCatalog.class).all(), name, up).find(disk), node.blocking()));
        SnapshotQuota quota = new SnapshotQuota(
                node.require(StorageQuotas.Source.class), node.require(VolumeCatalog.class), node.require(FabricService.class));
        node.provide(StorageGauge.class, new StorageGauge(StorageKind.SNAPSHOT_BYTES, projects -> quota.usedBytes()));
        node.routes(routes -> new VolumeRoutes(new CloudVolumeService(node.require(VolumeCatalog.class),
                new SnapshotFiles(node.require(VolumePacks.class), node.formatLevel(), node.place().directory()),
                node.require(FabricService.class), node.require(Hooks.CloudNodes.class), node.clock(), quota)).addTo(routes));
    }
}
