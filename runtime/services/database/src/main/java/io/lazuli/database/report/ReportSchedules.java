package io.lazuli.database.report;

import io.lazuli.api.ApiJson;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.service.Samples;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A snapshot of all report schedules of the cloud. Pure. */
record ReportSchedules(List<ReportCatalog> catalogs) {

    private static final Comparator<ScheduledReport> BY_AGE =
            Comparator.<ScheduledReport>comparingLong(line -> line.schedule().setMillis())
            .thenComparing(ScheduledReport::database).thenComparing(line -> line.report().name());

    /** A report that has a schedule. */
    record ScheduledReport(String database, SavedReport report) {

        Schedule schedule() {
            return report.schedule();
        }
    }

    /** Returns the reports whose schedules are due, the most overdue first. */
    static List<SavedReport> dueIn(ReportCatalog catalog, long nowMillis) {
        return catalog.scheduled().stream().filter(report -> !report.schedule().at(nowMillis).equals(report.schedule()))
                .sorted(Comparator.comparingLong(report -> report.schedule().nextMillis())).toList();
    }

    /** Whether an older schedule of another report has the folder of this one's. A restore can bring two together. */
    boolean isTaken(String database, SavedReport report) {
        ScheduledReport own = new ScheduledReport(database, report);
        return lines().filter(other -> !other.database().equals(database) || !other.report().name().equals(report.name()))
                .anyMatch(other -> other.schedule().folder().equals(report.schedule().folder()) && !other.schedule().hasStopped()
                        && BY_AGE.compare(other, own) < 0);
    }

    List<Trouble> troubles() {
        return lines().filter(line -> line.schedule().outcome().fault() != null).map(ReportSchedules::trouble).toList();
    }

    /** The limits on databases and schedules bound the series. */
    void addTo(Samples samples) {
        lines().forEach(line -> samples.flag("lazuli.report.failing", "Whether the last run of a report's schedule has failed",
                line.schedule().outcome().fault() != null, "database", line.database(), "report", line.report().name()));
    }

    private Stream<ScheduledReport> lines() {
        return catalogs.stream()
                .flatMap(catalog -> catalog.scheduled().stream().map(report -> new ScheduledReport(catalog.database(), report)));
    }

    private static Trouble trouble(ScheduledReport line) {
        Schedule.Outcome outcome = line.schedule().outcome();
        String names = line.database() + " " + line.report().name();
        return new Trouble(ApiJson.word(TroubleApi.Kind.REPORT), null, line.report().name(), null, line.database(), 1,
                outcome.failingSinceMillis(),
                "the schedule of the report " + line.report().name() + " of database " + line.database() + " fails",
                outcome.fault().words(), "its latest.csv grows old", line.schedule().hasStopped()
                        ? "set it anew with 'lazuli report schedule " + names + "', or end it with 'unschedule'"
                        : "see why with 'lazuli report show " + names + "'");
    }
}
