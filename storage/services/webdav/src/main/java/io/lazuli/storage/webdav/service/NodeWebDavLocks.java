package io.lazuli.storage.webdav.service;

import io.lazuli.service.Descriptor;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.webdav.LockRows;

/** The rows of WebDAV's locks. It runs on all nodes, because any of them may delete an account. */
public final class NodeWebDavLocks implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("webdav-locks").storing(RowKind.notBackedUp(PartitionKind.MAP, LockRows.PREFIX,
                RowKind.Lifetime.ACCOUNT, "a lock belongs to a program that has a file open, and its lease is left out too"));
    }

    @Override
    public void start(ServiceContext node) {
        node.onAccountPurge(account -> new LockRows(node.rows()).purge(account));
    }
}
