package io.lazuli.cli.certs;

import io.lazuli.api.certs.CertificateApi;
import io.lazuli.api.certs.CertificateApi.NodeTlsReport;
import io.lazuli.api.monitor.DiagnosisApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The cloud that a CA serves, as far as it runs and answers. Its nodes tell which certificates they have now. */
final class RunningCloud {

    /** Nodes look at their files every second, and at the cloud's revocations every two. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long PAUSE_MILLIS = 250;

    private final AdminClient admin;

    RunningCloud(AdminClient admin) {
        this.admin = admin;
    }

    /**
     * Empty if no cloud answers, or if none of its nodes has a certificate of this CA.
     *
     * @param whyNot is told the reason then
     */
    static Optional<RunningCloud> of(Supplier<AdminClient> admin, Set<String> serials, Consumer<String> whyNot) {
        try {
            RunningCloud cloud = new RunningCloud(admin.get());
            if (cloud.reports().values().stream().flatMap(Optional::stream).flatMap(report -> report.certificates().stream())
                    .anyMatch(certificate -> serials.contains(certificate.serial()))) {
                return Optional.of(cloud);
            }
            whyNot.accept("the cloud that answers has no certificate of this CA");
        } catch (AdminException | CliException e) {
            whyNot.accept(e.getMessage().split("; ", 2)[0]);
        }
        return Optional.empty();
    }

    static Set<String> serials(NodeTlsReport report, String use) {
        return report.certificates().stream().filter(certificate -> certificate.use().equals(use))
                .map(CertificateApi.Certificate::serial).collect(Collectors.toSet());
    }

    AdminClient admin() {
        return admin;
    }

    /** Of all members, by their names. Empty for one that does not answer. */
    SortedMap<String, Optional<NodeTlsReport>> reports() {
        SortedMap<String, Optional<NodeTlsReport>> reports = new TreeMap<>();
        for (String node : admin.call(DiagnosisApi.MEMBERS).formatLevels().keySet()) {
            try {
                reports.put(node, Optional.of(Reply.read(admin.call(DiagnosisApi.ASK,
                        new DiagnosisApi.Question(node, CertificateApi.TLS_TOPIC, "", 0L)), NodeTlsReport.class).value()));
            } catch (AdminException silent) {
                reports.put(node, Optional.empty());
            }
        }
        return reports;
    }

    /**
     * Waits a while until the condition holds of all members. Returns those of which it does not.
     *
     * @param ofSilent what counts for a member that does not answer
     */
    List<String> await(Predicate<NodeTlsReport> condition, boolean ofSilent) {
        long beganNanos = System.nanoTime();
        while (true) {
            List<String> behind = reports().entrySet().stream()
                    .filter(node -> !node.getValue().map(condition::test).orElse(ofSilent))
                    .map(Map.Entry::getKey).toList();
            if (behind.isEmpty() || System.nanoTime() - beganNanos > PATIENCE_NANOS) {
                return behind;
            }
            try {
                Thread.sleep(PAUSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CliException("interrupted");
            }
        }
    }
}
