package io.lazuli.host;

/**
 * An instance of a web role as gateways know it. Two have the same key while it moves, is updated or is staged.
 *
 * @param host with {@code port} where it listens; the port is 0 while no code runs. With TLS between the nodes it listens on
 *     loopback, and this is {@code HOST:PORT} of its node's relay
 * @param state it gets requests only when this is {@code READY}
 * @param lastError one line, empty if there was none
 * @param roleGeneration as in its {@link InstanceSpec}
 */
public record WebInstance(InstanceKey key, String host, int port, InstanceState state, String lastError, long roleGeneration) {

    public WebInstance(InstanceKey key, String host, int port, InstanceState state, String lastError) {
        this(key, host, port, state, lastError, 0);
    }
}
