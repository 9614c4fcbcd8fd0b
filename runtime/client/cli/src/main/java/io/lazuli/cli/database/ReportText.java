package io.lazuli.cli.database;

import static io.lazuli.cli.command.ServiceCall.time;

import io.lazuli.api.database.ReportApi;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.DurationText;
import io.lazuli.cli.terminal.Table;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Reports, pages and schedules for people. */
final class ReportText {

    private ReportText() {}

    static String of(ReportApi.Reports all) {
        if (all.reports().isEmpty()) {
            return "No reports. 'lazuli report save DATABASE NAME SQL' saves one.";
        }
        Table reports = new Table("DATABASE", "REPORT", "PARAMETERS", "SCHEDULED", "DESCRIPTION");
        all.reports().forEach(report -> reports.row(report.database(), report.name(), oneLine(parameters(report)),
                report.scheduled() ? "yes" : "no", oneLine(report.description())));
        Table pages = new Table("DATABASE", "PAGE", "REFRESH", "REPORTS");
        all.pages().forEach(page -> pages.row(page.database(), page.name(),
                page.refreshSeconds() == 0 ? "never" : DurationText.format(page.refreshSeconds()),
                String.join(", ", page.reports())));
        return Console.plain(reports + (all.pages().isEmpty() ? "" : "\n\n" + pages));
    }

    static String of(ReportApi.Saved saved) {
        ReportApi.Report report = saved.report();
        StringJoiner text = new StringJoiner("\n").add("Report       " + report.name() + " of database " + report.database());
        addUnlessEmpty(text, "Description  ", report.description());
        addUnlessEmpty(text, "Parameters   ", parameters(report));
        text.add("Saved        " + time(report.savedAtMillis()) + " by " + saved.savedBy());
        if (saved.schedule() instanceof ReportApi.Schedule schedule) {
            ReportApi.Plan plan = schedule.plan();
            text.add("Schedule     " + plan.cron() + " in " + plan.timeZone() + ", set by " + schedule.setBy())
                    .add("Folder       " + plan.account() + "/" + plan.container() + "/" + plan.folder());
            addUnlessEmpty(text, "Values       ", plan.values().entrySet().stream().map(Object::toString)
                    .collect(Collectors.joining(", ")));
            text.add("Written      " + (schedule.writtenAtMillis() == 0 ? "not yet"
                    : time(schedule.writtenAtMillis()) + " as " + schedule.lastBlob()))
                    .add("Next run     " + (schedule.nextAtMillis() == 0 ? "none" : time(schedule.nextAtMillis())));
            addUnlessEmpty(text, "Failure      ", schedule.failure());
        }
        return Console.plain(text.add("").add(saved.sql().strip()).toString());
    }

    static String scheduled(ReportApi.Saved saved) {
        ReportApi.Plan plan = saved.schedule().plan();
        return Console.plain("Scheduled. The first run begins now; 'lazuli report show " + saved.report().database() + " "
                + saved.report().name() + "' tells how it went.\nA link for a spreadsheet: lazuli blob url " + plan.container()
                + "/" + plan.folder() + "/latest.csv --account " + plan.account() + " --hours 168");
    }

    /** As {@code save} takes them. */
    private static String parameters(ReportApi.Report report) {
        return report.parameters().stream().map(one -> one.name() + ":" + one.type() + (one.optional() ? ":optional" : "")
                + (one.defaultValue() == null ? "" : "=" + one.defaultValue())).collect(Collectors.joining(" "));
    }

    private static void addUnlessEmpty(StringJoiner text, String label, String value) {
        if (!value.isEmpty()) {
            text.add(label + oneLine(value));
        }
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\R", " ");
    }
}
