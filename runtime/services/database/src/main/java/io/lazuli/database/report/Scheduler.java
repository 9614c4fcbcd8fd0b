package io.lazuli.database.report;

import io.lazuli.api.ApiException;
import io.lazuli.api.Download;
import io.lazuli.database.query.Queries;
import io.lazuli.database.report.Schedule.Fault;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.ServiceRefusal;
import io.lazuli.service.blobs.AccountBlobs;
import java.io.IOException;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the schedules that are due. An attempt is claimed in its report catalog, so that two nodes never begin the same. It
 * replaces only the blobs that it has seen before its query, so that a slow one never undoes a later one.
 */
final class Scheduler {

    /** On a node. Each is for another database, so the slow reports of one do not hold up all others. */
    private static final int MAX_RUNNING = Queries.MAX_SCHEDULED;

    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

    private final ReportStore reportStore;
    private final Queries queries;
    private final AccountBlobs blobs;
    private final Clock clock;
    private final Executor threads;
    /** Names of databases. */
    private final Set<String> running = ConcurrentHashMap.newKeySet();

    Scheduler(ReportStore reportStore, Queries queries, AccountBlobs blobs, Clock clock, Executor threads) {
        this.reportStore = reportStore;
        this.queries = queries;
        this.blobs = blobs;
        this.clock = clock;
        this.threads = threads;
    }

    /** Begins what is due, and does not wait for it. For one thread. */
    void begin(ReportSchedules all) {
        long nowMillis = clock.epochMillis();
        all.catalogs().stream()
                .filter(catalog -> !running.contains(catalog.database()) && !ReportSchedules.dueIn(catalog, nowMillis).isEmpty())
                .sorted(Comparator.comparingLong(
                        catalog -> ReportSchedules.dueIn(catalog, nowMillis).getFirst().schedule().nextMillis()))
                .limit(MAX_RUNNING - running.size()).forEach(catalog -> {
                    running.add(catalog.database());
                    threads.execute(() -> work(catalog, all));
                });
    }

    private void work(ReportCatalog catalog, ReportSchedules all) {
        try {
            for (SavedReport due : ReportSchedules.dueIn(catalog, clock.epochMillis())) {
                claim(catalog, due.name()).ifPresent(claimed -> attempt(claimed, claimed.get(due.name()), all));
            }
        } catch (RuntimeException e) {
            LOG.warn("the schedules of database '{}' go on later: {}", catalog.database(), Failures.cause(e).toString());
        } finally {
            running.remove(catalog.database());
        }
    }

    /** The report catalog, if this call has begun an attempt in it. */
    private Optional<ReportCatalog> claim(ReportCatalog seen, String report) {
        long nowMillis = clock.epochMillis();
        AtomicBoolean begun = new AtomicBoolean();
        ReportCatalog after = reportStore.change(seen, catalog -> {
            ReportCatalog next = catalog.withSchedule(report, schedule -> schedule.at(nowMillis));
            begun.set(!next.equals(catalog) && next.get(report).schedule().run().underWay());
            return next;
        });
        return Optional.of(after).filter(catalog -> begun.get());
    }

    private void attempt(ReportCatalog catalog, SavedReport report, ReportSchedules all) {
        UnaryOperator<Schedule> end = all.isTaken(catalog.database(), report) ? failure(Fault.CLASH, "") : write(catalog, report);
        // A node that stops must still give up its claim, or the next one would wait for the lease.
        boolean interrupted = Thread.interrupted();
        reportStore.change(catalog, stored ->
                stored.withSchedule(report.name(), now -> now.isAt(report.schedule()) ? end.apply(now) : now));
        if (interrupted) {
            throw new IllegalStateException("this node stops");
        }
    }

    /** Returns what becomes of the schedule. */
    private UnaryOperator<Schedule> write(ReportCatalog catalog, SavedReport report) {
        Schedule schedule = report.schedule();
        AccountBlobs.Container container = schedule.folder().inContainer();
        Fault step = Fault.STORAGE;
        try {
            Optional<String> dated = blobs.etagOf(container, schedule.datedBlob());
            Optional<String> latest = blobs.etagOf(container, schedule.latestBlob());
            step = Fault.QUERY;
            try (Download file = queries.scheduled(ReportRoutes.named(catalog), report.query(schedule.values()), report.name())) {
                if (!file.cutOff().isEmpty()) {
                    return failure(Fault.CUT_OFF, file.cutOff());
                }
                step = Fault.STORAGE;
                if (reportStore.of(catalog.database(), Optional.of(catalog.project())).find(report.name())
                        .flatMap(SavedReport::scheduled)
                        .filter(now -> now.isAt(schedule)).isEmpty()) {
                    return UnaryOperator.identity();
                }
                blobs.put(container, schedule.datedBlob(), dated, file);
                blobs.put(container, schedule.latestBlob(), latest, file);
            }
            long endMillis = clock.epochMillis();
            return now -> now.succeeded(endMillis);
        } catch (IOException | RuntimeException e) {
            Throwable cause = Failures.cause(e);
            boolean explained = cause instanceof ApiException || cause instanceof ServiceRefusal;
            // The message of a query may hold data, so the log does not get it.
            LOG.warn("the schedule of report '{}' of database '{}' fails: {}", report.name(), catalog.database(), step.words(),
                    explained ? null : cause);
            return failure(step, explained ? cause.getMessage() : "the log of the node that leads the store says why");
        }
    }

    private UnaryOperator<Schedule> failure(Fault fault, String detail) {
        long nowMillis = clock.epochMillis();
        return schedule -> schedule.failed(fault, detail, nowMillis);
    }
}
