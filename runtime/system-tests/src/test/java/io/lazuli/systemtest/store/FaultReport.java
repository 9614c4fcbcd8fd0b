package io.lazuli.systemtest.store;

import io.lazuli.systemtest.load.Broken;
import io.lazuli.systemtest.support.FaultKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What clients noticed of faults, kind by kind, as a table in Markdown. */
final class FaultReport {

    static final List<String> SERVICES = List.of("queue", "table", "blob");

    private static final List<String> COLUMNS = List.of(
            "Fault", "Runs", "Lost", "Back", "Double", "Longest gap: queues", "tables", "blobs", "Whole again after",
            "Latency before, ms", "while healing, ms", "Ended unasked", "Errors");

    /**
     * One fault.
     *
     * @param errors how many requests were not successful, by reason
     * @param gapSeconds the longest time without success, by service
     * @param wholeSeconds from when the node was started again, or could work again, until the cloud was whole; infinite if it
     *     never was
     * @param usualMillis median latency before the fault
     * @param healingMillis the same from when the node was started again until the cloud was whole
     * @param ended nodes that ended although nobody killed them
     */
    record Outcome(
            Map<String, Integer> errors, Map<String, Double> gapSeconds, double wholeSeconds, int usualMillis, int healingMillis,
            List<String> ended) {}

    private final Map<FaultKind, List<Outcome>> outcomes = new EnumMap<>(FaultKind.class);
    private final Map<FaultKind, Broken> broken = new EnumMap<>(FaultKind.class);
    private final Map<FaultKind, String> skipped = new EnumMap<>(FaultKind.class);

    void add(FaultKind kind, Outcome outcome) {
        outcomes.computeIfAbsent(kind, first -> new ArrayList<>()).add(outcome);
    }

    void add(FaultKind kind, Broken promises) {
        broken.merge(kind, promises, Broken::and);
    }

    void skip(FaultKind kind, String reason) {
        skipped.put(kind, reason);
    }

    /** Every promise that was not kept; empty if all were. */
    List<String> problems() {
        return broken.entrySet().stream().filter(entry -> !entry.getValue().isNothing())
                .map(entry -> entry.getKey().option() + ": " + entry.getValue()).toList();
    }

    boolean isEmpty() {
        return outcomes.isEmpty();
    }

    /** Times are in seconds: the median and the worst. */
    String markdown() {
        StringBuilder text = new StringBuilder("| " + String.join(" | ", COLUMNS) + " |\n")
                .append("|---".repeat(COLUMNS.size())).append("|\n");
        outcomes.forEach((kind, all) -> text.append(row(kind, all)));
        skipped.forEach((kind, reason) -> text.append("\nSkipped: " + kind.title() + ". " + reason + "\n"));
        problems().forEach(problem -> text.append("\nBroken: ").append(problem).append('\n'));
        return text.toString();
    }

    private String row(FaultKind kind, List<Outcome> all) {
        Broken promises = broken.getOrDefault(kind, Broken.NOTHING);
        Map<String, Integer> errors = new TreeMap<>();
        all.forEach(outcome -> outcome.errors().forEach((reason, count) -> errors.merge(reason, count, Integer::sum)));
        List<String> cells = new ArrayList<>(List.of(
                kind.title(), Integer.toString(all.size()), Integer.toString(promises.lost().size()),
                Integer.toString(promises.back().size()), Integer.toString(promises.twice().size())));
        for (String service : SERVICES) {
            cells.add(medianAndWorst(all.stream().map(outcome -> outcome.gapSeconds().get(service))));
        }
        cells.add(medianAndWorst(all.stream().map(Outcome::wholeSeconds)));
        cells.add(medianAndWorst(all.stream().map(outcome -> (double) outcome.usualMillis())));
        cells.add(medianAndWorst(all.stream().map(outcome -> (double) outcome.healingMillis())));
        cells.add(Long.toString(all.stream().mapToLong(outcome -> outcome.ended().size()).sum()));
        List<String> counted = errors.entrySet().stream().map(error -> error.getValue() + " × " + error.getKey()).toList();
        cells.add(counted.isEmpty() ? "none" : String.join(", ", counted));
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String medianAndWorst(Stream<Double> values) {
        double[] sorted = values.mapToDouble(Double::doubleValue).sorted().toArray();
        return text(sorted[(sorted.length - 1) / 2]) + (sorted.length == 1 ? "" : ", " + text(sorted[sorted.length - 1]));
    }

    private static String text(double seconds) {
        return Double.isInfinite(seconds) ? "never" : String.format(Locale.ROOT, "%.1f", seconds);
    }
}
