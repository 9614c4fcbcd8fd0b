package io.lazuli.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The figures of one run in Markdown, each with its ratio to another figure of the same run. */
final class SpeedTable {

    private final List<String> lines =
            new ArrayList<>(List.of("| What | Nodes | Figure | p50, p99 | Ratio |", "|---|---|---|---|---|"));

    void rate(String what, int nodes, ClosedLoop.Result result, String... ratios) {
        add(what, nodes, String.format(Locale.ROOT, "%,.0f/s", result.perSecond()), result.p99Millis() == 0 ? ""
                : String.format(Locale.ROOT, "%.1f ms, %.1f ms", result.p50Millis(), result.p99Millis()), ratios);
    }

    void seconds(String what, int nodes, double seconds, String... ratios) {
        add(what, nodes, String.format(Locale.ROOT, "%.2f s", seconds), "", ratios);
    }

    void text(String what, int nodes, String figure, String... ratios) {
        add(what, nodes, figure, "", ratios);
    }

    static String ratio(ClosedLoop.Result result, ClosedLoop.Result base, String nameOfBase) {
        return ratio(result.perSecond(), base.perSecond(), nameOfBase);
    }

    static String ratio(double figure, double base, String nameOfBase) {
        return String.format(Locale.ROOT, "%.2f of %s", figure / base, nameOfBase);
    }

    private void add(String what, int nodes, String figure, String latency, String... ratios) {
        lines.add("| " + String.join(" | ", what, Integer.toString(nodes), figure, latency, String.join("; ", ratios)) + " |");
        System.err.println(lines.getLast());
    }

    @Override
    public String toString() {
        return String.join("\n", lines);
    }
}
