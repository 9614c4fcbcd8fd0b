package io.lazuli.cli.traffic;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.TrafficApi;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What commands print about maintenance and staged shares. */
public final class TrafficText {

    private TrafficText() {}

    /** No sentence while all visitors get the live version. */
    public static List<String> of(Deployment deployment) {
        List<String> sentences = new ArrayList<>();
        if (Boolean.TRUE.equals(deployment.maintenance())) {
            sentences.add(maintenance(deployment.name(), true));
        }
        if (deployment.stagedPercent() != null) {
            sentences.add("The staged version of " + deployment.name() + " has " + deployment.stagedPercent()
                    + "% of the visitors. 'lazuli traffic " + deployment.name() + "' compares it with the live one.");
        }
        return sentences;
    }

    static String maintenance(String name, boolean on) {
        return name + (on ? " is in maintenance. 'lazuli maintenance " + name + " off' lets visitors in again."
                : " is not in maintenance.");
    }

    static List<String> warnings(TrafficApi.Gateways gateways) {
        List<String> warnings = new ArrayList<>();
        int missing = gateways.silent() + gateways.unreachable();
        if (missing > 0) {
            warnings.add("lazuli: warning: " + Words.count(missing, "gateway")
                    + " did not answer, and may serve visitors as before; 'lazuli status' shows the nodes");
        }
        if (gateways.behind() > 0) {
            warnings.add("lazuli: warning: the last change has yet to reach " + Words.count(gateways.behind(), "gateway"));
        }
        return warnings;
    }

    static String comparison(String name, TrafficApi.Traffic traffic) {
        Table table = new Table("SIDE", "VERSION", "SHARE", "REQUESTS", "ERRORS", "ERROR RATE", "P50", "P95", "P99");
        addRow(table, "live", traffic.liveVersion(), 100 - traffic.stagedPercent(), traffic.recent().live());
        if (traffic.stagedVersion() != null) {
            addRow(table, "staged", traffic.stagedVersion(), traffic.stagedPercent(), traffic.recent().staged());
        }
        return table + "\nRequests of visitors in the last " + traffic.recent().windowSeconds() / 60 + " minutes."
                + (traffic.stagedVersion() == null ? " Nothing is staged." : "")
                + (traffic.maintenance() ? "\n" + maintenance(name, true) : "");
    }

    private static void addRow(Table table, String label, int version, int percent, TrafficApi.Side side) {
        table.row(label, version, percent + "%", side.requests(), side.errors(),
                side.requests() == 0 ? "-" : String.format(Locale.ROOT, "%.1f%%", 100.0 * side.errors() / side.requests()),
                time(side.p50Micros()), time(side.p95Micros()), time(side.p99Micros()));
    }

    private static String time(Long micros) {
        return micros == null ? "-" : String.format(Locale.ROOT, micros < 10_000 ? "%.1fms" : "%.0fms", micros / 1_000.0);
    }
}
