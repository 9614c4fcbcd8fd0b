package io.lazuli.database.report;

import io.lazuli.api.database.ReportApi;
import java.util.List;

/** Turns what is stored into the records of the API. Pure. */
final class ReportViews {

    private ReportViews() {}

    static ReportApi.Reports listOf(List<ReportCatalog> catalogs) {
        return new ReportApi.Reports(
                catalogs.stream().flatMap(catalog -> catalog.reports().stream().map(report -> summary(catalog, report))).toList(),
                catalogs.stream().flatMap(catalog -> catalog.pages().stream().map(page -> page(catalog, page))).toList());
    }

    static ReportApi.Page page(ReportCatalog catalog, ReportCatalog.Page page) {
        return new ReportApi.Page(catalog.database(), catalog.project(), page.name(), page.reports(), page.refreshSeconds());
    }

    static ReportApi.Saved saved(ReportCatalog catalog, String name) {
        SavedReport report = catalog.get(name);
        return new ReportApi.Saved(
                summary(catalog, report), report.sql(), report.savedBy(),
                report.scheduled().map(ReportViews::schedule).orElse(null));
    }

    private static ReportApi.Report summary(ReportCatalog catalog, SavedReport report) {
        return new ReportApi.Report(catalog.database(), catalog.project(), report.name(), report.description(),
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
