package io.lazuli.identity.service;

import io.lazuli.identity.web.Issuer;
import io.lazuli.identity.web.IssuerServer;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.OptionalPorts;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.vertx.core.Vertx;

/** The port at which an edge node signs people and programs in. The nodes of one machine also share one. */
public final class NodeIssuer implements Service {

    private static final Port PORT = PortTable.IDENTITY;

    @Override
    public Descriptor describe() {
        return Descriptor.named("issuer").onlyOn(MemberFacts.EDGE).at(Descriptor.Stage.FRONT).listeningOn(PORT);
    }

    @Override
    public void start(ServiceContext node) {
        IdentitySettings settings = IdentitySettings.of(node.config(), node.place().host());
        OptionalPorts ports = new OptionalPorts(node, PORT, "sign-ins");
        IssuerServer server = new IssuerServer(node.require(Vertx.class), node.require(Issuer.class),
                node.require(ClientPorts.class).of(PORT.name()), settings.proxies(), settings.maxConnections(), ports.owner());
        ports.open(IssuerServer.OWNER_PATH, server::listen, server::stop);
    }
}
