package io.lazuli.vault.secrets;

import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.keys.SecretValues;

/** The secrets of projects. */
public final class NodeSecrets implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("secrets");
    }

    @Override
    public void start(ServiceContext node) {
        node.provide(SecretValues.class, SecretValues.NONE);
    }
}
