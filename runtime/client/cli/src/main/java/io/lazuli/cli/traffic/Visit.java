package io.lazuli.cli.traffic;

import io.lazuli.api.certs.Entrance;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a visitor on this machine meets at the standard ports, not judged yet.
 *
 * @param resolved the addresses of each name and address of the entrance
 * @param certificates by host; a host lacks one if no address answers at port 443
 */
record Visit(Entrance entrance, Map<String, List<InetAddress>> resolved, List<Knock> knocks, Map<String, Shown> certificates,
        long nowMillis) {

    /** @param failure empty if a gateway of this cloud has answered */
    record Knock(InetAddress address, boolean tls, String failure) {}

    /** @param failure why there is no certificate, or why this machine does not trust it; empty if it does */
    record Shown(InetAddress address, Optional<X509Certificate> certificate, String failure) {}

    List<InetAddress> addressesOf(String host) {
        return resolved.getOrDefault(host, List.of());
    }

    /** The virtual address, and then those of the edge nodes' hosts. */
    List<InetAddress> doors() {
        return Stream.concat(Stream.of(entrance.virtualIp()), entrance.edges().stream().map(Entrance.Edge::host))
                .flatMap(host -> addressesOf(host).stream()).distinct().toList();
    }

    List<InetAddress> called() {
        return knocks.stream().map(Knock::address).distinct().toList();
    }

    boolean isVirtual(InetAddress address) {
        return addressesOf(entrance.virtualIp()).contains(address);
    }

    Optional<String> nodeAt(InetAddress address) {
        return entrance.edges().stream()
                .filter(edge -> edge.addresses().stream().anyMatch(host -> addressesOf(host).contains(address)))
                .map(Entrance.Edge::node).findFirst();
    }

    /** Whether it is the cloud's address, or answers as the cloud at some port, as NAT and load balancers do. */
    boolean leadsToCloud(InetAddress address) {
        return isVirtual(address) || nodeAt(address).isPresent()
                || knocks.stream().anyMatch(knock -> knock.address().equals(address) && knock.failure().isEmpty());
    }
}
