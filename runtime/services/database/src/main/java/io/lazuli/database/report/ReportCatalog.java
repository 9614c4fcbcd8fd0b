package io.lazuli.database.report;

import io.lazuli.api.ApiException;
import io.lazuli.api.database.ReportApi;
import io.lazuli.database.model.StoredJson;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The reports and pages of one database, as one stored document. Both lists are sorted by name. Pure. Refusals are
 * {@link ApiException}s.
 *
 * @param project of the database. A database of that name in another project does not get them
 */
record ReportCatalog(String database, String project, List<SavedReport> reports, List<Page> pages) {

    static final int MAX_REPORTS = 100;
    static final int MAX_SCHEDULES = 20;
    static final int MAX_PAGES = 20;
    static final int MAX_REPORTS_OF_PAGE = 12;
    /** Half a document, so that the outcomes of schedules always fit. */
    static final int MAX_BYTES = 512 << 10;

    record Page(String name, List<String> reports, int refreshSeconds) {}

    static ReportCatalog empty(String database, String project) {
        return new ReportCatalog(database, project, List.of(), List.of());
    }

    static ReportCatalog of(String text) {
        return StoredJson.read(text, ReportCatalog.class);
    }

    String text() {
        return StoredJson.write(this);
    }

    ReportCatalog cleared() {
        return empty(database, project);
    }

    Optional<SavedReport> find(String name) {
        return reports.stream().filter(report -> report.name().equals(name)).findAny();
    }

    SavedReport get(String name) {
        return find(name).orElseThrow(
                () -> new ApiException(404, "ReportNotFound", "database '" + database + "' has no report '" + name + "'"));
    }

    List<SavedReport> scheduled() {
        return reports.stream().filter(report -> report.schedule() != null).toList();
    }

    /** Adds the report, or replaces the one with its name. */
    ReportCatalog with(SavedReport report) {
        return new ReportCatalog(database, project,
                Stream.concat(reports.stream().filter(other -> !other.name().equals(report.name())), Stream.of(report))
                        .sorted(Comparator.comparing(SavedReport::name)).toList(), pages);
    }

    ReportCatalog with(Page page) {
        if (page.reports().isEmpty() || page.reports().size() > MAX_REPORTS_OF_PAGE
                || page.reports().stream().distinct().count() < page.reports().size()) {
            throw ApiException.invalid("a page has 1 to " + MAX_REPORTS_OF_PAGE + " different reports");
        }
        if (page.refreshSeconds() != 0 && (page.refreshSeconds() < ReportApi.MIN_REFRESH_SECONDS
                || page.refreshSeconds() > ReportApi.MAX_REFRESH_SECONDS)) {
            throw ApiException.invalid("a page refreshes itself every " + ReportApi.MIN_REFRESH_SECONDS + " to "
                    + ReportApi.MAX_REFRESH_SECONDS + " seconds, or with 0 never");
        }
        page.reports().forEach(this::get);
        return new ReportCatalog(database, project, reports,
                Stream.concat(pagesBut(page.name()), Stream.of(page)).sorted(Comparator.comparing(Page::name)).toList());
    }

    /** Changes the schedule of that report, if it has one. */
    ReportCatalog withSchedule(String name, UnaryOperator<Schedule> change) {
        return find(name).filter(report -> report.schedule() != null)
                .map(report -> with(report.with(change.apply(report.schedule())))).orElse(this);
    }

    /** Also removes each page that had no other report. */
    ReportCatalog withoutReport(String name) {
        SavedReport gone = get(name);
        return new ReportCatalog(
                database, project, reports.stream().filter(report -> !report.equals(gone)).toList(), pages.stream()
                .map(page -> new Page(page.name(), page.reports().stream().filter(shown -> !shown.equals(name)).toList(),
                        page.refreshSeconds()))
                .filter(page -> !page.reports().isEmpty()).toList());
    }

    ReportCatalog withoutPage(String name) {
        List<Page> left = pagesBut(name).toList();
        if (left.equals(pages)) {
            throw new ApiException(404, "PageNotFound", "database '" + database + "' has no page '" + name + "'");
        }
        return new ReportCatalog(database, project, reports, left);
    }

    /** Stops the schedules that write into the account. */
    ReportCatalog leftBy(String account, long nowMillis) {
        return new ReportCatalog(database, project, reports.stream().map(report -> report.scheduled()
                .filter(schedule -> schedule.folder().account().equals(account) && !schedule.hasStopped())
                .map(schedule -> report.with(schedule.failed(Schedule.Fault.ACCOUNT_LEFT, "", nowMillis))).orElse(report))
                .toList(), pages);
    }

    /** Adds the reports and pages of a backup. It removes none. */
    ReportCatalog merged(ReportCatalog backup, boolean replace) {
        ReportCatalog all = this;
        for (SavedReport report : backup.reports) {
            all = replace || find(report.name()).isEmpty() ? all.with(report) : all;
        }
        for (Page page : backup.pages) {
            all = replace || pages.stream().noneMatch(own -> own.name().equals(page.name())) ? all.with(page) : all;
        }
        return all;
    }

    /** Returns itself if it is within the limits. */
    ReportCatalog checked() {
        requireAtMost(MAX_REPORTS, reports.size(), "reports");
        requireAtMost(MAX_SCHEDULES, scheduled().size(), "schedules");
        requireAtMost(MAX_PAGES, pages.size(), "pages");
        requireAtMost(MAX_BYTES, text().getBytes(StandardCharsets.UTF_8).length, "bytes of reports and pages");
        return this;
    }

    private Stream<Page> pagesBut(String name) {
        return pages.stream().filter(page -> !page.name().equals(name));
    }

    private static void requireAtMost(int max, int count, String what) {
        if (count > max) {
            throw new ApiException(409, "ReportLimitReached", "a database can have at most " + max + " " + what);
        }
    }
}
