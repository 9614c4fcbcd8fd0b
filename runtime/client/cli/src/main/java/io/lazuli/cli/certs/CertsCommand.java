package io.lazuli.cli.certs;

import io.lazuli.api.certs.CertificateApi;
import io.lazuli.api.certs.CertificateApi.NodeTlsReport;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import io.lazuli.kernel.NodeId;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.certificate.RevokedSerials;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli certs}. */
@Command(name = "certs", description = "Makes, renews and revokes the certificates of a cloud's own CA.", subcommands = {
    CertsCommand.Init.class, CertsCommand.Add.class, RenewCommand.class, CertsCommand.Revoke.class, CertsCommand.ListAll.class,
    TrustCommand.class, StoredCaCommands.CaStatus.class, StoredCaCommands.HandOverCa.class, StoredCaCommands.ExportCa.class,
        StoredCaCommands.RotateCa.class})
public final class CertsCommand extends CloudCommand {

    @Override
    public Integer call() {
        return options().execute("certs", "list");
    }

    @Command(name = "init", description = "Makes a CA. Whoever can read its directory can make nodes.")
    static final class Init extends CaCommand {

        @Option(names = "--for", paramLabel = "DOMAIN|RANGE", split = ",",
                description =
                        "Constrain the CA to these domains and address ranges, such as 10.0.0.0/8 (default: no constraint).")
        private List<String> permitted = List.of();

        @Override
        boolean needsCa() {
            return false;
        }

        @Override
        void run(CaDirectory ca) throws IOException {
            if (ca.exists() || !ca.nodes().isEmpty()) {
                throw new CliException("there is a CA in " + ca.root() + " already; 'lazuli certs renew --new-ca' replaces it");
            }
            ca.create(permitted, Instant.now());
            print(Map.of("directory", ca.root().toString(), "ca", ca.authoritiesFile().toString()),
                    "Made a CA in " + ca.root() + ". Keep it off the nodes.\nNext: lazuli certs add NODE --host ADDRESS");
        }
    }

    @Command(name = "add", description = "Makes the key and the certificate of a node.")
    static final class Add extends CaCommand {

        @Parameters(paramLabel = "NODE", description = "The node, as 'lazuli status' names it. A new node takes this name.")
        private String node;

        @Option(names = "--host", paramLabel = "HOST", split = ",", description = {
            "Its lazuli.node.host, and more names that clients use, such as *.apps.example.org (default: as before, or NODE)."})
        private List<String> hosts = List.of();

        @Option(names = "--days", paramLabel = "N", defaultValue = "" + CaDirectory.NODE_LIFE_DAYS,
                description = "How long it is valid (default: ${DEFAULT-VALUE}).")
        private int days;

        @Override
        void run(CaDirectory ca) throws IOException {
            NodeId id = new NodeId(node);
            List<String> names = !hosts.isEmpty() ? hosts : Optional.ofNullable(ca.nodes().get(id))
                    .map(former -> Certificates.names(former.certificate())).orElse(List.of(node));
            X509Certificate made = ca.issue(id, names, endAfter(days)).certificate();
            print(Map.of("node", node, "directory", ca.directoryOf(id).toString(), "names", Certificates.names(made),
                    "serial", Certificates.serial(made), "ends", day(made)),
                    "Made a certificate for " + node + " (" + String.join(", ", Certificates.names(made)) + "), valid until "
                    + day(made)
                            + ".\nCopy " + ca.directoryOf(id) + " to the node, and name it in lazuli.tls.directory.");
        }
    }

    @Destroys
    @Command(name = "revoke", description = "Makes all nodes refuse the certificates that a node has got so far.")
    static final class Revoke extends CaCommand {

        @Parameters(paramLabel = "NODE", arity = "0..1", description = "The node. 'lazuli certs add' gives it a new certificate.")
        private String node;

        @Option(names = "--serial", paramLabel = "HEX",
                description = "Instead of NODE, one certificate, also of another tool's CA.")
        private String serial;

        @Override
        boolean needsCa() {
            return node != null;
        }

        @Override
        void run(CaDirectory ca) throws IOException {
            if ((node == null) == (serial == null)) {
                throw new CliException("name either a NODE or a --serial");
            }
            Set<String> serials = node == null ? Set.of(RevokedSerials.normalized(serial)) : ca.serialsOf(new NodeId(node));
            if (serials.isEmpty()) {
                throw new CliException("this CA has made no certificate for '" + node + "'; 'lazuli certs list' shows its nodes");
            }
            AdminClient admin = admin();
            List<String> whyNot = new ArrayList<>();
            Optional<RunningCloud> cloud = node == null ? Optional.of(new RunningCloud(admin)) : cloudOf(ca, whyNot::add);
            try {
                // The cloud goes first: a node that is cut off by its own files could not store the list any more.
                cloud.ifPresent(running -> tell(running, serials));
            } finally {
                if (ca.exists()) {
                    ca.revoke(serials);
                }
            }
            // The nodes of 'lazuli up' read the CA's own files.
            boolean local = options().endpoints().isEmpty() && ca.equals(new CloudDirectory(options().data()).certificates())
                    && !new CloudDirectory(options().data()).nodes().isEmpty();
            if (cloud.isEmpty() && !local) {
                throw new CliException("the revocation is noted in " + ca.root() + ", but no cloud was told: " + whyNot.getFirst()
                        + "; repeat this with --endpoint, or copy revoked.txt to all nodes");
            }
            cloud.ifPresent(running -> confirm(running, serials));
            print(Map.of("serials", new TreeSet<>(serials)), "Revoked " + String.join(", ", new TreeSet<>(serials)) + ".");
        }

        /** A node that is cut off by it does not answer any more, and need not know. */
        private void confirm(RunningCloud cloud, Set<String> serials) {
            try {
                List<String> behind =
                        cloud.await(report -> report.revoked().containsAll(serials) || !report.betweenNodes(), true);
                if (!behind.isEmpty()) {
                    console().note("lazuli: warning: the nodes " + behind
                            + " do not refuse it yet; they will when the store answers");
                }
                if (cloud.reports().values().stream().flatMap(Optional::stream).noneMatch(NodeTlsReport::betweenNodes)) {
                    console().note("lazuli: warning: this has no effect while lazuli.tls.nodes is off");
                }
            } catch (AdminException | CliException e) {
                console().note("lazuli: warning: the nodes cannot be asked whether they refuse it: " + e.getMessage());
            }
        }

        private static void tell(RunningCloud cloud, Set<String> serials) {
            cloud.admin()
                    .call(CertificateApi.REVOKE, new CertificateApi.Revoke(new CertificateApi.Serials(List.copyOf(serials))));
        }
    }

    @Command(name = "list", description = "Lists the certificates of the CA, and those that a running cloud has in use.")
    static final class ListAll extends CaCommand {

        private record Row(String of, String state, String ends, List<String> names, String serial) {}

        @Override
        boolean needsCa() {
            return false;
        }

        @Override
        void run(CaDirectory ca) throws IOException {
            List<Row> rows = new ArrayList<>();
            SortedMap<String, Optional<NodeTlsReport>> reports = ca.exists()
                    ? cloudOf(ca, why -> { }).map(RunningCloud::reports).orElseGet(TreeMap::new) : reportsWithoutCa(ca);
            Set<String> used = reports.values().stream().flatMap(Optional::stream)
                    .flatMap(report -> report.certificates().stream()).map(CertificateApi.Certificate::serial)
                    .collect(Collectors.toSet());
            if (ca.exists()) {
                addOwn(ca, rows, reports.isEmpty() ? Optional.empty() : Optional.of(used));
            }
            Set<String> listed = rows.stream().map(Row::serial).collect(Collectors.toCollection(HashSet::new));
            reports.forEach((node, report) -> report.stream().flatMap(told -> told.certificates().stream())
                    .filter(certificate -> listed.add(certificate.serial()))
                    .forEach(certificate ->
                    rows.add(new Row(certificate.use().equals("node") ? node : certificate.source(), "in use",
                            LocalDate.ofInstant(Instant.ofEpochMilli(certificate.notAfterMillis()), ZoneOffset.UTC).toString(),
                            certificate.names(), certificate.serial()))));
            Table table = new Table("OF", "STATE", "ENDS", "NAMES", "SERIAL");
            rows.forEach(row -> table.row(row.of(), row.state(), row.ends(), String.join(", ", row.names()), row.serial()));
            print(Map.of("certificates", rows), rows.isEmpty() ? "The cloud has no certificates." : table.toString());
        }

        private SortedMap<String, Optional<NodeTlsReport>> reportsWithoutCa(CaDirectory ca) {
            try {
                return new RunningCloud(admin()).reports();
            } catch (CliException e) {
                throw new CliException("there is no CA in " + ca.root() + ", and " + e.getMessage());
            }
        }

        /** @param used empty if no cloud has told it */
        private static void addOwn(CaDirectory ca, List<Row> rows, Optional<Set<String>> used) throws IOException {
            X509Certificate signing = ca.rootOf(ca.issuer());
            Optional<X509Certificate> next = ca.nextIssuer().isPresent() ? Optional.of(ca.rootOf(ca.nextIssuer().get()))
                    : Optional.empty();
            for (X509Certificate root : ca.authorities()) {
                rows.add(new Row("CA", root.equals(signing) ? "signs" : next.equals(Optional.of(root)) ? "next" : "former",
                        day(root),
                        root.equals(signing) ? ca.issuer().permitted() : List.of(), Certificates.serial(root)));
            }
            Set<String> revoked = ca.revoked();
            ca.nodes().forEach((node, identity) -> {
                String serial = Certificates.serial(identity.certificate());
                String state = revoked.contains(serial) ? "revoked" : !identity.isValidAt(Instant.now()) ? "expired"
                        : used.map(all -> all.contains(serial) ? "in use" : "not in use").orElse("valid");
                rows.add(new Row(node.value(), state, day(identity.certificate()), Certificates.names(identity.certificate()),
                        serial));
            });
        }
    }
}
