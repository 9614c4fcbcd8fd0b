package io.lazuli.net.tls;

import com.typesafe.config.Config;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.ports.Port;

/** The addresses of a node's ports, with the scheme that their TLS mode gives them. The configuration may lack the defaults. */
public final class PortAddresses {

    private PortAddresses() {}

    /** Where others reach the port of this node. */
    public static String own(Port port, String host, Config config) {
        return prefix(port, config) + new HostPort(host, port.number(config));
    }

    /** The address that clients are given: the public one if it is set, or else that of the shared or own port. */
    public static String advertised(Port port, String host, Config config) {
        String local = prefix(port, config) + new HostPort(host, port.advertised(config));
        return port.publicUrlKey().filter(config::hasPath).map(config::getString).filter(url -> !url.isEmpty()).orElse(local);
    }

    private static String prefix(Port port, Config config) {
        return port.isHttp() ? TlsMode.schemeOf(config, port) + "://" : port.scheme();
    }
}
