package io.lazuli.database.watch;

import io.lazuli.api.ApiJson;
import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.DatabaseStatus.Role;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.LocalCopies.LocalCopy;
import io.lazuli.database.model.ServerFacts;
import io.lazuli.service.Samples;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The metrics of databases. The catalog's limit on their number bounds the series. Pure. */
final class DatabaseSamples {

    private static final String DATABASE = "database";

    private DatabaseSamples() {}

    static void addCloud(Samples samples, List<DatabaseObservation> all, long nowMillis) {
        samples.gauge("lazuli.databases", "SQL databases", all.size());
        for (DatabaseObservation one : all) {
            samples.gauge("lazuli.database.health", "1 for the present health of a database", 1, DATABASE, one.name(),
                    "health", one.status().map(status -> ApiJson.word(status.health())).orElse("unknown"));
            samples.flag("lazuli.database.serves", "Whether a database is known to admit clients",
                    one.status().filter(DatabaseStatus::serves).isPresent(), DATABASE, one.name());
            one.status().ifPresent(status -> add(samples, status, DATABASE, one.name()));
            one.archive().ifPresent(archive -> add(samples, archive, nowMillis, DATABASE, one.name()));
        }
    }

    /** A hidden database may have the name of a live one, so it has no series. */
    static void addLocal(Samples samples, List<LocalCopy> copies) {
        copies.stream().filter(local -> local.definition().life() == Definition.Life.LIVE).forEach(local -> {
            DatabaseStatus.Copy copy = local.copy();
            String name = local.definition().name();
            samples.gauge("lazuli.database.role", "1 for the present role of this node's copy", 1,
                    DATABASE, name, "role", ApiJson.word(copy.role()));
            samples.gauge("lazuli.database.connections", "Of users, to this node's copy", copy.connections(), DATABASE, name);
            samples.gauge("lazuli.database.room", "On this node's disk: 0 ample, 1 low, 2 full", local.room().ordinal(),
                    DATABASE, name);
            ServerFacts facts = copy.checkup().facts();
            if (facts.areKnown() && copy.pid() != 0) {
                samples.gauge("lazuli.database.max.connections", "That users can have to this node's copy",
                        facts.maxConnections(), DATABASE, name);
                samples.gauge("lazuli.database.oldest.transaction.seconds", "Of users, on this node's copy",
                        facts.oldestTransactionSeconds(), DATABASE, name);
                samples.gauge("lazuli.database.transaction.id.age", "Of the oldest id that is not frozen; writes stop near 2^31",
                        facts.transactionIdAge(), DATABASE, name);
            }
            if (copy.sizeBytes() > 0) {
                samples.gauge("lazuli.database.size.bytes", "Of this node's copy, without WAL", copy.sizeBytes(), DATABASE, name);
            }
            if (copy.lagBytes() >= 0) {
                samples.gauge("lazuli.database.lag.bytes", "WAL that this node's copy has not replayed", copy.lagBytes(),
                        DATABASE, name);
            }
        });
    }

    private static void add(Samples samples, Archive archive, long nowMillis, String... labels) {
        samples.gauge("lazuli.database.archive.bytes", "Of the base backups and the WAL in an archive", archive.sizeBytes(),
                labels);
        samples.flag("lazuli.database.archive.failing", "Whether an archive falls behind", !archive.failure().isEmpty(), labels);
        samples.flag("lazuli.database.archive.test.failed", "Whether the last test restore has failed",
                !archive.testFailure().isEmpty(), labels);
        if (!archive.ranges().isEmpty()) {
            samples.gauge("lazuli.database.archive.age.seconds", "Of the newest time that an archive has",
                    secondsBetween(archive.ranges().getLast().toMillis(), nowMillis), labels);
        }
        if (archive.testedAtMillis() > 0) {
            samples.gauge("lazuli.database.archive.test.age.seconds", "Since the end of the last test restore",
                    secondsBetween(archive.testedAtMillis(), nowMillis), labels);
        }
    }

    private static long secondsBetween(long fromMillis, long toMillis) {
        return TimeUnit.MILLISECONDS.toSeconds(Math.max(0, toMillis - fromMillis));
    }

    private static void add(Samples samples, DatabaseStatus status, String... labels) {
        long sound = status.copies().stream()
                .filter(copy -> copy.votes() && (copy.role() == Role.PRIMARY || copy.role() == Role.STANDBY)).count();
        samples.gauge("lazuli.database.copies", "Copies that serve and vote", sound, labels);
        samples.gauge("lazuli.database.wanted.copies", "Copies that a database should have", status.wantedCopies(), labels);
        samples.counter("lazuli.database.failovers", "Since the database was created", status.failovers(), labels);
        samples.flag(
                "lazuli.database.read.only", "Whether writes are refused for lack of room", status.room() != DiskPressure.AMPLE,
                labels);
    }
}
