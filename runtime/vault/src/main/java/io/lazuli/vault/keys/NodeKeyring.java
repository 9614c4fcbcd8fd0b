package io.lazuli.vault.keys;

import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;

/** The master key of the cloud. */
public final class NodeKeyring implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("keyring");
    }

    @Override
    public void start(ServiceContext node) {}
}
