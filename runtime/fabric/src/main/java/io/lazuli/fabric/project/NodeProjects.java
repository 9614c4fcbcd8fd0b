package io.lazuli.fabric.project;

import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;

/** The projects of the cloud. */
public final class NodeProjects implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("projects");
    }

    @Override
    public void start(ServiceContext node) {}
}
