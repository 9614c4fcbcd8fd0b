package io.lazuli.database.watch;

import io.lazuli.api.ApiJson;
import io.lazuli.api.database.ArchiveApi.Archive;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.ServerFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Decides what is a trouble of a database, and words it for the console, the doctor and the status alike. Pure. */
final class DatabaseTroubles {

    /** conf/monitoring/alerts.yml has the same three limits. */
    private static final int CONNECTIONS_PERCENT = 90;
    private static final Duration LONG_TRANSACTION = Duration.ofHours(1);
    /** Autovacuum freezes from 200 million on, and PostgreSQL refuses writes near 2.1 billion. */
    private static final long OLD_TRANSACTION_IDS = 1_000_000_000;

    private DatabaseTroubles() {}

    /** The gravest first. That one has the supervisor's own sentences as its cause. */
    static List<Trouble> of(String name, DatabaseStatus status) {
        String show = "see its copies with 'lazuli database show " + name + "'";
        List<Trouble> found = new ArrayList<>();
        if (status.health() == DatabaseStatus.Health.WAITING) {
            found.add(trouble(name, "waits and does not serve", "its clients cannot write",
                    show + ", and start the nodes that it waits for"));
        }
        if (status.room() != DiskPressure.AMPLE) {
            found.add(trouble(name, "is read-only for lack of room", "its clients can read, but their writes fail",
                    "make room on the disks of its nodes, or drop or truncate tables after BEGIN READ WRITE"));
        }
        if (status.primaryCopy().flatMap(copy -> copy.checkup().fault()).isPresent()) {
            found.add(trouble(name, "has a primary that cannot serve", "its clients may fail, and no standby is better off",
                    show + ", and remove the cause or restore a backup"));
        } else if (status.health() == DatabaseStatus.Health.DEGRADED) {
            found.add(trouble(name, "serves with too few copies", "it may stop serving if another node fails",
                    show + ", and start the nodes that are away. A copy that is being made or rewound needs no help"));
        }
        if (found.isEmpty() && !status.problems().isEmpty()) {
            found.add(status.serves() ? trouble(name, "has a problem", "it serves for now", show)
                    : trouble(name, "does not serve yet", "its clients wait", show));
        }
        if (!found.isEmpty()) {
            found.set(0, found.getFirst().withCause(String.join(" ", status.problems())));
        }
        status.copies().stream().filter(copy -> copy.pid() != 0).forEach(copy -> addLoad(name, copy, found));
        addLocale(name, status, found);
        if (status.facts().transactionIdAge() >= OLD_TRANSACTION_IDS) {
            found.add(trouble(name, "nears the wraparound of its transaction ids", "PostgreSQL will refuse all writes",
                    "end the oldest transactions that 'lazuli database sessions " + name + "' shows, and run VACUUM FREEZE")
                    .withCause("The oldest id that is not frozen is " + status.facts().transactionIdAge() + " old."));
        }
        return List.copyOf(found);
    }

    private static void addLoad(String name, DatabaseStatus.Copy copy, List<Trouble> found) {
        ServerFacts facts = copy.checkup().facts();
        String sessions = "'lazuli database sessions " + name + "'";
        if (facts.areKnown() && 100L * copy.connections() >= (long) CONNECTIONS_PERCENT * facts.maxConnections()) {
            found.add(trouble(name, "runs out of connections on " + copy.node(), "new clients will be refused",
                    "see " + sessions + ", and shrink the pools or raise max_connections by 'lazuli database set'")
                    .withCause(copy.connections() + " of " + facts.maxConnections() + " are in use."));
        }
        if (facts.oldestTransactionSeconds() >= LONG_TRANSACTION.toSeconds()) {
            found.add(trouble(name, "has a transaction of over an hour on " + copy.node(),
                    "it keeps its locks, and VACUUM may be unable to free rows",
                    "find it with " + sessions + ", and end it with 'lazuli database end-session'"));
        }
    }

    private static void addLocale(String name, DatabaseStatus status, List<Trouble> found) {
        List<DatabaseStatus.Copy> known =
                status.copies().stream().filter(copy -> !copy.checkup().facts().localeVersions().isEmpty()).toList();
        String versions = known.stream().map(copy -> copy.node() + " has " + copy.checkup().facts().localeVersions())
                .collect(Collectors.joining("; ", "", "."));
        String indexes = known.stream().flatMap(copy -> copy.checkup().facts().staleIndexes().stream()).distinct()
                .collect(Collectors.joining(", "));
        String consequence = "an index may miss rows with some letters, and let duplicates in";
        if (known.stream().map(copy -> copy.checkup().facts().localeVersions()).distinct().count() > 1) {
            found.add(trouble(name, "has copies whose locale libraries differ", consequence, "give its nodes the same versions"
                    + (indexes.isEmpty() ? "" : ". If the primary's change, run REINDEX INDEX for " + indexes))
                    .withCause(versions));
        } else if (!indexes.isEmpty()) {
            found.add(trouble(name, "has indexes from before its locale libraries changed", consequence,
                    "run REINDEX INDEX for " + indexes).withCause(versions));
        }
    }

    static List<Trouble> of(Archive archive) {
        String name = archive.database();
        List<Trouble> found = new ArrayList<>();
        if (!archive.failure().isEmpty()) {
            found.add(trouble(name, "has an archive that fails", "its newest times cannot be restored, and a gap may stay",
                    "remove the cause, and the archive goes on by itself. 'lazuli database show " + name
                            + "' prints the times that can be restored").withCause(archive.failure()));
        }
        if (!archive.testFailure().isEmpty()) {
            found.add(trouble(name, "has failed its test restore", "its archive or its own data may be damaged",
                    "run 'lazuli backup' now and keep the earlier backups. Then try 'lazuli database copy' on it")
                    .withCause(archive.testFailure()));
        }
        return List.copyOf(found);
    }

    private static Trouble trouble(String name, String problem, String consequence, String remedy) {
        return new Trouble(ApiJson.word(TroubleApi.Kind.DATABASE), null, null, null, name, 1, null,
                "the database " + name + " " + problem, "", consequence, remedy);
    }
}
