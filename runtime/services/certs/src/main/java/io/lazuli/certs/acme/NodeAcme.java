package io.lazuli.certs.acme;

import com.typesafe.config.Config;
import io.lazuli.api.certs.Entrance;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.client.HostLookup;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.ServerCertificates;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.periodic.Periodic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Certificates by ACME for the hosts of the gateway, and for the cloud's own names at the standard ports. Without
 * {@code lazuli.tls.acme.directory} it only tells the doctor of those names.
 */
public final class NodeAcme implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("acme").onlyOn(MemberFacts.EDGE).at(Descriptor.Stage.FRONT)
                .storing(RowKind.documents(AcmeDocuments.PREFIX, new RowKind.Transient("a restored cloud orders them again")));
    }

    @Override
    public void check(Config config) {
        AcmeSettings.of(config);
    }

    @Override
    public void start(ServiceContext node) {
        Optional<AcmeSettings> acme = AcmeSettings.of(node.config());
        Optional<PublicNames> names = StandardPorts.of(node.config())
                .map(ports -> new PublicNames(ports, acme.map(AcmeSettings::storageAccounts).orElse(List.of())));
        acme.ifPresent(settings -> order(node, settings, names));
        node.provide(Hooks.DiagnosisTopic.class, new Hooks.DiagnosisTopic(Entrance.TOPIC, () -> names.map(served -> {
            WantedHosts wanted = wanted(node, names);
            return served.entrance(StandardPorts.ingressPort(node.config()), edges(node),
                    node.require(Hooks.RoutedHosts.class).hosts(),
                    host -> acme.isPresent() && (wanted.own().contains(host) || wanted.routed().contains(host)));
        }).orElse(Entrance.NONE)));
    }

    private static void order(ServiceContext node, AcmeSettings settings, Optional<PublicNames> names) {
        CloudTls tls = node.require(CloudTls.class);
        Supplier<WantedHosts> wanted = () -> wanted(node, names);
        AcmeDocuments documents = new AcmeDocuments(node.documents(), node.require(Keyring.class));
        DnsCheck dns = new DnsCheck(names.map(PublicNames::ports), () -> edges(node), HostLookup.SYSTEM);
        OrderedCertificates ordered = new OrderedCertificates(documents, wanted, tls.certificates(),
                new AcmeWarnings(node.warnings(), settings.dnsHook().isPresent(), dns), node.clock());
        names.ifPresent(served -> tls.certificates().reserveOrdered(host -> served.ports().ownerOf(host).isPresent()));
        tls.certificates().awaitOrdered(true);
        node.repeat(new Periodic.OnEveryNode("acme-certificates", settings.checkInterval(), ordered));
        node.repeat(new Periodic.ByLease("acme-orders", settings.checkInterval(),
                new AcmeOrders(settings, documents, wanted, dns, tls.trust(), node.clock(), node.place().id())));
    }

    private static WantedHosts wanted(ServiceContext node, Optional<PublicNames> names) {
        ServerCertificates certificates = node.require(CloudTls.class).certificates();
        UnaryOperator<Set<String>> orderable = hosts -> hosts.stream()
                .filter(host -> AcmeState.isOrderable(host) && !certificates.isConfigured(host)).collect(Collectors.toSet());
        Set<String> own = names.map(served -> served.toOrder(
                new ClusterMembers(node.system()).hosts().map(StandardPorts::normalized).collect(Collectors.toSet())))
                .orElse(Set.of());
        return new WantedHosts(orderable.apply(node.require(Hooks.RoutedHosts.class).hosts()),
                node.require(Hooks.TlsPortHosts.class).hosts(), orderable.apply(own));
    }

    private static List<Entrance.Edge> edges(ServiceContext node) {
        ClusterMembers members = new ClusterMembers(node.system());
        Map<String, List<String>> addresses = members.addresses();
        return members.facts().stream().filter(member -> member.nodeRoles().contains(MemberFacts.EDGE))
                .map(member -> member.node().value()).distinct().filter(addresses::containsKey)
                .map(id -> new Entrance.Edge(id, addresses.get(id).stream().distinct().toList())).toList();
    }

    /** For every node, because one that is no edge node may lead a rotation. */
    public static Hooks.ReplaceKeys keyReplacement(ServiceContext node) {
        return () -> new AcmeDocuments(node.documents(), node.require(Keyring.class)).replaceKeys(node.clock().epochMillis());
    }
}
