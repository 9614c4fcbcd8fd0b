package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.Failure;
import io.lazuli.api.workflow.WorkflowDetail;
import io.lazuli.api.workflow.WorkflowDetail.Attempt;
import io.lazuli.api.workflow.WorkflowDetail.Entry;
import io.lazuli.api.workflow.WorkflowDetail.Wait;
import io.lazuli.cli.terminal.Age;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A workflow as people read it. No text of users keeps a character that a terminal would obey. */
final class WorkflowText {

    static final int CELL_CHARS = 60;
    static final int LINE_CHARS = 400;

    private static final int MAX_TRACE_LINES = 12;
    private static final int EXACT_MILLIS = 10_000;
    private static final Set<String> LASTING_KINDS = Set.of("timer", "call", "lock");
    private static final String LABEL = "%-15s";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    private final List<String> lines = new ArrayList<>();

    private WorkflowText() {}

    static String of(WorkflowDetail workflow) {
        WorkflowText text = new WorkflowText();
        text.addFacts(workflow);
        workflow.waits().forEach(wait -> text.add("Waits for", wait(wait)));
        if (workflow.waitCount() > workflow.waits().size()) {
            text.add("Waits for", workflow.waitCount() - workflow.waits().size() + " more");
        }
        workflow.warnings().forEach(warning -> text.add("Warning", warning));
        if (workflow.rounds() != null) {
            text.lines.add("\n" + rounds(workflow));
        }
        if (!workflow.timeline().isEmpty()) {
            text.lines.add(workflow.timelineFrom() == 0 ? "" : "\nEarlier entries that are left out: " + workflow.timelineFrom());
            text.lines.add(timeline(workflow.timeline()));
        }
        return String.join("\n", text.lines);
    }

    /** In the zone of this machine. */
    static String time(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()));
    }

    /** Empty without an end. */
    static String took(long startMillis, Long endMillis) {
        if (endMillis == null) {
            return "";
        }
        long millis = Math.max(0, endMillis - startMillis);
        return millis < EXACT_MILLIS ? millis + "ms" : Age.of(millis);
    }

    static String named(String name, String version) {
        return version == null ? name : name + " (" + version + ")";
    }

    static String error(Failure failure) {
        return failure.type() + (failure.type().isEmpty() || failure.message().isEmpty() ? "" : ": ") + failure.message();
    }

    /** Null for null. */
    static String shortened(String text, int maxChars) {
        return text == null || text.codePointCount(0, text.length()) <= maxChars ? text
                : text.substring(0, text.offsetByCodePoints(0, maxChars)) + "...";
    }

    private void addFacts(WorkflowDetail workflow) {
        add("Id", workflow.id());
        add("Name", named(workflow.name(), workflow.version()));
        add("Status", workflow.status());
        add("Created", time(workflow.createdMillis()));
        add("Ended", workflow.completedMillis() == null ? null : time(workflow.completedMillis()));
        add("Parent", workflow.parentId());
        workflow.tags().forEach((key, value) -> add("Tag", key + "=" + value));
        add("Input", shortened(workflow.input(), LINE_CHARS));
        add("Custom status", shortened(workflow.customStatus(), LINE_CHARS));
        add("Output", shortened(workflow.output(), LINE_CHARS));
        for (Failure failure = workflow.failure(); failure != null; failure = failure.cause()) {
            String error = error(failure);
            add(failure.equals(workflow.failure()) ? "Failure" : "Caused by", shortened(error, LINE_CHARS));
            Objects.requireNonNullElse(failure.stackTrace(), "").lines().dropWhile(error::contains).limit(MAX_TRACE_LINES)
                    .forEach(line -> add("", shortened(line.strip(), LINE_CHARS)));
        }
    }

    /** Nothing for null. */
    private void add(String label, String value) {
        if (value != null) {
            lines.add(fact(label, value));
        }
    }

    static String fact(String label, String value) {
        return LABEL.formatted(label.isEmpty() ? "" : label + ":") + Console.plain(value).replace('\n', ' ');
    }

    static String wait(Wait wait) {
        String out = wait.outSinceMillis() == null ? ""
                : "; out for " + Age.of(System.currentTimeMillis() - wait.outSinceMillis());
        String again = wait.deliveries() == null || wait.deliveries() < 2 ? "" : "; handed out " + wait.deliveries() + " times";
        return wait.text() + " (since " + time(wait.sinceMillis())
                + (wait.untilMillis() == null ? "" : "; until " + time(wait.untilMillis())) + out + again
                + (wait.crashes() == null ? "" : "; crashes of its instance: " + wait.crashes()) + ")";
    }

    private static String rounds(WorkflowDetail workflow) {
        Table table = new Table("ROUND", "BEGAN", "TOOK", "EVENTS");
        int back = workflow.rounds().size();
        for (WorkflowDetail.Round round : workflow.rounds()) {
            table.row(back-- + " before", time(round.startMillis()), took(round.startMillis(), round.endMillis()),
                    Integer.toString(round.historyEvents()));
        }
        table.row("present", time(workflow.roundMillis()), took(workflow.roundMillis(), workflow.completedMillis()),
                Integer.toString(workflow.historyEvents()));
        return table.toString();
    }

    private static String timeline(List<Entry> entries) {
        Table table = new Table("TIME", "WHAT", "NAME", "STATE", "TOOK", "");
        for (Entry entry : entries) {
            boolean lasts = entry.attemptCount() > 0 || LASTING_KINDS.contains(entry.kind());
            table.row(time(entry.startMillis()), entry.kind(), entry.name(),
                    lasts || entry.endMillis() == null ? entry.state() : "",
                    lasts ? took(entry.startMillis(), entry.endMillis()) : "", details(entry));
            int number = entry.attemptCount() - entry.attempts().size();
            for (Attempt attempt : entry.attemptCount() > 1 ? entry.attempts() : List.<Attempt>of()) {
                String state = attempt.error() != null ? "failed" : attempt.endMillis() != null ? "done" : entry.state();
                table.row(time(attempt.startMillis()), "", "  attempt " + ++number, state,
                        took(attempt.startMillis(), attempt.endMillis()), shortened(attempt.error(), CELL_CHARS));
            }
        }
        return table.toString();
    }

    private static String details(Entry entry) {
        if (entry.kind().equals("limit")) {
            return "was passed, so it compensates: " + shortened(entry.input(), LINE_CHARS);
        }
        String outcome = entry.failure() == null ? entry.result() : error(entry.failure());
        String target =
                entry.entityIds() == null ? entry.workflowId() : shortened(String.join(", ", entry.entityIds()), LINE_CHARS);
        return Stream.of(target, entry.fireAtMillis() == null ? null : "for " + time(entry.fireAtMillis()),
                        shortened(entry.input(), CELL_CHARS), outcome == null ? null : "-> " + shortened(outcome, CELL_CHARS))
                .filter(Objects::nonNull).collect(Collectors.joining(" "));
    }
}
