package io.lazuli.database.report;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Caller;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Name;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.access.GrantScope;
import io.lazuli.api.database.QueryApi;
import io.lazuli.api.database.ReportApi;
import io.lazuli.database.model.Databases;
import io.lazuli.database.query.Queries;
import io.lazuli.database.query.QueryErrors;
import io.lazuli.database.routes.DatabaseOperations.Named;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.service.blobs.AccountBlobs;
import io.lazuli.service.projects.Projects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** What the API does with reports, pages and schedules. */
public record ReportRoutes(ReportStore reportStore, Queries queries, AccountBlobs blobs, Projects projects, Clock clock) {

    private static final Pattern FOLDER = Pattern.compile("(?=.{1,200}$)[\\w-]++(?:[./][\\w-]++)*+");

    public void addTo(Routes routes) {
        serve(routes, ReportApi.LIST, this::list);
        serve(routes, ReportApi.SHOW, (request, call) -> ReportViews.saved(catalog(request.database(), call), request.report()));
        serve(routes, ReportApi.SAVE, this::save);
        serve(routes, ReportApi.DELETE, (request, call) -> {
            reportStore.change(catalog(request.database(), call), catalog -> catalog.withoutReport(request.report()));
            return Empty.INSTANCE;
        });
        serve(routes, ReportApi.RUN, (request, call) -> {
            ReportCatalog catalog = catalog(request.database(), call);
            QueryApi.Query query = catalog.get(request.report()).query(request.values().values());
            return runFor(call.caller(), catalog, () -> queries.run(named(catalog), query, request.maxRows()));
        });
        serve(routes, ReportApi.DOWNLOAD, (request, call) -> {
            ReportCatalog catalog = catalog(request.database(), call);
            QueryApi.Query query = catalog.get(request.report()).query(request.values().values());
            return runFor(
                    call.caller(), catalog, () -> queries.download(named(catalog), query, request.format(), request.report()));
        });
        serve(routes, ReportApi.SCHEDULE, this::schedule);
        serve(routes, ReportApi.UNSCHEDULE, (request, call) -> ReportViews.saved(reportStore.change(
                catalog(request.database(), call), catalog -> catalog.with(catalog.get(request.report()).with(null))),
                request.report()));
        serve(routes, ReportApi.SAVE_PAGE, (request, call) -> {
            ReportCatalog.Page page = new ReportCatalog.Page(request.page(),
                    request.layout().reports().stream().map(Name.REPORT::checked).toList(), request.layout().refreshSeconds());
            return ReportViews.page(
                    reportStore.change(catalog(request.database(), call), catalog -> catalog.with(page).checked()), page);
        });
        serve(routes, ReportApi.DELETE_PAGE, (request, call) -> {
            reportStore.change(catalog(request.database(), call), catalog -> catalog.withoutPage(request.page()));
            return Empty.INSTANCE;
        });
    }

    /** The server limits the requests, and so these threads. */
    private static <Q extends Record, R> void serve(Routes routes, Endpoint<Q, R> endpoint, BiFunction<Q, Call, R> work) {
        routes.serve(endpoint,
                (request, call) -> CompletableFuture.supplyAsync(() -> work.apply(request, call), Thread::startVirtualThread));
    }

    private static <T> T runFor(Caller caller, ReportCatalog catalog, Supplier<T> query) {
        return caller.may(QueryApi.DATA, Resource.database(catalog.database()), catalog.project()) ? query.get()
                : QueryErrors.withoutData(query);
    }

    /** Only a project that the request names narrows it. The caller's own would hide the reports of others that it may run. */
    private ReportApi.Reports list(ReportApi.Search search, Call call) {
        return ReportViews.listOf(reportStore.databases().list().stream().map(Databases.Entry::definition)
                .filter(database -> (search.database() == null || search.database().equals(database.name()))
                        && (search.project() == null || search.project().equals(database.project()))
                        && call.caller().may(Permission.RUN, Resource.database(database.name()), database.project()))
                .map(reportStore::of).toList());
    }

    private ReportApi.Saved save(ReportApi.Save request, Call call) {
        SavedReport report =
                SavedReport.of(request.report(), request.definition(), call.caller().principal(), clock.epochMillis());
        ReportCatalog seen = catalog(request.database(), call);
        reportStore.requireLevel();
        queries.check(named(seen), report.draft());
        return ReportViews.saved(reportStore.change(seen, catalog -> {
            Optional<SavedReport> former = catalog.find(report.name());
            if (former.isPresent() && !request.replace()) {
                throw new ApiException(409, "ReportAlreadyExists",
                        "database '" + catalog.database() + "' has a report '" + report.name() + "' already");
            }
            return catalog.with(former.flatMap(SavedReport::scheduled).map(kept -> rescheduled(report, kept, call.caller()))
                    .orElse(report)).checked();
        }), report.name());
    }

    /** Who changes a report decides what its schedule writes. */
    private static SavedReport rescheduled(SavedReport report, Schedule schedule, Caller caller) {
        if (!schedule.hasStopped()) {
            requireWriter(caller, schedule.folder(), "a change of a report with a schedule");
            try {
                report.query(schedule.values());
            } catch (ApiException e) {
                throw ApiException.invalid("the values of its schedule would not fit, so end that first: " + e.getMessage());
            }
        }
        return report.with(schedule.mended(report.savedMillis()));
    }

    private ReportApi.Saved schedule(ReportApi.SetSchedule request, Call call) {
        ReportApi.Plan plan = request.plan();
        ReportCatalog seen = catalog(request.database(), call);
        reportStore.requireLevel();
        Schedule.Folder folder = folderOf(plan, request.report());
        call.note("into " + folder);
        requireWriter(call.caller(), folder, "a schedule");
        plan.values().values().forEach(value -> SavedReport.requireShort("a value", value));
        Schedule schedule = Schedule.of(plan.cron(), plan.timeZone().isEmpty() ? "UTC" : plan.timeZone(), folder,
                new TreeMap<>(plan.values()), call.caller().principal(), clock.epochMillis());
        SavedReport checked = seen.get(request.report());
        queries.check(named(seen), checked.query(schedule.values()));
        if (new ReportSchedules(reportStore.all()).isTaken(seen.database(), checked.with(schedule))) {
            throw new ApiException(409, "FolderTaken", "another report is written into " + folder + "; name another folder");
        }
        blobs.create(folder.inContainer());
        return ReportViews.saved(reportStore.change(seen, catalog -> {
            if (!catalog.get(checked.name()).with(null).equals(checked.with(null))) {
                throw new ApiException(409, "ReportChanged", "report '" + checked.name() + "' was changed just now; look again");
            }
            return catalog.with(checked.with(schedule)).checked();
        }), checked.name());
    }

    private Schedule.Folder folderOf(ReportApi.Plan plan, String report) {
        Resource account = Resource.account(Name.ACCOUNT.checked(plan.account()));
        String container = GrantScope.parse(account + "/" + GrantScope.CONTAINER + "/" + plan.container()).name();
        String path = plan.folder().isEmpty() ? report : plan.folder();
        if (!FOLDER.matcher(path).matches()) {
            throw ApiException.invalid("a folder has up to 200 letters, digits, _ and -, with single dots or slashes between");
        }
        if (container.equals("$logs") || container.equals("$root")) {
            throw ApiException.invalid("the container " + container + " cannot take the folder of a report");
        }
        return new Schedule.Folder(
                Blocking.await(projects.of(account)).orElseThrow(account::notFound), account.name(), container, path);
    }

    private static void requireWriter(Caller caller, Schedule.Folder folder, String what) {
        if (!caller.mayWriteBlobs(folder.account(), folder.container(), folder.project())) {
            throw new ApiException(403, "Forbidden", what + " needs the role operator on account/" + folder.account()
                    + ", or blob-data-contributor on its container " + folder.container());
        }
    }

    private ReportCatalog catalog(String database, Call call) {
        return reportStore.of(database, call.admittedIn());
    }

    static Named named(ReportCatalog catalog) {
        return new Named(catalog.database(), Optional.of(catalog.project()));
    }
}
