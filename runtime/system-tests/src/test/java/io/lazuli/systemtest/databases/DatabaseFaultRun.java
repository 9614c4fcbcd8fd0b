package io.lazuli.systemtest.databases;

import static io.lazuli.systemtest.databases.TrialDatabase.without;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.testing.Await;
import io.lazuli.testing.DatabaseProcesses;
import io.lazuli.testing.process.MachineCloud;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Lets faults happen to one database on three machines, under load, and checks its numbers after each. */
final class DatabaseFaultRun {

    private static final Duration LOAD_BEFORE_FAULT = Duration.ofSeconds(1);
    /** Longer than it takes a cluster to give up a node. */
    private static final Duration WITHOUT_MAJORITY = Duration.ofSeconds(40);
    private static final int BALLAST_ROWS = 1_000_000;

    /**
     * Both times are of the slowest edge that the fault has spared.
     *
     * @param writesAgain from the fault to the first commit of the next primary; zero if the primary stays
     * @param longestGap without a commit, from the fault until all copies are back
     */
    record Outcome(String victim, Instant struckAt, Duration writesAgain, Duration longestGap, int rows) {}

    private final MachineCloud cloud;
    private final TrialDatabase database;
    private final List<String> nodes;

    DatabaseFaultRun(MachineCloud cloud) throws IOException {
        this.cloud = cloud;
        nodes = cloud.ids();
        cloud.form(false);
        awaitWholeCloud();
        database = TrialDatabase.create(cloud);
        database.assertWholeOn(nodes);
    }

    /** The primary moves to a random node first. Else the faults would soon spare the oldest node and the store's leader. */
    Outcome suffer(DatabaseFault fault, Random random) throws IOException, SQLException {
        database.switchOverTo(nodes.get(random.nextInt(nodes.size())));
        database.assertWholeOn(nodes);
        int rowsBefore = database.acknowledgedCount();
        try (NumberedRows rows = new NumberedRows(database, nodes)) {
            rows.awaitCommits(nodes, LOAD_BEFORE_FAULT);
            int timeline = rows.awaitCommits();
            long failovers = database.failovers();
            String victim = database.primary();
            List<String> spared = fault == DatabaseFault.NO_MAJORITY ? List.of(victim) : without(nodes, victim);

            Instant struckAt = Instant.ofEpochMilli(System.currentTimeMillis());
            long faultNanos = System.nanoTime();
            strike(fault, victim, rows);
            Duration writesAgain = Duration.ZERO;
            if (fault == DatabaseFault.NO_MAJORITY) {
                rows.awaitCommits(spared, WITHOUT_MAJORITY);
            } else if (fault == DatabaseFault.DELETE_WAL) {
                // The primary stays, unless its server crashes first.
                Await.until(victim + " has WAL again", () -> !database.copy(victim).walSegments().isEmpty());
                database.assertWholeOn(nodes);
                writesAgain = rows.longestGap(faultNanos, spared);
            } else {
                writesAgain = Duration.ofNanos(rows.awaitPrimaryAfter(timeline, spared) - faultNanos);
            }
            database.assertNothingIsLost(spared.getFirst());

            heal(fault, victim);
            awaitWholeCloud();
            rows.awaitCommits();
            database.assertWholeOn(nodes);
            if (fault == DatabaseFault.STOP) {
                assertEquals(failovers, database.failovers(), "SIGTERM has caused a failover");
            }
            return new Outcome(victim, struckAt, writesAgain, rows.longestGap(faultNanos, spared),
                    database.acknowledgedCount() - rowsBefore);
        }
    }

    /** Restores the seconds before, in and after each fault when all are over. Then the node that restores dies. */
    void restoreAround(List<DatabaseFault> faults, Random random) throws IOException, SQLException {
        PastStates past = new PastStates(database);
        Map<Instant, String> seconds = new TreeMap<>();
        for (DatabaseFault fault : faults) {
            Outcome outcome = suffer(fault, random);
            Instant struckAt = outcome.struckAt();
            seconds.put(struckAt.truncatedTo(ChronoUnit.SECONDS), "before " + fault.option());
            seconds.put(PastStates.nextSecond(struckAt), "in " + fault.option());
            seconds.put(PastStates.nextSecond(struckAt.plus(outcome.writesAgain())), "after " + fault.option());
        }
        // It makes a restore long enough to be hit, and no row is committed after it.
        database.execute(nodes.getFirst(), "create table if not exists ballast as select md5(n::text) "
                + "from generate_series(1, " + BALLAST_ROWS + ") n");
        Instant last = PastStates.nextSecond(Instant.now());
        seconds.forEach((second, when) -> past.assertRestored(when, second));

        Await.until("the restored databases are erased", () -> restoringNode().isEmpty() && Instant.now().isAfter(last));
        CompletableFuture<Void> restore =
                CompletableFuture.runAsync(() -> past.assertRestored("whose node has died", last), Thread::startVirtualThread);
        Await.until("a node restores", () -> restoringNode().isPresent() || restore.isDone());
        assertFalse(restore.isDone(), "the restore has ended before the fault");
        String victim = restoringNode().orElseThrow();
        killMachine(victim);
        cloud.start(victim);
        restore.join();
        awaitWholeCloud();
        database.assertWholeOn(nodes);
        Await.until("nothing is left of the broken restore", () -> restoringNode().isEmpty());
    }

    /** One that has the files of a second database. */
    private Optional<String> restoringNode() {
        return nodes.stream().filter(node -> {
            try (Stream<Path> copies = Files.list(cloud.data(node).resolve("databases"))) {
                return copies.filter(Files::isDirectory).count() > 1;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }).findFirst();
    }

    private void strike(DatabaseFault fault, String victim, NumberedRows rows) throws IOException, SQLException {
        TrialCopy copy = database.copy(victim);
        String standby = without(nodes, victim).getFirst();
        switch (fault) {
            case KILL_SERVER -> copy.killPostmaster();
            case KILL_NODE -> cloud.kill(List.of(victim));
            case PAUSE_NODE -> cloud.pause(victim);
            case PAUSE_MACHINE -> {
                cloud.pause(victim);
                copy.pause();
            }
            case PARTITION -> cloud.cutOff(victim);
            case POWER -> {
                cloud.cutPower();
                for (String node : without(nodes, victim)) {
                    cloud.start(node);
                }
            }
            case DISK -> {
                killMachine(victim);
                cloud.replaceDisk(victim);
            }
            case REWIND -> {
                copy.stallStandbys();
                database.awaitWaitingCommit(victim);
                killMachine(victim);
            }
            case STOP -> cloud.stop(victim);
            case NO_MAJORITY -> {
                for (String node : without(nodes, victim)) {
                    cloud.pause(node);
                }
            }
            case PROMOTE_STANDBY -> {
                database.promoteByHand(standby);
                rows.awaitCommits();
                copy.killPostmaster();
            }
            case RESTART_SERVER -> copy.pgCtl("restart");
            case DROP_SLOTS -> {
                database.asSuperuser(standby, "select pg_wal_replay_pause()");
                database.asSuperuser(victim, "select pg_terminate_backend(active_pid, 1000), pg_drop_replication_slot(slot_name)"
                        + " from pg_replication_slots");
                rows.awaitCommits();
                copy.killPostmaster();
            }
            case TIMEOUT -> {
                try (Connection client = database.connect(standby)) {
                    CompletableFuture<Boolean> committed = database.commitThatTimesOut(victim, client);
                    killMachine(victim);
                    committed.join();
                }
            }
            case DELETE_WAL -> copy.deleteWal();
            case DELETE_FILE -> database.deleteTableFile(victim);
            case HANG_DISK -> copy.hangProbes();
            case SPOIL_CONFIGURATION -> copy.spoilConfiguration();
        }
    }

    private void heal(DatabaseFault fault, String victim) throws IOException {
        switch (fault) {
            case KILL_SERVER, PROMOTE_STANDBY, RESTART_SERVER, DROP_SLOTS, DELETE_WAL, DELETE_FILE, SPOIL_CONFIGURATION -> { }
            case HANG_DISK -> database.copy(victim).releaseProbes();
            case KILL_NODE, POWER, DISK, STOP, TIMEOUT -> cloud.start(victim);
            case PAUSE_NODE, PAUSE_MACHINE -> {
                database.copy(victim).resume();
                cloud.resume(victim);
            }
            case PARTITION -> cloud.joinAgain(victim);
            case REWIND -> {
                TrialCopy successor = database.copy(database.primary());
                cloud.start(victim);
                database.copy(victim).awaitRepair();
                killMachine(victim);
                successor.killPostmaster();
                cloud.start(victim);
            }
            case NO_MAJORITY -> {
                for (String node : without(nodes, victim)) {
                    cloud.resume(node);
                }
            }
        }
    }

    private void killMachine(String node) throws IOException {
        database.copy(node).pause();
        cloud.kill(List.of(node));
        DatabaseProcesses.killAll(cloud.data(node));
    }

    private void awaitWholeCloud() {
        Await.until("the cloud is whole", () -> {
            try {
                cloud.startEnded().forEach(node -> System.out.println(node + " has ended by itself, and starts again"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return cloud.isWhole();
        });
    }
}
