package io.lazuli.host;

/**
 * An instance of a web role as gateways know it. While it moves to another node, there are two with the same key.
 *
 * @param host with {@code port} where it listens; the port is 0 while no code runs
 * @param state it gets requests only when this is {@code READY}
 * @param lastError one line, empty if there was none
 */
public record WebInstance(InstanceKey key, String host, int port, InstanceState state, String lastError) {}
