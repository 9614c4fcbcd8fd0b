package io.lazuli.database.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.model.CancelledWaits;
import io.lazuli.database.model.Server.WalRelation;
import io.lazuli.database.model.ServerHealth.Cause;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real primary and its standby, whose files and settings somebody spoils. Each test mends what it has spoiled. */
@Needs(Prerequisite.POSTGRESQL)
@Tag(Area.POSTGRES)
class ProbeTest {

    private static Copies copies;
    private static Copies.Copy primary;
    private static Copies.Copy standby;
    private static int timeline = 2;

    @BeforeAll
    static void create(@TempDir Path directory) throws Exception {
        copies = new Copies(directory);
        primary = copies.add("a", "disk-timeout = 1s");
        standby = copies.add("b", "");
        primary.server().initialize();
        primary.promote(timeline);
        primary.sql("create table t (n int); insert into t values (1)");
        standby.server().copyFrom(primary.upstream(), standby.name());
    }

    @BeforeEach
    void join() throws Exception {
        primary.configure(standby);
        standby.follow(primary);
        primary.awaitCheckup(seen -> seen.fault().isEmpty());
        standby.awaitCheckup(seen -> seen.fault().isEmpty());
    }

    @AfterAll
    static void end() throws Exception {
        copies.killAll();
    }

    private static void awaitFault(Copies.Copy copy, Cause cause, String words) throws Exception {
        copy.awaitCheckup(seen -> seen.has(cause) && seen.fault().orElseThrow().text().contains(words));
    }

    private static void whileMissing(Path file, Callable<?> check) throws Exception {
        Path aside = Files.move(file, file.resolveSibling("aside"));
        try {
            check.call();
        } finally {
            Files.move(aside, file);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"t", "pg_class"})
    void fileThatIsGoneOrUnreadableIsAFaultOfPrimaryAndStandbyAlike(String table) throws Exception {
        String path = primary.sql("select pg_relation_filepath('" + table + "')");
        for (Copies.Copy copy : List.of(primary, standby)) {
            Path file = copy.directory().resolve("data").resolve(path);
            whileMissing(file, () -> {
                copy.admin("select pg_terminate_backend(pid) from pg_stat_activity where datname = 'my-shop'");
                awaitFault(copy, Cause.FILES, path);
                return null;
            });
            copy.probe();
            Files.deleteIfExists(copy.directory().resolve("lost-files"));
            Files.setPosixFilePermissions(file, Set.of());
            awaitFault(copy, Cause.FILES, "cannot read and write the file " + path);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fileThatAReplayHasMadeAnewStaysLostUntilItsTableGoes(boolean seenBeforeTheCrash) throws Exception {
        primary.sql("create table lost as select n from generate_series(1, 10000) n");
        primary.server().checkpoint();
        primary.sql("insert into lost values (0)");
        Path file = primary.directory().resolve("data").resolve(primary.sql("select pg_relation_filepath('lost')"));
        primary.probe();
        Files.delete(file);
        if (seenBeforeTheCrash) {
            awaitFault(primary, Cause.FILES, "has lost the file");
        }
        standby.fence();
        primary.crash();
        primary.promote(++timeline, standby);
        assertTrue(Files.exists(file) && primary.probe().has(Cause.FILES));
        assertTrue(copies.add(primary.name(), "").server().checkup().has(Cause.FILES), "after a start of its node");
        standby.follow(primary);
        primary.sql("drop table lost");
    }

    @Test
    void primaryWithoutItsWalMakesNoStandbyEraseItsDataUntilItCanSurviveACrashAgain() throws Exception {
        primary.server().checkpoint();
        standby.catchUp(primary);
        standby.fence();
        primary.configure();
        primary.sql("insert into t values (2)");
        primary.admin("select pg_switch_wal()");
        Files.delete(primary.wal().resolve(primary.admin("select redo_wal_file from pg_control_checkpoint()")));
        assertThrows(IOException.class, () -> standby.server().compare(primary.upstream()));

        assertEquals(Optional.empty(), primary.probe().fault());

        assertEquals(WalRelation.STRANGE, standby.server().compare(primary.upstream()));
        primary.crash();
        primary.promote(++timeline);
        standby.server().copyFrom(primary.upstream(), standby.name());
        primary.configure(standby);
        standby.follow(primary);
        assertEquals("2", standby.sql("select max(n) from t"));
        primary.sql("delete from t where n = 2");
    }

    @Test
    void standbyWithoutItsWalIsAFault() throws Exception {
        primary.sql("update t set n = n");
        standby.catchUp(primary);
        standby.fence();
        whileMissing(standby.wal().resolve(primary.admin("select pg_walfile_name(pg_current_wal_lsn())")), () -> {
            awaitFault(standby, Cause.FILES, "lacks the WAL segment");
            return null;
        });
    }

    @Test
    void standbyIsCopiedAfreshIfItsPrimaryHasMadeADeletedSegmentAnew() throws Exception {
        // The server then writes the segment's first page no more.
        primary.admin("select pg_logical_emit_message(true, 'test', repeat('x', " + 2 * WalReader.PAGE_BYTES + "))");
        primary.server().checkpoint();
        standby.catchUp(primary);
        standby.fence();
        primary.configure();
        Path segment = primary.wal().resolve(primary.admin("select pg_walfile_name(pg_current_wal_lsn())"));
        Files.delete(segment);
        primary.sql("insert into t values (2)");
        assertTrue(Files.exists(segment));

        assertEquals(WalRelation.STRANGE, standby.server().compare(primary.upstream()));

        assertNotEquals(segment.getFileName().toString(), primary.admin("select redo_wal_file from pg_control_checkpoint()"));
        standby.server().copyFrom(primary.upstream(), standby.name());
        primary.configure(standby);
        standby.follow(primary);
        assertEquals("2", standby.sql("select max(n) from t"));
        primary.sql("delete from t where n = 2");
    }

    @Test
    void diskThatHangsIsAFaultUntilItAnswers() throws Exception {
        // Opening a pipe that nobody reads blocks as a disk does.
        Path file = primary.directory().resolve("probe");
        Path pipe = file.resolveSibling("pipe");
        assertEquals(0, Child.run(List.of("mkfifo", pipe.toString())).exitCode());
        Files.move(Files.createLink(file.resolveSibling("link"), pipe), file, StandardCopyOption.ATOMIC_MOVE);
        awaitFault(primary, Cause.MACHINE, "has waited for its disk");
        Files.move(Files.createFile(file.resolveSibling("plain")), file, StandardCopyOption.ATOMIC_MOVE);
        Files.readAllBytes(pipe);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no such = = line", "no_such_setting = 1", "synchronous_standby_names = ''"})
    void refusedConfigurationIsAFault(String line) throws Exception {
        Path file = primary.directory().resolve("data/postgresql.auto.conf");
        Files.writeString(file, line + "\n");
        awaitFault(primary, Cause.CONFIGURATION, "postgresql.auto.conf");
        Files.writeString(file, "");
    }

    @Test
    void noSqlFeignsAFault() throws Exception {
        try (Connection owner = primary.login(0)) {
            for (String setting : List.of("local_preload_libraries = 'nope'", "role = 'my-shop_a'", "statement_timeout = 1",
                    "default_transaction_isolation = serializable", "search_path = 'public', 'pg_catalog'")) {
                Copies.run(owner, "alter database \"my-shop\" set " + setting);
            }
            Copies.run(owner, "create view pg_class as select 1 / 0");
            assertThrows(SQLException.class, () -> Copies.run(owner,
                    "do $$ begin raise 'could not open file \"base/1/99\": No such file' using errcode = '58P01'; end $$"));
            for (Copies.Copy copy : List.of(primary, standby)) {
                standby.catchUp(primary);
                copy.admin("select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'lazuli'"
                        + " and datname = 'my-shop'");
                assertEquals(Optional.empty(), copy.probe().fault());
            }
            for (int round = 0; round < 30; round++) {
                Copies.run(owner, "create table churn as select 1; truncate t; drop table churn");
                Copies.run(owner, round % 10 == 0 ? "vacuum full pg_catalog.pg_class" : "select 1");
                assertEquals(Optional.empty(), primary.awaitCheckup(any -> true).fault());
                assertEquals(Optional.empty(), standby.awaitCheckup(any -> true).fault());
            }
            Copies.run(owner, "alter database \"my-shop\" reset all; drop view public.pg_class");
        }
    }

    @Test
    void standbyThatSomebodyPromotesIsForeignUntilItIsCopiedAfresh() throws Exception {
        assertFalse(standby.server().isForeign() || primary.server().isForeign());
        standby.admin("select pg_promote()");
        assertTrue(standby.server().isForeign());
        standby.server().kill();
        standby.fence();
        assertTrue(standby.server().isForeign() && new StoppedCopy(standby.directory()).isForeign());
        standby.server().copyFrom(primary.upstream(), standby.name());
        assertFalse(standby.server().isForeign());
    }

    @Test
    void droppedSlotIsMadeAgain() throws Exception {
        standby.fence();
        Copies.await(() -> primary.admin("select active from pg_replication_slots").equals("f"));
        primary.admin("select pg_drop_replication_slot('b')");
        Copies.await(() -> primary.position() != null && primary.admin("select slot_name from pg_replication_slots").equals("b"));
    }

    @Test
    void logTellsOfACancelledWaitWhateverTheClientHearsAndHoweverLongTheLine() throws Exception {
        CancelledWaits waits = primary.server().cancelledWaits();
        standby.fence();
        try (Connection hit = primary.login(0); Connection other = primary.login(0)) {
            int pid = Integer.parseInt(Copies.run(hit, "select pg_backend_pid(); set client_min_messages = error"));
            int otherPid = Integer.parseInt(Copies.run(other, "select pg_backend_pid()"));
            assertFalse(waits.mayInclude(pid));
            FutureTask<String> commit = new FutureTask<>(() -> Copies.run(hit, "insert into t values (2)"));
            Thread.startVirtualThread(commit);
            Copies.await(() -> !primary.admin("select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'")
                    .isEmpty());
            commit.get();
            assertTrue(waits.mayInclude(pid));
            assertFalse(waits.mayInclude(otherPid));
            waits.forgetUpTo(waits.count());
            assertFalse(waits.mayInclude(pid));

            Copies.run(other, "do $$ begin raise log '%[7] WARNING:  canceling wait for synchronous replication',"
                    + " repeat('x', 16000); end $$");
            assertTrue(waits.mayInclude(7));
        }
    }
}
