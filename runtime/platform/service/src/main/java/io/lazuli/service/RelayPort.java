package io.lazuli.service;

import com.typesafe.config.Config;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.tls.TlsSettings;
import java.util.Optional;

/** The port at which other nodes' gateways reach the web instances of a node. Only nodes that speak TLS have it. */
public final class RelayPort {

    public static final Port PORT = PortTable.INSTANCES.derivedBy(RelayPort::number);

    private RelayPort() {}

    /** Empty without TLS between the nodes. */
    public static Optional<HostPort> address(ServiceContext node) {
        return Optional.of(number(node.config())).filter(port -> port != 0).map(port -> new HostPort(node.place().host(), port));
    }

    private static int number(Config config) {
        SettingsReader ports = new SettingsReader(config).under("lazuli.ports");
        int configured = ports.intIn("instances", 0, HostPort.MAX_PORT);
        if (!TlsSettings.isBetweenNodes(config)) {
            return 0;
        }
        return configured != 0 ? configured : ports.intIn("chunk", 1, HostPort.MAX_PORT - 1) + 1;
    }
}
