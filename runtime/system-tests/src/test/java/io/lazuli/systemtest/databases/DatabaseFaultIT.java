package io.lazuli.systemtest.databases;

import static io.lazuli.systemtest.databases.TrialDatabase.without;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.lazuli.cli.local.Processes;
import io.lazuli.database.model.DatabaseStatus.Health;
import io.lazuli.systemtest.databases.DatabaseFaultRun.Outcome;
import io.lazuli.systemtest.support.SharedCloud;
import io.lazuli.testing.Await;
import io.lazuli.testing.DatabaseProcesses;
import io.lazuli.testing.process.Launcher;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testing.process.MachineCloud;
import io.lazuli.testing.process.NamespaceNetwork;
import io.lazuli.testing.process.NodeNetwork;
import io.lazuli.testing.process.PowerDisk;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Each acknowledged commit survives the faults of node processes and their machines, and each past second can be restored.
 * The times are printed and written to {@code target/database-faults.md}; none is asserted.
 * {@code -Dlazuli.fault.database=kill-node:5,power:1} chooses the {@link DatabaseFault}s and their runs.
 */
@Order(2)
@Needs(Prerequisite.POSTGRESQL)
@EnabledOnOs(OS.LINUX)
@Tag(Area.PROMISES)
@ExtendWith(Fixtures.class)
class DatabaseFaultIT {

    private static final String FULL_PLAN = "kill-server:20,kill-node:20,pause-node:20,pause-machine:20,partition:20,"
            + "disk:3,rewind:3,stop:3,no-majority:1,promote-standby:3,restart-server:3,drop-slots:3,timeout:3,delete-wal:3,"
            + "delete-file:3,hang-disk:1,spoil-configuration:3,power:3";
    private static final String RESTORE_PLAN =
            "kill-node:2,kill-server:1,pause-node:1,pause-machine:1,partition:2,rewind:1,disk:1,stop:1,power:2";
    private static final int NODES = 3;
    private static final int FIRST_PORT_OFFSET = 3_000;

    private final StringBuilder table = new StringBuilder("""
            Times in seconds: median, worst.

            | Fault | Runs | Next primary commits | Longest gap | Acknowledged rows, all kept |
            |---|---|---|---|---|
            """);

    private final SharedCloud sharedCloud = Fixtures.get(SharedCloud.Everyday.class);

    @Test
    void killedNodesLoseNoCommitAndNoPastSecondLeaveNoOrphanAndHinderNoCreation() throws SQLException {
        try (LazuliCloud cloud = sharedCloud.take()) {
            cloud.keepLogs();
            List<String> nodes = cloud.nodeIds();
            TrialDatabase database = TrialDatabase.create(cloud);
            database.assertWholeOn(nodes);
            PastStates past = new PastStates(database);
            Map<String, Instant> seconds = new LinkedHashMap<>();
            try (NumberedRows rows = new NumberedRows(database, nodes)) {
                seconds.put("before the failovers", PastStates.secondAmid(rows, nodes));
                int timeline = rows.awaitCommits();
                String victim = database.primary();
                List<ProcessHandle> orphans = database.copy(victim).processes();
                long faultNanos = System.nanoTime();
                cloud.kill(victim);
                Instant withoutPrimary = PastStates.nextSecond(Instant.now());
                long againNanos = rows.awaitPrimaryAfter(timeline, without(nodes, victim));
                System.out.println("writes again " + seconds(Duration.ofNanos(againNanos - faultNanos)) + " s after kill -9");
                String created = cloud.command("database", "create", "meanwhile").text();
                assertTrue(created.contains("with 2 of 3 copies"), created);
                cloud.command("database", "query", "meanwhile", "create table kept as select 1 n");
                seconds.put("between the failovers", PastStates.secondAmid(rows, without(nodes, victim)));
                cloud.awaitWhole();
                database.assertWholeOn(nodes);
                assertEquals(List.of(), orphans.stream().filter(Processes::isRunning).toList());

                // In this cloud the archive lags until a restore makes it catch up. So only the first failover meets a long lag.
                past.assertRestored("in the first failover", withoutPrimary);
                timeline = rows.awaitCommits();
                victim = database.primary();
                cloud.kill(victim);
                rows.awaitPrimaryAfter(timeline, without(nodes, victim));
                seconds.put("after the failovers", PastStates.secondAmid(rows, without(nodes, victim)));
            }
            seconds.forEach(past::assertRestored);
            cloud.awaitWhole();
            database.assertWholeOn(nodes);
            Await.until("the new database has its third copy", () ->
                    TrialDatabase.is(cloud.command("database", "show", "meanwhile", "--json").json(), Health.READY));
            assertEquals("n\n1\n", cloud.command("database", "query", "meanwhile", "table kept", "--csv").text());
            cloud.command("database", "delete", "meanwhile", "--purge", "--yes");
            database.command("delete", "--purge", "--yes");
            Await.until("its servers have ended", () -> DatabaseProcesses.in(cloud.data()).isEmpty());
            sharedCloud.handOn(cloud);
        }
    }

    @Test
    @Tag("long")
    void noAcknowledgedCommitIsLostWhateverHappensToAMachine() throws IOException {
        Random random = new Random(TestSeed.get());
        Map<DatabaseFault, Integer> plan = DatabaseFault.plan(System.getProperty("lazuli.fault.database", FULL_PLAN));
        Queue<DatabaseFault> due = new ArrayDeque<>();
        for (DatabaseFault fault : plan.keySet()) {
            fault.obstacle().ifPresentOrElse(
                    obstacle -> table.append("| " + fault.option() + " | skipped | | | " + obstacle + " |\n"),
                    () -> due.add(fault));
        }
        assumeFalse(due.isEmpty(), table::toString);
        List<String> failures = new ArrayList<>();
        // A cloud serves until a fault breaks it, or needs another disk.
        while (!due.isEmpty()) {
            boolean losesPower = due.peek() == DatabaseFault.POWER;
            try (MachineCloud cloud = newCloud(due.contains(DatabaseFault.PARTITION), losesPower)) {
                try {
                    DatabaseFaultRun run = new DatabaseFaultRun(cloud);
                    while (!due.isEmpty() && (due.peek() == DatabaseFault.POWER) == losesPower) {
                        publish(due.peek(), summary(series(run, due.peek(), plan.get(due.peek()), random)));
                        due.remove();
                    }
                } catch (IOException | SQLException | RuntimeException | AssertionError e) {
                    cloud.keepLogs();
                    e.printStackTrace(System.out);
                    failures.add(due.element().option() + ": " + e);
                    publish(due.remove(), "FAILED | | |");
                }
            }
        }
        assertEquals(List.of(), failures);
    }

    @Test
    @Tag("long")
    void eachSecondAroundAFaultIsRestoredExactlyAlsoIfTheRestoringNodeDies() throws IOException, SQLException {
        Random random = new Random(TestSeed.get());
        List<DatabaseFault> faults = DatabaseFault.plan(System.getProperty("lazuli.fault.database", RESTORE_PLAN)).entrySet()
                .stream().filter(runs -> runs.getKey().obstacle().isEmpty())
                .flatMap(runs -> Collections.nCopies(runs.getValue(), runs.getKey()).stream()).toList();
        System.out.println("the faults that are possible here: " + faults);
        try (MachineCloud cloud = newCloud(faults.contains(DatabaseFault.PARTITION), faults.contains(DatabaseFault.POWER))) {
            try {
                new DatabaseFaultRun(cloud).restoreAround(faults, random);
            } catch (IOException | SQLException | RuntimeException | AssertionError e) {
                cloud.keepLogs();
                throw e;
            }
        }
    }

    private static MachineCloud newCloud(boolean partitions, boolean losesPower) throws IOException {
        MachineCloud cloud = new MachineCloud(Launcher.built(), Collections.nCopies(NODES, MachineCloud.STORAGE),
                partitions ? NamespaceNetwork.create(NODES) : NodeNetwork.loopback(NODES, FIRST_PORT_OFFSET),
                losesPower ? Optional.of(PowerDisk.mount()) : Optional.empty(),
                System.getProperty("lazuli.fault.nodeOptions", "-XX:TieredStopAtLevel=1"));
        if (Boolean.getBoolean("lazuli.fault.keepLogs")) {
            cloud.keepLogs();
        }
        return cloud;
    }

    private static List<Outcome> series(DatabaseFaultRun run, DatabaseFault fault, int runs, Random random)
            throws IOException, SQLException {
        List<Outcome> outcomes = new ArrayList<>();
        while (outcomes.size() < runs) {
            Outcome outcome = run.suffer(fault, random);
            outcomes.add(outcome);
            System.out.printf("%s %d of %d, %s at %s: next primary commits after %s s, longest gap %s s, %d rows kept%n",
                    fault.option(), outcomes.size(), runs, outcome.victim(), outcome.struckAt(),
                    seconds(outcome.writesAgain()), seconds(outcome.longestGap()), outcome.rows());
        }
        return outcomes;
    }

    private void publish(DatabaseFault fault, String cells) throws IOException {
        table.append("| " + fault.option() + " | " + cells + " |\n");
        System.out.println(table);
        Files.writeString(Path.of("target", "database-faults.md"), table);
    }

    private static String summary(List<Outcome> outcomes) {
        return outcomes.size() + " | " + medianAndWorst(outcomes, Outcome::writesAgain) + " | "
                + medianAndWorst(outcomes, Outcome::longestGap) + " | " + outcomes.stream().mapToInt(Outcome::rows).sum();
    }

    private static String medianAndWorst(List<Outcome> outcomes, Function<Outcome, Duration> time) {
        List<Duration> sorted = outcomes.stream().map(time).sorted().toList();
        return seconds(sorted.get(sorted.size() / 2)) + ", " + seconds(sorted.getLast());
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.2f", time.toMillis() / 1e3);
    }
}
