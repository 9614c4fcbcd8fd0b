package io.lazuli.cli.certs;

import io.lazuli.api.certs.CertificateApi.NodeTlsReport;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.NodeId;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.Issuer;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Renews certificates, and replaces a CA in three steps. A step is refused while it would lock a running node out. */
@Command(name = "renew", description = {
    "Makes new keys and certificates for nodes. Nodes read them without a restart.",
    "To replace the CA: 'renew --new-ca', 'renew', 'renew --drop-old-ca'. Give the nodes their files after each step."})
final class RenewCommand extends CaCommand {

    @Parameters(paramLabel = "NODE", arity = "0..*", description = "The nodes (default: all that are not revoked).")
    private List<String> nodes = List.of();

    @Option(names = "--new-ca",
            description = "Only make a new CA, which is trusted beside the old one. The next renewal uses it.")
    private boolean newCa;

    @Option(names = "--for", paramLabel = "DOMAIN|RANGE", split = ",",
            description = "With --new-ca: its constraints, as for 'certs init' (default: those of the old one).")
    private List<String> permitted = List.of();

    @Option(names = "--drop-old-ca", description = "Only end the trust in the old CA.")
    private boolean dropOldCa;

    @Option(names = "--days", paramLabel = "N", defaultValue = "" + CaDirectory.NODE_LIFE_DAYS,
            description = "How long the certificates are valid (default: ${DEFAULT-VALUE}).")
    private int days;

    @Option(names = "--force", description = "Go on although a running node does not have the files of the step before.")
    private boolean force;

    @Override
    void run(CaDirectory ca) throws IOException {
        if (Stream.of(newCa, dropOldCa, !nodes.isEmpty()).filter(given -> given).count() > 1 || !permitted.isEmpty() && !newCa) {
            throw new CliException("give one of NODE, --new-ca and --drop-old-ca; --for goes with --new-ca");
        }
        if (newCa) {
            ca.addAuthority(permitted.isEmpty() ? ca.issuer().permitted() : permitted, Instant.now());
            done(ca, List.of(), "A new CA is trusted beside the old one. Give " + ca.authoritiesFile()
                    + " to all nodes and clients, and restart roles that use it.\nNext: lazuli certs renew");
        } else if (dropOldCa) {
            dropOld(ca);
        } else {
            renew(ca);
        }
    }

    private void renew(CaDirectory ca) throws IOException {
        Instant end = endAfter(days);
        SortedMap<NodeId, Identity> known = unrevoked(ca);
        List<NodeId> chosen = nodes.isEmpty() ? List.copyOf(known.keySet()) : nodes.stream().map(NodeId::new).toList();
        for (NodeId node : chosen) {
            if (!known.containsKey(node)) {
                throw new CliException(node + " has no certificate of this CA, or a revoked one; 'lazuli certs add' makes one");
            }
        }
        Optional<Issuer> next = ca.nextIssuer();
        if (next.isPresent()) {
            String root = Certificates.serial(ca.rootOf(next.get()));
            require(ca, "not trust the new CA yet; give them ca.pem",
                    report -> !report.betweenNodes() || RunningCloud.serials(report, "authority").contains(root));
            ca.switchIssuer();
        }
        for (NodeId node : chosen) {
            ca.issue(node, Certificates.names(known.get(node).certificate()), end);
        }
        done(ca, chosen,
                "Renewed " + (chosen.isEmpty() ? "nothing" : chosen.stream().map(NodeId::value).collect(Collectors.joining(", ")))
                + ". Give each node its directory of " + ca.root().resolve("nodes") + "."
                + (ca.authorities().size() > 1 ? "\nNext: lazuli certs renew --drop-old-ca" : ""));
    }

    private void dropOld(CaDirectory ca) throws IOException {
        X509Certificate signing = ca.issuer().identity().certificate();
        if (ca.nextIssuer().isPresent() || unrevoked(ca).values().stream()
                .anyMatch(node -> !Certificates.isIssuedBy(node.certificate(), signing))) {
            throw new CliException("nodes have certificates of the old CA; run 'lazuli certs renew' first");
        }
        Set<String> present = ca.nodes().values().stream().map(node -> Certificates.serial(node.certificate()))
                .collect(Collectors.toSet());
        require(ca, "not use their newest certificates yet; give them node.pem",
                report -> present.containsAll(RunningCloud.serials(report, "node")));
        ca.dropFormerAuthorities();
        done(ca, List.of(), "Only the new CA is trusted. Give " + ca.authoritiesFile() + " to all nodes and clients.");
    }

    private void require(CaDirectory ca, String lack, Predicate<NodeTlsReport> condition) throws IOException {
        List<String> behind = force ? List.of()
                : cloudOf(ca, why -> console().note("lazuli: warning: the nodes were not asked for their files: " + why))
                        .map(cloud -> cloud.await(condition, false)).orElse(List.of());
        if (!behind.isEmpty()) {
            throw new CliException("nothing was changed: the nodes " + behind + " do " + lack + ", or add --force");
        }
    }

    private static SortedMap<NodeId, Identity> unrevoked(CaDirectory ca) throws IOException {
        Set<String> revoked = ca.revoked();
        SortedMap<NodeId, Identity> nodes = ca.nodes();
        nodes.values().removeIf(node -> revoked.contains(Certificates.serial(node.certificate())));
        return nodes;
    }

    private void done(CaDirectory ca, List<NodeId> renewed, String text) throws IOException {
        print(Map.of("renewed", renewed.stream().map(NodeId::value).toList(),
                "authorities", ca.authorities().stream().map(Certificates::serial).toList()), text);
    }
}
