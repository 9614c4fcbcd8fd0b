package io.lazuli.certs;

import io.lazuli.api.certs.CertificateApi;
import io.lazuli.certs.acme.NodeAcme;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.client.TrustFiles;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.RowKind;
import io.lazuli.service.Samples;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Keeps the certificates of a running node fresh, and tells of them. A node without certificates does no work here. */
public final class NodeCertificates implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("certificates").storing(RowKind.documents(
                Revocations.DOCUMENT, new RowKind.Transient("the CA's directory has the list, and gives it to each new node")));
    }

    @Override
    public void start(ServiceContext node) {
        CloudTls tls = node.require(CloudTls.class);
        TlsSettings settings = tls.settings();
        Revocations revocations = new Revocations(node.documents(), tls.nodes(), node.place().directory());
        node.routes(revocations::addTo);
        node.provide(Hooks.RevokeCertificates.class, revocations::revoke);
        node.provide(Hooks.ReplaceKeys.class, NodeAcme.keyReplacement(node));
        node.provide(Hooks.DiagnosisTopic.class, new Hooks.DiagnosisTopic(CertificateApi.TLS_TOPIC, () -> report(tls)));
        if (settings.isBetweenNodes()) {
            node.repeat(new Periodic.OnEveryNode("revocations", Revocations.INTERVAL, revocations::follow));
        }
        if (settings.isForClients() || settings.authorities().isPresent()) {
            TrustFiles trust = TrustFiles.in(node.place().directory());
            Optional<X509Certificate> loopbackRoot = loopbackRoot(node, tls);
            CertificateWatch watch = new CertificateWatch(tls, trust, loopbackRoot, node.warnings(), node.machineClock());
            watch.run();
            node.provide(Hooks.TrafficCheck.class, watch::obstacle);
            node.health(storeServes -> CompletableFuture.completedStage(watch.obstacle().stream().toList()));
            if ((settings.authorities().isPresent() || loopbackRoot.isPresent()) && trust.exist()) {
                node.provide(TrustFiles.class, trust);
            }
            node.repeat(new Periodic.OnEveryNode("certificates", Duration.ofMillis(settings.reloadIntervalMillis()), watch));
            node.metrics("certificates", samples -> measure(tls, samples));
        }
    }

    /** Present if the node's roles reach databases by a port on loopback. */
    private static Optional<X509Certificate> loopbackRoot(ServiceContext node, CloudTls tls) {
        boolean served = node.place().hasRole(MemberFacts.EDGE)
                && TlsMode.ofPort(node.config(), PortTable.DATABASE.name()) == TlsMode.REQUIRED;
        return served ? Optional.of(tls.loopbackAuthority().root()) : Optional.empty();
    }

    /** Of each use and source, the certificate that is due first. */
    private static void measure(CloudTls tls, Samples samples) {
        tls.inUse().stream().collect(Collectors.toMap(used -> List.of(word(used.use()), used.source()), used -> used,
                BinaryOperator.minBy(Comparator.comparing(Expiry::noticeFrom)))).forEach((labels, used) -> {
                    String[] named = {"use", labels.getFirst(), "source", labels.getLast()};
                    samples.gauge("lazuli.certificate.end.seconds", "When a certificate ends, since 1970",
                            used.certificate().getNotAfter().toInstant().getEpochSecond(), named);
                    samples.gauge("lazuli.certificate.due.seconds", "From when the end of a certificate is near, since 1970",
                            Expiry.noticeFrom(used).getEpochSecond(), named);
                });
    }

    private static CertificateApi.NodeTlsReport report(CloudTls tls) {
        Map<String, String> modes = new LinkedHashMap<>();
        tls.settings().modes().forEach((key, mode) -> modes.put(key, mode.word()));
        modes.put("nodes", tls.settings().betweenNodes().orElse(TlsMode.OFF).word());
        return new CertificateApi.NodeTlsReport(modes, tls.inUse().stream().map(NodeCertificates::described).toList(),
                tls.nodes().stream().flatMap(nodes -> nodes.revoked().stream()).sorted().toList());
    }

    private static CertificateApi.Certificate described(CloudTls.InUse used) {
        X509Certificate certificate = used.certificate();
        return new CertificateApi.Certificate(word(used.use()), used.source(), Certificates.serial(certificate),
                Certificates.names(certificate), certificate.getNotBefore().toInstant().toEpochMilli(),
                certificate.getNotAfter().toInstant().toEpochMilli());
    }

    private static String word(CloudTls.Use use) {
        return use.name().toLowerCase(Locale.ROOT);
    }
}
