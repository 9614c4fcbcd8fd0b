package io.lazuli.certs.acme;

import io.lazuli.api.certs.Entrance;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.certificate.Certificates;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names that a cloud serves at the standard ports. Pure. */
record PublicNames(StandardPorts ports, List<String> storageAccounts) {

    /** Of the cloud's own names, and as many of applications. */
    static final int MAX_SAMPLED = 12;

    /** A node's host keeps the node's certificate, because the node's clients may trust only the cloud's CA. */
    Set<String> toOrder(Set<String> nodeHosts) {
        return own().filter(host -> !nodeHosts.contains(host)).collect(Collectors.toSet());
    }

    /** @param ordered whether ACME is responsible for a host */
    Entrance entrance(int ingressPort, List<Entrance.Edge> edges, Set<String> routed, Predicate<String> ordered) {
        List<String> own = own().toList();
        List<String> ofRoutes = routed.stream()
                .filter(host -> AcmeState.isOrderable(host) && !Certificates.isWildcard(host) && ports.ownerOf(host).isEmpty())
                .sorted().toList();
        List<Entrance.Host> sample = Stream.of(own, ofRoutes).flatMap(hosts -> hosts.stream().limit(MAX_SAMPLED))
                .map(host -> new Entrance.Host(host, ordered.test(host))).toList();
        return new Entrance(ports.domain(), ports.virtualIp().map(InetAddress::getHostAddress).orElse(""), ingressPort, edges,
                sample, own.size() + ofRoutes.size() - sample.size());
    }

    private Stream<String> own() {
        Stream<String> ofStorage = storageAccounts.stream().flatMap(account ->
                StandardPorts.STORAGE_LABELS.stream().flatMap(label -> ports.storageHost(account, label).stream()));
        return Stream.concat(ports.servedHosts().stream().sorted(), ofStorage).filter(AcmeState::isOrderable).distinct();
    }
}
