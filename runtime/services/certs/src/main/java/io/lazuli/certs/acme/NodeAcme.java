package io.lazuli.certs.acme;

import com.typesafe.config.Config;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.periodic.Periodic;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Certificates by ACME for the hosts of the gateway. Without {@code lazuli.tls.acme.directory} it does nothing. */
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
        AcmeSettings.of(node.config()).ifPresent(settings -> {
            CloudTls tls = node.require(CloudTls.class);
            Hooks.RoutedHosts routed = node.require(Hooks.RoutedHosts.class);
            Hooks.TlsPortHosts ofPorts = node.require(Hooks.TlsPortHosts.class);
            Supplier<WantedHosts> wanted = () -> new WantedHosts(routed.hosts().stream().filter(AcmeState::isOrderable)
                    .filter(host -> !tls.certificates().isConfigured(host)).collect(Collectors.toSet()), ofPorts.hosts());
            AcmeDocuments documents = new AcmeDocuments(node.documents(), node.require(Keyring.class));
            OrderedCertificates ordered = new OrderedCertificates(documents, wanted, tls.certificates(),
                    new AcmeWarnings(node.warnings(), settings.dnsHook().isPresent()), node.clock());
            tls.certificates().awaitOrdered(true);
            node.repeat(new Periodic.OnEveryNode("acme-certificates", settings.checkInterval(), ordered));
            node.repeat(new Periodic.ByLease("acme-orders", settings.checkInterval(),
                    new AcmeOrders(settings, documents, wanted, tls.trust(), node.clock(), node.place().id())));
        });
    }

    /** For every node, because one that is no edge node may lead a rotation. */
    public static Hooks.ReplaceKeys keyReplacement(ServiceContext node) {
        return () -> new AcmeDocuments(node.documents(), node.require(Keyring.class)).replaceKeys(node.clock().epochMillis());
    }
}
