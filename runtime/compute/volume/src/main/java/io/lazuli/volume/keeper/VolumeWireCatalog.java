package io.lazuli.volume.keeper;

import io.lazuli.kernel.wire.WireCatalog;

/** The messages of volumes: 2900–2919. A number never changes its meaning. */
public final class VolumeWireCatalog implements WireCatalog {

    @Override
    public void register(Registrar registrar) {
        registrar.message(2900, SnapshotEndpoint.Request.class).message(2901, SnapshotEndpoint.Reply.class);
    }
}
