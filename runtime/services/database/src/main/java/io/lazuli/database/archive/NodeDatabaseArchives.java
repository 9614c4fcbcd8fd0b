package io.lazuli.database.archive;

import com.typesafe.config.Config;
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
    public void check(Config config) {
        ArchiveSettings.read(config);
    }

    @Override
    public void start(ServiceContext node) {
        ArchiveSettings settings = ArchiveSettings.read(node.config());
        ArchiveStore store = new ArchiveStore(node.require(Partitions.Services.class).blobs());
        ArchiveCatalog catalog =
                new ArchiveCatalog(node, settings, store, new RestoreClient(node.system()), node.clock().nanos());
        CloudArchives archives = new CloudArchives(catalog, node.require(SeededDatabases.class));
        node.provide(Archives.class, archives);
        node.provide(ProjectData.class, archives);
        node.routes(new ArchiveRoutes(archives, Thread::startVirtualThread)::addTo);
        node.repeat(new Periodic.OnLeader("archive-upkeep",
                Duration.ofMillis(Math.min(MAX_UPKEEP_INTERVAL.toMillis(), settings.intervalMillis())), FormatLevel.REPORTS,
                new ArchiveRetention(catalog)));
        node.all(LocalLogs.class).forEach(logs -> startWork(catalog, new ArchiveContext(node, settings, store, logs,
                Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("database-archive-", 0).factory()))));
    }

    private static void startWork(ArchiveCatalog catalog, ArchiveContext archiveContext) {
        ServiceContext node = archiveContext.node();
        Archivers archivers = new Archivers(archiveContext);
        Restorations restorations = new Restorations(archiveContext, catalog);
        node.closeBeforeActors(() -> {
            archiveContext.threads().shutdownNow();
            archivers.close();
            archiveContext.threads().awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        });
        node.spawnBlocking(RestoreEndpoint.create(archiveContext, restorations, archivers), "database-restores");
        node.repeat(new Periodic.OnEveryNode("sweep-seeds", SWEEP_INTERVAL, restorations::sweep));
        if (archiveContext.settings().isOn()) {
            archiveContext.engines().holds().expectArchives();
            node.repeat(new Periodic.OnEveryNode("database-archivers", Archivers.INTERVAL, () -> {
                archivers.run();
                restorations.watchRoom();
            }));
        }
    }
}
