package io.lazuli.database.archive;

import io.lazuli.database.model.Archives;
import io.lazuli.database.model.LocalLogs;
import io.lazuli.database.model.SeededDatabases;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.storage.partition.Partitions;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The archives of SQL databases, and restores from them. */
public final class NodeDatabaseArchives implements Service {

    private static final Duration MAX_UPKEEP_INTERVAL = Duration.ofSeconds(30);
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    @Override
    public Descriptor describe() {
        return Descriptor.named("database-archives");
    }

    @Override
    public void start(ServiceContext node) {
        ArchiveSettings settings = ArchiveSettings.read(node.config());
        ArchiveStore store = new ArchiveStore(node.require(Partitions.Services.class).blobs());
        ArchiveCatalog shelf = new ArchiveCatalog(node, settings, store, new RestoreClient(node.system()), node.clock().nanos());
        CloudArchives archives = new CloudArchives(shelf, node.require(SeededDatabases.class));
        node.provide(Archives.class, archives);
        node.provide(ProjectData.class, archives);
        node.routes(new ArchiveRoutes(archives, Thread::startVirtualThread)::addTo);
        node.repeat(new Periodic.OnLeader("archive-upkeep",
                Duration.ofMillis(Math.min(MAX_UPKEEP_INTERVAL.toMillis(), settings.intervalMillis())), FormatLevel.REPORTS,
                new ArchiveRetention(shelf)));
        node.all(LocalLogs.class).forEach(logs -> startWork(shelf, new ArchiveContext(node, settings, store, logs,
                Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("database-archive-", 0).factory()))));
    }

    private static void startWork(ArchiveCatalog shelf, ArchiveContext site) {
        ServiceContext node = site.node();
        Archivers archivers = new Archivers(site);
        Restorations restorations = new Restorations(site, shelf);
        node.closeBeforeActors(() -> {
            site.threads().shutdownNow();
            archivers.close();
            site.threads().awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        });
        node.spawnBlocking(RestoreEndpoint.create(site, restorations, archivers), "database-restores");
        node.repeat(new Periodic.OnEveryNode("sweep-seeds", SWEEP_INTERVAL, restorations::sweep));
        if (site.settings().isOn()) {
            site.engines().holds().expectArchives();
            node.repeat(new Periodic.OnEveryNode("database-archivers", Archivers.INTERVAL, () -> {
                archivers.run();
                restorations.watchRoom();
            }));
        }
    }
}
