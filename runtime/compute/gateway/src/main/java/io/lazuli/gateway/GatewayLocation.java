package io.lazuli.gateway;

/**
 * Where a gateway runs.
 *
 * @param host the address at which others reach it
 * @param bindHost the address that it listens on
 * @param sharedPort the port that the gateways of one machine share; 0 for none; may equal {@code port}
 * @param cloudDomain empty if the cloud has none
 * @param development whether error pages tell details
 */
public record GatewayLocation(
        String node, String processId, String host, String bindHost, int port, int sharedPort, String cloudDomain,
        boolean development) {

    /** Listens on the address at which it is reached. */
    public GatewayLocation(
            String node, String processId, String host, int port, int sharedPort, String cloudDomain, boolean development) {
        this(node, processId, host, host, port, sharedPort, cloudDomain, development);
    }
}
