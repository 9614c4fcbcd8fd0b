package io.lazuli.storage.webdav.service;

import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.WebDavPorts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Port;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.blobs.DriveAddress;

/** The port at which an edge node serves containers as drives. The nodes of one machine also share one. */
public final class NodeWebDav implements Service {

    private static final Port PORT = Port.http("webdav", 10_091).derivedBy(WebDavPorts::own);

    @Override
    public Descriptor describe() {
        return Descriptor.named("webdav").onlyOn(MemberFacts.EDGE).at(Descriptor.Stage.FRONT).listeningOn(PORT);
    }

    @Override
    public void start(ServiceContext node) {
        PortRules rules = PortRules.of(node.config(), node.place().host());
        node.provide(DriveAddress.class, rules.address());
    }
}
