package io.lazuli.admin.tokens;

import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;

/** The tokens of the management API, and their grants. */
public final class NodeTokens implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("tokens");
    }

    @Override
    public void start(ServiceContext node) {}
}
