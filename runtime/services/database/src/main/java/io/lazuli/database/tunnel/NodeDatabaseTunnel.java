package io.lazuli.database.tunnel;

import com.typesafe.config.Config;
import io.lazuli.database.model.ServerLinks;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.service.Descriptor;
import io.lazuli.service.NodePlace;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.vertx.core.Vertx;

/** Provides {@link ServerLinks}. The tunnel outlasts the actors, because a primary sends its last WAL while it stops. */
public final class NodeDatabaseTunnel implements Service {

    private static final String NAME = "database-tunnel";
    private static final Port PORT = PortTable.DATABASE_TUNNEL.derivedBy(NodeDatabaseTunnel::number);
    private static final int BEHIND_CHUNK = 2;

    @Override
    public Descriptor describe() {
        return Descriptor.named(NAME).listeningOn(PORT);
    }

    @Override
    public void start(ServiceContext node) {
        NodePlace own = node.place();
        Tunnel.Place place = new Tunnel.Place(own.id().value(), own.host(), own.bindHost(), PORT.number(node.config()));
        node.provide(ServerLinks.class,
                node.own(new Tunnel(node.require(Vertx.class), place, node.require(CloudTls.class).nodes())));
    }

    private static int number(Config config) {
        SettingsReader ports = new SettingsReader(config).under("lazuli.ports");
        int configured = ports.intIn(NAME, 0, HostPort.MAX_PORT);
        if (!TlsSettings.isBetweenNodes(config)) {
            return 0;
        }
        return configured != 0 ? configured
                : Math.min(HostPort.MAX_PORT, ports.intIn("chunk", 1, HostPort.MAX_PORT) + BEHIND_CHUNK);
    }
}
