package io.lazuli.volume.store;

import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;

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
    }
}
