package io.lazuli.database.model;

/**
 * Where a server listens. {@link ServerLinks} leads there.
 *
 * @param host of its node
 * @param tunnelPort where the node takes mutual TLS for its servers, which then listen on loopback only. It is 0 without TLS
 */
public record ServerAddress(String node, String host, int port, int tunnelPort) {}
