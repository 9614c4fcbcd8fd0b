package io.lazuli.database.report;

import io.lazuli.api.database.ReportApi;
import java.util.List;

/** Turns what is stored into the records of the API. Pure. */
final class ReportViews {

    private ReportViews() {}

    static ReportApi.Reports listOf(List<ReportCatalog> books) {
        return new ReportApi.Reports(
                books.stream().flatMap(book -> book.reports().stream().map(report -> summary(book, report))).toList(),
                books.stream().flatMap(book -> book.pages().stream().map(page -> page(book, page))).toList());
    }

    static ReportApi.Page page(ReportCatalog book, ReportCatalog.Page page) {
        return new ReportApi.Page(book.database(), book.project(), page.name(), page.reports(), page.refreshSeconds());
    }

    static ReportApi.Saved saved(ReportCatalog book, String name) {
        SavedReport report = book.get(name);
        return new ReportApi.Saved(
                summary(book, report), report.sql(), report.savedBy(), report.scheduled().map(ReportViews::schedule).orElse(null));
    }

    private static ReportApi.Report summary(ReportCatalog book, SavedReport report) {
        return new ReportApi.Report(book.database(), book.project(), report.name(), report.description(),
                report.parameters().stream().map(one ->
                        new ReportApi.ReportParameter(one.name(), one.type(), one.defaultValue(), one.optional())).toList(),
                report.schedule() != null, report.savedMillis());
    }

    private static ReportApi.Schedule schedule(Schedule schedule) {
        Schedule.Folder folder = schedule.folder();
        Schedule.Outcome outcome = schedule.outcome();
        return new ReportApi.Schedule(
                new ReportApi.Plan(schedule.cron(), schedule.timeZone(), folder.account(), folder.container(), folder.path(),
                        schedule.values()),
                schedule.setBy(), schedule.nextMillis(), outcome.writtenMillis(), outcome.lastBlob(), outcome.fault() == null ? ""
                        : outcome.fault().words() + (outcome.detail().isEmpty() ? "" : ": " + outcome.detail()));
    }
}
