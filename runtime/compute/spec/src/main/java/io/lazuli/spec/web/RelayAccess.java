package io.lazuli.spec.web;

/**
 * How gateways reach the images of a node if there is no TLS between the nodes.
 *
 * @param address {@code HOST:PORT} of its relay
 * @param key that the relay demands; it ends with the node's process
 */
public record RelayAccess(String node, String address, String key) {

    public static final RelayAccess NONE = new RelayAccess("", "", "");

    public boolean isPresent() {
        return !address.isEmpty();
    }

    /** Leaves out the key. */
    @Override
    public String toString() {
        return address;
    }
}
