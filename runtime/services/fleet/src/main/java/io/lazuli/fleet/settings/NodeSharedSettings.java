package io.lazuli.fleet.settings;

import io.lazuli.service.Descriptor;
import io.lazuli.service.NodeConfiguration;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.keys.Keyring;
import java.util.concurrent.CompletableFuture;

/** Keeps the settings that all nodes of a cloud share, and this node's copy of them. It provides {@link SharedSettings}. */
public final class NodeSharedSettings implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("settings").storing(RowKind.documents(StoredSettings.DOCUMENT,
                new RowKind.Transient("each node has a copy, and the cloud that takes a restore has names and keys of its own")));
    }

    @Override
    public void start(ServiceContext node) {
        NodeConfiguration configuration = node.require(NodeConfiguration.class);
        StoredSettings stored = new StoredSettings(node.documents(), node.require(Keyring.class));
        node.provide(SharedSettings.class, () -> CompletableFuture.supplyAsync(() -> stored.change(configuration.files().next(),
                kept -> Adoption.of(kept, node.config(), configuration.started())).text(), node.blocking()));
    }
}
