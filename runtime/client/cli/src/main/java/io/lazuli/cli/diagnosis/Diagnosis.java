package io.lazuli.cli.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The findings, what was checked, and what could not be. The doctor's rules fill it. */
public final class Diagnosis {

    public record Unchecked(Check check, String node, String reason) {}

    private final List<Finding> findings = new ArrayList<>();
    private final List<Unchecked> unchecked = new ArrayList<>();
    private final Comparator<Check> order;
    private final Map<Check, List<String>> checked;

    public Diagnosis() {
        this(List.of());
    }

    /** @param ofServices the checks of the services, in the order of the output */
    public Diagnosis(List<Check> ofServices) {
        order = Comparator.<Check>comparingInt(Check.inOrder(ofServices)::indexOf).thenComparing(Check::label);
        checked = new TreeMap<>(order);
    }

    public void add(Finding.Severity severity, Check check, String node, String problem, String consequence, String remedy) {
        findings.add(new Finding(severity, check, node, problem, consequence, remedy));
    }

    /** {@code seen} is a few words on what was measured. */
    public void checked(Check check, String seen) {
        checked.computeIfAbsent(check, key -> new ArrayList<>()).add(seen);
    }

    public void unchecked(String node, String reason, Check... checks) {
        for (Check check : checks) {
            unchecked.add(new Unchecked(check, node, reason));
        }
    }

    /** The worst first. */
    public List<Finding> findings() {
        return findings.stream().sorted(Comparator.comparing(Finding::severity).thenComparing(Finding::check, order)).toList();
    }

    public List<Unchecked> unchecked() {
        return List.copyOf(unchecked);
    }

    public int exitCode() {
        return findings.stream().mapToInt(finding -> finding.severity().exitCode()).max().orElse(0);
    }

    /** The form of {@code --json}. Every text goes through {@code scrub}. */
    public Map<String, Object> json(UnaryOperator<String> scrub) {
        return object(
                "result", exitCode() == 0 ? "ok" : findings().getFirst().severity().label(),
                "findings", findings().stream().map(finding -> object(
                        "severity", finding.severity().label(), "check", finding.check().label(), "node", finding.node(),
                        "problem", scrub.apply(finding.problem()), "consequence", finding.consequence(),
                        "remedy", scrub.apply(finding.remedy()))).toList(),
                "checked", checked.entrySet().stream().map(entry ->
                        object("check", entry.getKey().label(), "seen", entry.getValue().stream().map(scrub).toList())).toList(),
                "unchecked", unchecked.stream().map(entry -> object(
                        "check", entry.check().label(), "node", entry.node(), "reason", scrub.apply(entry.reason()))).toList());
    }

    /** For people: the findings come last, where a terminal leaves them in sight. */
    public String text() {
        StringBuilder text = new StringBuilder("Checked\n");
        checked.forEach((check, seen) ->
                text.append("  %-14s %s\n".formatted(check.label(), String.join("\n" + " ".repeat(17), seen))));
        if (!unchecked.isEmpty()) {
            text.append("\nNot checked\n");
        }
        unchecked.stream()
                .collect(Collectors.groupingBy(
                        entry -> (entry.node().isEmpty() ? "" : " of " + entry.node()) + ": " + entry.reason(),
                        LinkedHashMap::new,
                        Collectors.mapping(entry -> entry.check().label(), Collectors.joining(", "))))
                .forEach((reason, checks) -> text.append("  ").append(checks).append(reason).append('\n'));
        findings().forEach(finding -> text.append("\n%s (%s): %s\n  Leads to:   %s\n  What to do: %s\n".formatted(
                finding.severity(), finding.check().label(), finding.problem(), finding.consequence(), finding.remedy())));
        return text.append('\n').append(summary()).toString();
    }

    private String summary() {
        List<String> counts = new ArrayList<>();
        for (Finding.Severity severity : Finding.Severity.values()) {
            long count = findings.stream().filter(finding -> finding.severity() == severity).count();
            if (count > 0) {
                counts.add(Words.count(count, severity.label()));
            }
        }
        return counts.isEmpty() ? "Nothing is wrong with what was checked." : String.join(", ", counts) + ".";
    }

    private static Map<String, Object> object(Object... namesAndValues) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return object;
    }
}
