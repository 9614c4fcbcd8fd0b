package io.lazuli.database.archive;

import io.lazuli.api.backup.ItemKind;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.backup.ContainerItems;
import io.lazuli.storage.partition.Partitions;

/** Lets backups carry the archives of databases. */
public final class NodeArchiveBackups implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("database-archive-backups").backingUp(ItemKind.ARCHIVE);
    }

    @Override
    public void start(ServiceContext node) {
        node.backup(ItemKind.ARCHIVE, new ArchiveTransfer(node, node.require(ContainerItems.class),
                new ArchiveStore(node.require(Partitions.Services.class).blobs()),
                ArchiveSettings.read(node.config()).isOn()));
    }
}
