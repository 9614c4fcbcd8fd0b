package io.lazuli.database.report;

import io.lazuli.api.backup.ItemKind;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Topology;
import io.lazuli.database.query.Queries;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.blobs.AccountBlobs;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.service.projects.Projects;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Saved reports, their pages and their schedules. */
public final class NodeReports implements Service {

    /** For the runs of a node that stops, to give up their claims. */
    private static final Duration STOP_WAIT = Duration.ofSeconds(1);
    private static final Executor WAITING = Thread::startVirtualThread;

    @Override
    public Descriptor describe() {
        return Descriptor.named("reports").storing(RowKind.documents(ReportStore.PREFIX, new RowKind.BackedUp(ItemKind.REPORTS)))
                .backingUp(ItemKind.REPORTS);
    }

    @Override
    public void start(ServiceContext node) {
        StoredDocuments documents = new StoredDocuments(node.rows(), node.blocking());
        ReportStore reportStore = new ReportStore(documents, documents::names, node.require(Databases.class),
                () -> node.formatLevel().hasReached(FormatLevel.REPORTS));
        Queries queries = node.require(Queries.class);
        AccountBlobs blobs = node.require(AccountBlobs.class);
        node.routes(new ReportRoutes(reportStore, queries, blobs, node.require(Projects.class), node.clock())::addTo);
        node.backup(ItemKind.REPORTS, new ReportTransfer(reportStore, node.clock()));
        node.provide(ProjectData.class,
                resource -> CompletableFuture.runAsync(() -> reportStore.forget(resource, node.clock().epochMillis()), WAITING));

        // A cloud without databases reads nothing.
        Topology topology = node.require(Topology.class);
        AtomicBoolean inUse = new AtomicBoolean();
        topology.onChange(() -> inUse.compareAndSet(false, !topology.routes().isEmpty()));
        Supplier<ReportSchedules> schedules = () -> new ReportSchedules(inUse.get() ? reportStore.all() : List.of());
        node.provide(Hooks.TroubleSource.class, new Hooks.TroubleSource(
                "reports", () -> CompletableFuture.supplyAsync(() -> schedules.get().troubles(), WAITING)));
        node.metrics("reports", samples -> {
            if (node.leadsStore()) {
                schedules.get().addTo(samples);
            }
        });

        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        node.closeBeforeActors(() -> {
            threads.shutdownNow();
            threads.awaitTermination(STOP_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        });
        Scheduler scheduler = new Scheduler(reportStore, queries, blobs, node.clock(), threads);
        Duration interval = Duration.ofMillis(
                new SettingsReader(node.config()).millisIn("lazuli.database.reports.check-interval", 100, 60_000));
        node.repeat(new Periodic.OnLeader(
                "report-schedules", interval, FormatLevel.REPORTS, () -> scheduler.begin(schedules.get())));
    }
}
