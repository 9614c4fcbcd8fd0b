package io.lazuli.systemtest.databases;

import static io.lazuli.systemtest.databases.TrialDatabase.query;
import static io.lazuli.systemtest.databases.TrialDatabase.without;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.database.engine.TestPostgres;
import io.lazuli.database.model.DatabaseStatus.Health;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;

/**
 * The ways in which replicated PostgreSQL is known to lose commits or to get stuck. The servers are real, and their nodes run in
 * this JVM. Each case leaves the database whole for the next, and can also run alone.
 */
@Needs(Prerequisite.POSTGRESQL)
@EnabledOnOs(OS.LINUX)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.DATABASES)
class DatabaseCasesIT {

    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
    private static final String BEGINS_ALONE = "begins-alone";
    /** How long a server gets to give an answer that it must not give. */
    private static final int WRONG_ANSWER_MILLIS = 500;
    private static final int MAX_WAL_SEGMENTS = 10;
    /** With more than 64 open subtransactions at its checkpoint, a server that starts as a standby admits no session. */
    private static final String MANY_SUBTRANSACTIONS = """
            do $$ begin for n in 1..100 loop
                begin insert into numbers values (-n); exception when others then end;
            end loop; end $$""";

    private TestCloud cloud;
    private TrialDatabase database;
    private boolean failed;
    /** The primary and its standbys when a case begins. */
    private String primary;
    private String second;
    private String third;

    @RegisterExtension
    final AfterEachCallback keepsLogs = context -> context.getExecutionException().ifPresent(failure -> {
        failed = true;
        cloud.keepLogs();
    });

    @BeforeAll
    void start() throws IOException {
        cloud = TestCloud.start(1, "lazuli.database.bin-dir = ${lazuli.node.data-dir}/engine", "lazuli.store.max-groups = 1",
                "lazuli.database.wal { max-size = 32 MiB, max-kept-for-standby = 64 MiB, min-kept = 48 MiB }",
                "lazuli.chunk.replication { compare-interval = 2s, settle = 2s }");
        cloud.keepLogs();
        install("node-1");
        database = TrialDatabase.create(cloud);
        cloud.deleteLogs();
    }

    @AfterAll
    void end() {
        if (cloud != null) {
            cloud.close();
        }
    }

    @BeforeEach
    void findTheCopies(TestInfo test) throws IOException {
        assumeFalse(failed, "an earlier case has failed, and may have left the database broken");
        System.out.println(test.getDisplayName());
        if (!test.getTags().contains(BEGINS_ALONE)) {
            if (cloud.nodeIds().size() == 1) {
                growToThree();
            }
            primary = database.primary();
            second = without(NODES, primary).getFirst();
            third = without(NODES, primary).getLast();
        }
    }

    @Test
    @Order(1)
    @Tag(BEGINS_ALONE)
    void aSingleCopyStartsAloneAfterACrashAmidManySubtransactions() throws SQLException {
        database.insert("node-1");
        try (Connection open = database.connect("node-1")) {
            open.setAutoCommit(false);
            query(open, MANY_SUBTRANSACTIONS);
            database.asSuperuser("node-1", "checkpoint");
            database.copy("node-1").kill();
        }
        database.assertWholeOn(List.of("node-1"));
    }

    @Test
    @Order(2)
    @Tag(BEGINS_ALONE)
    void standbysAreAddedWhenTheCloudGrows() throws IOException, SQLException {
        try (NumberedRows rows = new NumberedRows(database, List.of("node-1"))) {
            rows.awaitCommits();
            growToThree();
        }
    }

    @Test
    void allCopiesRejoinAfterThreeCrashesInQuickSuccession() throws SQLException {
        try (NumberedRows rows = new NumberedRows(database, NODES); Connection busy = database.connectDirectly(primary)) {
            inBackground(() -> query(busy, "do $$ begin loop end loop; end $$"));
            for (int crash = 0; crash < 3; crash++) {
                int timeline = rows.awaitCommits();
                database.copy(database.primary()).killPostmaster();
                rows.awaitPrimaryAfter(timeline, NODES);
            }
        }
        database.assertWholeOn(NODES);
    }

    /** The servers still reach each other, so only the standbys' fence stops the old primary. */
    @Test
    void anIsolatedPrimaryAcknowledgesNothingAfterTheFence() throws SQLException {
        try (NumberedRows rows = new NumberedRows(database, NODES); Connection direct = database.connectDirectly(primary)) {
            int timeline = rows.awaitCommits();
            database.insert(direct);
            cloud.cutOff(primary);
            rows.awaitPrimaryAfter(timeline, List.of(second, third));
            direct.setNetworkTimeout(Runnable::run, WRONG_ANSWER_MILLIS);
            assertThrows(SQLException.class, () -> database.insert(direct));
        }
        cloud.heal(primary);
        cloud.awaitWhole();
        database.assertWholeOn(NODES);
    }

    @Test
    void aCancelledCommitIsNotReportedAndItsServerReturnsAsAStandby() throws IOException, SQLException {
        try (Connection client = database.connect(second)) {
            query(client, "set client_min_messages = error");
            CompletableFuture<Boolean> committed = commitThatWaits(client);
            client.unwrap(PGConnection.class).cancelQuery();
            assertFalse(committed.copy().completeOnTimeout(false, WRONG_ANSWER_MILLIS, TimeUnit.MILLISECONDS).join());
            keepDown(primary);
            assertFalse(committed.join(), "the client was told of a commit that no standby has");
        }
        database.insert(second);
        install(primary);
        assertEquals(List.of("t"), database.asSuperuser(primary, "select pg_is_in_recovery()"));
        database.assertWholeOn(NODES);
    }

    @Test
    void aCommitWhoseWaitHasTimedOutIsNotReportedWhileSlowReadsStillWork() throws IOException, SQLException {
        try (Connection client = database.connect(second); Connection reader = database.connect(third)) {
            CompletableFuture<Boolean> committed = database.commitThatTimesOut(primary, client);
            assertEquals(List.of("1"), query(reader, "select 1 from pg_sleep(0.2)"));
            assertFalse(committed.copy().completeOnTimeout(false, WRONG_ANSWER_MILLIS, TimeUnit.MILLISECONDS).join());
            keepDown(primary);
            assertFalse(committed.join(), "the client was told of a commit that no standby has");
        }
        database.insert(second);
        install(primary);
        database.assertWholeOn(NODES);
    }

    @Test
    void aStandbyThatSomebodyHasPromotedWinsNoElectionAndIsCopiedAfresh() throws IOException, SQLException {
        try (NumberedRows rows = new NumberedRows(database, NODES)) {
            rows.awaitCommits();
            database.promoteByHand(second);
            int timeline = rows.awaitCommits();
            database.copy(primary).killPostmaster();
            rows.awaitPrimaryAfter(timeline, NODES);
        }
        database.assertWholeOn(NODES);
    }

    @Test
    void aPrimaryThatLacksAFileYieldsAndIsCopiedAfresh() throws IOException, SQLException {
        long failovers = database.failovers();
        try (NumberedRows rows = new NumberedRows(database, NODES)) {
            int timeline = rows.awaitCommits();
            database.deleteTableFile(primary);
            rows.awaitPrimaryAfter(timeline, NODES);
        }
        database.assertWholeOn(NODES);
        assertTrue(database.failovers() <= failovers + 1 && !database.primary().equals(primary));
    }

    @Test
    void whatIsReadAfterACrashSurvivesTheLossOfThePrimarysDataAndAnInterruptedCopy() throws IOException, SQLException {
        try (Connection client = database.connect(second)) {
            commitThatWaits(client);
            database.read(third);
            database.copy(primary).kill();
        }
        database.read(third);
        TrialCopy emptied = database.copy(database.primary());
        database.assertWholeOn(NODES);
        emptied.loseData();
        emptied.awaitRepair();
        emptied.kill();
        database.assertWholeOn(NODES);
    }

    @Test
    void aSecondFailureDuringARewindIsRepairedUnaided() throws IOException, SQLException {
        try (Connection client = database.connect(second)) {
            commitThatWaits(client);
            keepDown(primary);
        }
        database.insert(second);
        TrialCopy successor = database.copy(database.primary());
        install(primary);
        database.copy(primary).awaitRepair();
        database.copy(primary).kill();
        successor.killPostmaster();
        database.assertWholeOn(NODES);
    }

    @Test
    void aStaleStandbyWaitsAndSaysForWhomAndAnyTwoCopiesHaveAllCommits() throws IOException {
        keepDown(third);
        database.insert(primary);
        leaveOnlyTheThird();
        assertEquals(List.of("t"), database.asSuperuser(third, "select pg_is_in_recovery()"));
        install(second);
        database.assertNothingIsLost(third);
        install(primary);
        database.assertWholeOn(NODES);
    }

    @Test
    @Tag("long")
    void aPersonCanAcceptALossAndTheOldHistoryDoesNotComeBack() throws IOException {
        assertNotEquals(0, database.run("promote", "--accept-loss").status(), "it serves, so there is nothing to accept");
        database.assertWholeOn(NODES);
        keepDown(third);
        database.expectingLoss(() -> database.insert(primary));
        leaveOnlyTheThird();
        database.command("promote", "--accept-loss");
        database.insert(third);
        install(primary);
        install(second);
        database.assertWholeOn(NODES);
    }

    @Test
    void walIsBoundedWhileAStandbyIsAwayAndTheStandbyIsCopiedAfresh() throws IOException {
        keepDown(third);
        for (int segment = 0; segment <= MAX_WAL_SEGMENTS; segment++) {
            database.asSuperuser(primary, "select pg_switch_wal()");
            database.insert(primary);
            database.asSuperuser(primary, "checkpoint");
        }
        List<String> segments =
                database.asSuperuser(primary, "select name from pg_ls_waldir() where name ~ '^[0-9A-F]{24}$'");
        assertTrue(segments.size() <= MAX_WAL_SEGMENTS, segments::toString);
        install(third);
        database.assertWholeOn(NODES);
    }

    @Test
    void anotherMajorVersionIsReportedAndTouchesNoData() throws IOException {
        Path newer = Files.createDirectory(cloud.data().resolve("newer-engine"));
        for (String program : installed().toFile().list()) {
            Files.writeString(newer.resolve(program), "#!/bin/sh\necho '" + program + " (PostgreSQL) 99.1'\n");
            assertTrue(newer.resolve(program).toFile().setExecutable(true, false));
        }
        install(third, newer);
        database.copy(third).kill();
        Map<Path, String> before = database.copy(third).files();
        database.awaitStatus("it names the node and the version",
                status -> mentions(status, third, "PostgreSQL " + majorVersion()));
        database.insert(primary);
        assertEquals(before, database.copy(third).files());
        install(third);
        database.assertWholeOn(NODES);
    }

    @Test
    @Tag("long")
    void aPrimaryThatHangsOnALiveNodeIsReplaced() throws SQLException {
        try (NumberedRows rows = new NumberedRows(database, NODES)) {
            int timeline = rows.awaitCommits();
            database.copy(primary).pause();
            rows.awaitPrimaryAfter(timeline, NODES);
        }
        database.assertWholeOn(NODES);
    }

    @Test
    @Tag("long")
    void aPrimaryRebuildsBothStandbysAtOnce() throws IOException {
        database.copy(second).loseData();
        database.copy(third).loseData();
        database.assertWholeOn(NODES);
    }

    @Test
    void aNodeThatIsDrainedOrStoppedSwitchesOverFirst() throws SQLException {
        long failovers = database.failovers();
        try (NumberedRows rows = new NumberedRows(database, NODES)) {
            rows.awaitCommits();
            cloud.command("node", "drain", primary);
            assertNotEquals(primary, database.primary());
            cloud.command("node", "resume", primary);
            database.assertWholeOn(NODES);

            int timeline = rows.awaitCommits();
            String stopped = database.primary();
            cloud.stop(stopped);
            assertEquals(List.of(), database.copy(stopped).processes());
            rows.awaitPrimaryAfter(timeline, without(NODES, stopped));
            assertEquals(failovers, database.failovers());
        }
        cloud.awaitWhole();
        database.assertWholeOn(NODES);
    }

    @Test
    @Tag("long")
    @Order(Integer.MAX_VALUE)
    void theCopyOfARemovedNodeMovesToAnother() throws IOException, SQLException {
        install("node-4");
        cloud.growTo(4);
        long failovers = database.failovers();
        try (NumberedRows rows = new NumberedRows(database, List.of(second, third))) {
            rows.awaitCommits();
            cloud.command("node", "remove", primary);
            JsonNode status = database.status();
            assertFalse(status.required("copies").findValuesAsText("node").contains(primary), status::toString);
            cloud.stop(primary);
            database.assertWholeOn(List.of(second, third, "node-4"));
        }
        assertEquals(failovers, database.failovers());
    }

    private void growToThree() throws IOException {
        install("node-2");
        install("node-3");
        cloud.growTo(NODES.size());
        cloud.awaitWhole();
        database.assertWholeOn(NODES);
    }

    private void leaveOnlyTheThird() throws IOException {
        keepDown(second);
        keepDown(primary);
        install(third);
        database.asSuperuser(third, "select 1");
        database.awaitStatus("it waits for the others, and no longer for " + third, status ->
                TrialDatabase.is(status, Health.WAITING) && mentions(status, "waits", primary, second)
                        && !mentions(status, "waits", third));
    }

    /** Whether one of the problems has all these words. */
    private static boolean mentions(JsonNode status, String... words) {
        return status.path("problems").valueStream().anyMatch(problem -> Stream.of(words).allMatch(problem.asText()::contains));
    }

    /** Returns when the primary has the commit on its disk, and no standby can get it. */
    private CompletableFuture<Boolean> commitThatWaits(Connection client) {
        database.copy(primary).stallStandbys();
        CompletableFuture<Boolean> committed = inBackground(() -> database.insert(client));
        database.awaitWaitingCommit(primary);
        return committed;
    }

    /** Completes with whether the work has succeeded. */
    private static CompletableFuture<Boolean> inBackground(TrialDatabase.Sql<?> work) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                work.run();
                return true;
            } catch (SQLException refused) {
                return false;
            }
        }, Thread::startVirtualThread);
    }

    /** The server dies and cannot start until {@link #install}. Its node runs on, so the store keeps its majority. */
    private void keepDown(String node) throws IOException {
        Files.delete(engine(node));
        database.copy(node).kill();
    }

    private void install(String node) throws IOException {
        install(node, installed());
    }

    private void install(String node, Path programs) throws IOException {
        Files.createDirectories(engine(node).getParent());
        Files.deleteIfExists(engine(node));
        Files.createSymbolicLink(engine(node), programs);
    }

    private Path engine(String node) {
        return cloud.data().resolve(node).resolve("engine");
    }

    private static int majorVersion() {
        return TestPostgres.INSTALLED.majorVersions().getLast();
    }

    private static Path installed() {
        return TestPostgres.INSTALLED.program(majorVersion(), "postgres").orElseThrow().getParent();
    }
}
