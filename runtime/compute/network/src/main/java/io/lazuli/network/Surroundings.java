package io.lazuli.network;

import io.lazuli.gateway.PrivateGateway;
import io.lazuli.kernel.Clock;
import io.lazuli.net.listen.DescriptorBudget;
import io.lazuli.net.listen.SandboxClients;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * What the networks of a node need from the rest of it.
 *
 * @param gatewayAddress where code inside reaches that gateway
 * @param refusals counts the connections of sandboxes that the node has refused
 */
record Surroundings(NetworkSettings settings, Supplier<PrivateGateway> gateway, InetSocketAddress gatewayAddress,
        InstanceConnector connector, DescriptorBudget descriptors, LongAdder refusals, Clock clock) {

    boolean isTrustedProxy(InetAddress address) {
        return SandboxClients.isTrustedProxy(address, settings.trustedProxies());
    }
}
