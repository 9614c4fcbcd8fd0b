package io.lazuli.database.proxy;

import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.listen.LoopbackPort;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.service.ServiceContext;

/**
 * What the URL of a database says about the way to it.
 *
 * @param requiresTls if not, a URL should name no {@code sslmode}: node-postgres takes {@code prefer} for {@code verify-full}
 */
public record DatabaseEndpoint(String host, int port, boolean requiresTls) {

    private static final String ROLE_ENDPOINT = "lazuli.node.role-database-endpoint";

    /**
     * The address for the roles of this compute node. Where TLS is required, those of an edge node get a port on loopback, where
     * it is optional.
     *
     * @throws SettingsException if the configured endpoint is malformed
     */
    public static DatabaseEndpoint forRoles(ServiceContext node, Port port) {
        if (node.place().hasRole(MemberFacts.EDGE)) {
            return node.require(ClientPorts.class).of(port.name()).loopback()
                    .map(loopback -> new DatabaseEndpoint(LoopbackPort.HOST, loopback.number(), false))
                    .orElseGet(() -> at(node, port, node.place().host(), port.number(node.config())));
        }
        SettingsReader settings = new SettingsReader(node.config());
        String configured = settings.stringOrEmpty(ROLE_ENDPOINT);
        if (configured.isEmpty()) {
            HostPort queue = HostPort.parse(settings.strings("lazuli.node.role-queue-endpoints").getFirst());
            // An edge node of the same machine has other numbers, so only the shared port leads there.
            return at(node, port, queue.host(), port.advertised(node.config()));
        }
        try {
            HostPort edge = HostPort.parse(configured);
            return at(node, port, edge.host(), edge.port() + (port.equals(PortTable.DATABASE_READ) ? 1 : 0));
        } catch (IllegalArgumentException e) {
            throw new SettingsException(ROLE_ENDPOINT, "must be host:port; " + e.getMessage());
        }
    }

    private static DatabaseEndpoint at(ServiceContext node, Port port, String host, int number) {
        return new DatabaseEndpoint(host, number, TlsMode.ofPort(node.config(), port.name()) == TlsMode.REQUIRED);
    }
}
