package io.lazuli.volume.store;

import io.lazuli.fabric.volume.FrozenVolumes;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.partition.blob.SystemBlobs;
import io.lazuli.storage.partition.blob.service.LostBlobSearch;

/** The records and packs of volumes. It starts before the fabric, which places instances by the records. */
public final class NodeVolumeStore implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("volume-store").storing(StoredVolumes.ROWS);
    }

    @Override
    public void start(ServiceContext node) {
        ChangeHints hints = new ChangeHints();
        node.spawn(hints.receiver(), "volume-changes");
        node.provide(VolumeCatalog.class, new StoredVolumes(node.rows(), hints));
        node.provide(FrozenVolumes.class,
                (rows, deployment) -> StoredVolumes.in(rows).of(deployment).stream().anyMatch(volume -> !volume.isDeleted()));
        LostBlobSearch losses = node.require(LostBlobSearch.class);
        PackBlobs packs = new PackBlobs(node.require(Partitions.Services.class).blobs(),
                (container, pack) -> losses.isGone(SystemBlobs.ACCOUNT, container, pack));
        node.provide(VolumePacks.class, packs);
        node.provide(PackInventory.class, packs);
    }
}
