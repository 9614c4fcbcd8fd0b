package io.lazuli.database.watch;

import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.api.monitor.DatabaseFacts;
import io.lazuli.database.model.Archives;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.LocalCopies;
import io.lazuli.database.model.Supervisors;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.UsageSink;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Meters the databases, and tells metrics, troubles, events and the doctor how they are. It changes none of them. */
public final class NodeDatabaseWatch implements Service {

    private static final Duration METER_INTERVAL = Duration.ofSeconds(2);
    private static final Duration ARCHIVE_METER_INTERVAL = Duration.ofSeconds(30);

    @Override
    public Descriptor describe() {
        return Descriptor.named("database-watch").metering(CopyMeter.RESOURCE, Meter.INSTANCES, Meter.STORAGE);
    }

    @Override
    public void start(ServiceContext node) {
        RecentArchives archives =
                new RecentArchives(node.require(Archives.class), node.machineClock()::nanos, RecentArchives.PATIENCE);
        DatabaseSurvey survey = new DatabaseSurvey(node.require(Databases.class), node.require(Supervisors.class), archives);
        node.provide(Hooks.DatabaseStates.class, () -> CompletableFuture.supplyAsync(survey::states, Thread::startVirtualThread));
        node.provide(Hooks.MissingCopies.class, restarting -> survey.look().stream()
                .filter(database -> database.lacksCopiesBeside(restarting))
                .map(database -> "the database " + database.name() + " is not ready").toList());
        node.provide(Hooks.DiagnosisTopic.class, new Hooks.DiagnosisTopic(DatabaseFacts.TOPIC, survey::facts));
        if (node.place().hasRole(MemberFacts.STORAGE)) {
            LocalCopies local = node.require(LocalCopies.class);
            CopyMeter meter =
                    new CopyMeter(node.require(UsageSink.class), id -> bytesOf(archives, id), node.machineClock().nanos());
            node.repeat(new Periodic.OnEveryNode(
                    "database-meter", METER_INTERVAL, () -> meter.count(local.copies(), node.machineClock().nanos())));
            node.metrics("database-copies", samples -> DatabaseSamples.addLocal(samples, local.copies()));
            node.metrics("databases", samples -> {
                if (node.leadsStore()) {
                    DatabaseSamples.addCloud(samples, survey.look(), node.clock().epochMillis());
                }
            });
        }
    }

    private static long bytesOf(RecentArchives archives, String id) {
        Archive archive = Blocking.await(archives.readEvery(ARCHIVE_METER_INTERVAL)).get(id);
        return archive == null ? 0 : archive.sizeBytes();
    }
}
