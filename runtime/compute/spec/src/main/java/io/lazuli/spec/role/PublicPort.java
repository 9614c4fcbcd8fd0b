package io.lazuli.spec.role;

import java.util.List;

/**
 * A declared port that every edge machine offers.
 *
 * @param name a key of {@link NetworkOptions#ports}
 * @param port its number on the edge machines
 * @param proxyProtocol the version of the PROXY protocol that tells the instance the client's address: 1, 2, or 0 for none
 * @param tlsHost the host with whose certificate the edge ends TLS; empty if bytes pass as they are
 * @param clientNetworks in CIDR notation; empty for all clients
 */
public record PublicPort(String name, int port, int proxyProtocol, String tlsHost, List<String> clientNetworks) {

    public PublicPort {
        clientNetworks = List.copyOf(clientNetworks);
    }
}
