package io.lazuli.audit;

import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;

/** The audit log. */
public final class NodeAudit implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("audit");
    }

    @Override
    public void start(ServiceContext node) {}
}
