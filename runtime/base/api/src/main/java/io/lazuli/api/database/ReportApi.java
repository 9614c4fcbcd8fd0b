package io.lazuli.api.database;

import io.lazuli.api.Download;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Nullable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import java.util.List;
import java.util.Map;

/** Saved queries of SQL databases, pages of them, and schedules that write them into containers. */
public final class ReportApi {

    private static final String REPORT = "/databases/{database}/reports/{report}";
    private static final String PAGE = "/databases/{database}/report-pages/{page}";

    public static final Endpoint<Search, Reports> LIST = Endpoint.get(
            "/reports", Permission.RUN, Search.class, Reports.class, "Lists the reports and pages that the caller may run")
            .on(Target.ANY);
    public static final Endpoint<OfReport, Saved> SHOW = Endpoint.get(
            REPORT, QueryApi.DATA, OfReport.class, Saved.class, "Shows a report with its SQL and its schedule")
            .revealing(Reveals.DATA).on(Target.DATABASE);
    public static final Endpoint<Save, Saved> SAVE = Endpoint.put(
            REPORT, QueryApi.DATA, Save.class, Saved.class,
            "Saves a report; to change one with a schedule, the caller must be allowed to write its container")
            .on(Target.DATABASE);
    public static final Endpoint<OfReport, Empty> DELETE = Endpoint.delete(
            REPORT, QueryApi.DATA, OfReport.class, Empty.class, "Removes a report with its schedule, and takes it off its pages")
            .on(Target.DATABASE);
    public static final Endpoint<Run, QueryApi.Result> RUN = Endpoint.post(
            REPORT + "/run", Permission.RUN, Run.class, QueryApi.Result.class, "Runs a report")
            .changingNothing().revealing(Reveals.DATA).on(Target.DATABASE);
    public static final Endpoint<RunToFile, Download> DOWNLOAD = Endpoint.post(
            REPORT + "/download", Permission.RUN, RunToFile.class, Download.class,
            "Runs a report, and answers with a CSV or xlsx file")
            .changingNothing().revealing(Reveals.DATA).by(Endpoint.Transport.DOWNLOAD).on(Target.DATABASE);
    public static final Endpoint<SetSchedule, Saved> SCHEDULE = Endpoint.put(
            REPORT + "/schedule", QueryApi.DATA, SetSchedule.class, Saved.class,
            "Has a report written, now and at each due time, into a container that the caller may write").on(Target.DATABASE);
    public static final Endpoint<OfReport, Saved> UNSCHEDULE = Endpoint.delete(
            REPORT + "/schedule", QueryApi.DATA, OfReport.class, Saved.class, "Ends the schedule of a report; its blobs stay")
            .on(Target.DATABASE);
    public static final Endpoint<SavePage, Page> SAVE_PAGE = Endpoint.put(
            PAGE, QueryApi.DATA, SavePage.class, Page.class, "Saves a page of reports").on(Target.DATABASE);
    public static final Endpoint<OfPage, Empty> DELETE_PAGE = Endpoint.delete(
            PAGE, QueryApi.DATA, OfPage.class, Empty.class, "Removes a page; its reports stay").on(Target.DATABASE);

    public static final int MAX_SQL_CHARS = 32_000;
    public static final int MIN_REFRESH_SECONDS = 5;
    public static final int MAX_REFRESH_SECONDS = 86_400;

    private ReportApi() {}

    public record Search(
            @InQuery(value = "Only those of this database", ignoresEmpty = true) @Named(Name.DATABASE) String database,
            @InQuery(value = "Only those of this project", ignoresEmpty = true) @Named(Name.PROJECT) String project) {}

    public record OfReport(@InPath @Named(Name.DATABASE) String database, @InPath @Named(Name.REPORT) String report) {}

    public record Save(
            @InPath @Named(Name.DATABASE) String database, @InPath @Named(Name.REPORT) String report,
            @InQuery(value = "Whether a report that has this name is replaced", fallback = "true") Boolean replace,
            @InBody Definition definition) {}

    public record Run(
            @InPath @Named(Name.DATABASE) String database, @InPath @Named(Name.REPORT) String report,
            @InQuery(value = "A longer result is cut off; the node has a limit too", fallback = "1000") @Range(min = 1)
            Integer maxRows,
            @InBody(optional = true) Values values) {}

    public record RunToFile(
            @InPath @Named(Name.DATABASE) String database, @InPath @Named(Name.REPORT) String report,
            @InQuery(fallback = "csv") QueryApi.Format format, @InBody(optional = true) Values values) {}

    public record SetSchedule(
            @InPath @Named(Name.DATABASE) String database, @InPath @Named(Name.REPORT) String report, @InBody Plan plan) {}

    public record OfPage(@InPath @Named(Name.DATABASE) String database, @InPath @Named(Name.REPORT) String page) {}

    public record SavePage(
            @InPath @Named(Name.DATABASE) String database, @InPath @Named(Name.REPORT) String page, @InBody Layout layout) {}

    /** @param sql one statement, in which {@code :name} stands for a parameter */
    public record Definition(String sql, List<ReportParameter> parameters, String description) {}

    /**
     * Its name, type and values are as those of {@link QueryApi.Parameter}.
     *
     * @param defaultValue for a run that gives no value
     * @param optional whether a run without a value and without a default gets NULL; otherwise it is refused
     */
    public record ReportParameter(String name, String type, @Nullable String defaultValue, boolean optional) {}

    /** @param values by the names of parameters */
    public record Values(Map<String, String> values) {}

    /**
     * @param cron the five fields of a crontab line, or a word such as {@code @daily}
     * @param timeZone empty for UTC
     * @param folder gets {@code DATE.csv} and {@code latest.csv}; empty for the name of the report
     * @param values by the names of parameters
     */
    public record Plan(
            String cron, String timeZone, String account, String container, String folder, Map<String, String> values) {}

    /**
     * @param reports their names, in the order in which they are shown
     * @param refreshSeconds 0 for never
     */
    public record Layout(List<String> reports, int refreshSeconds) {}

    /** Both are sorted by database and name. */
    public record Reports(List<Report> reports, List<Page> pages) {}

    /** What a runner sees of a report. */
    public record Report(
            String database, String project, String name, String description, List<ReportParameter> parameters, boolean scheduled,
            long savedAtMillis) {}

    public record Page(String database, String project, String name, List<String> reports, int refreshSeconds) {}

    public record Saved(Report report, String sql, String savedBy, @Nullable Schedule schedule) {}

    /**
     * @param nextAtMillis when it runs next; 0 if it has stopped, because its account has left
     * @param writtenAtMillis when a run has last succeeded; 0 before the first
     * @param lastBlob the dated blob of that run
     * @param failure why the last run has failed; empty if it has not
     */
    public record Schedule(Plan plan, String setBy, long nextAtMillis, long writtenAtMillis, String lastBlob, String failure) {}
}
