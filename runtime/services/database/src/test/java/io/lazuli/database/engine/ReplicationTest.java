package io.lazuli.database.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Server.Standbys;
import io.lazuli.database.model.Server.WalRelation;
import io.lazuli.database.model.Upstream;
import io.lazuli.database.model.WalPosition;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two real servers. Each test begins with a primary and a synchronous standby, and an empty table {@code t}. */
@Needs(Prerequisite.POSTGRESQL)
@Tag(Area.DATABASES)
class ReplicationTest {

    private static final String SMALL_WAL = "wal { max-size = 128 MiB, max-kept-for-standby = 48 MiB, min-kept = 32 MiB }";
    private static final String ROWS = "select string_agg(n::text, ',' order by n) from t";

    private static Copies copies;
    private static Copies.Copy primary;
    private static Copies.Copy standby;
    private static int timeline = 2;

    @BeforeAll
    static void create(@TempDir Path directory) throws Exception {
        copies = new Copies(directory);
        primary = copies.add("a", SMALL_WAL);
        standby = copies.add("b", SMALL_WAL);
        primary.server().initialize();
        primary.promote(timeline);
        primary.sql("create table t (n int)");
        standby.server().copyFrom(primary.upstream(), standby.name());
    }

    @BeforeEach
    void join() throws Exception {
        primary.configure(standby);
        standby.follow(primary);
        primary.sql("delete from t");
    }

    @AfterAll
    static void end() throws Exception {
        copies.killAll();
    }

    /** It skips two timelines. */
    private static void promoteStandby() throws Exception {
        Copies.Copy old = primary;
        primary = standby;
        standby = old;
        timeline += 3;
        primary.promote(timeline, standby);
        assertEquals(timeline, primary.position().timeline());
    }

    @Test
    void standbyThatHasReceivedDamagedWalCatchesUpWhenThePrimarysWalIsWhole() throws Exception {
        long pageLsn = (standby.fence().lsn() / WalReader.PAGE_BYTES + 2) * WalReader.PAGE_BYTES;
        primary.sql("set synchronous_commit = local; insert into t select generate_series(1, 2000)");
        try (FileChannel segment = FileChannel.open(WalReader.file(primary.wal(), timeline, pageLsn), StandardOpenOption.READ,
                StandardOpenOption.WRITE)) {
            long offset = pageLsn % WalReader.SEGMENT_BYTES;
            ByteBuffer page = ByteBuffer.allocate(WalReader.PAGE_BYTES);
            segment.read(page, offset);
            segment.write(ByteBuffer.allocate(WalReader.PAGE_BYTES), offset);
            try {
                standby.server().follow(primary.upstream(), standby.name(), standby.name());
                Copies.await(() -> standby.position().lsn() > pageLsn - WalReader.PAGE_BYTES);
                standby.fence();
            } finally {
                segment.write(page.flip(), offset);
            }
        }
        standby.server().follow(primary.upstream(), standby.name(), standby.name());
        standby.follow(primary);
        assertEquals("2000", standby.sql("select count(*) from t"));
    }

    @Test
    void fencedPrimaryAcknowledgesNothingAndRejoinsByRewind() throws Exception {
        primary.sql("insert into t values (1)");
        long pid = standby.server().pid();
        WalPosition fenced = standby.fence();
        Future<String> commit = primary.sqlUntil("insert into t values (2)", "SyncRep");
        Upstream deposed = primary.upstream();
        promoteStandby();
        assertEquals(pid, primary.server().pid());

        assertTrue(standby.fence().compareTo(fenced) > 0);
        assertThrows(ExecutionException.class, commit::get);
        assertThrows(IOException.class, () -> primary.server().copyFrom(deposed, primary.name()));
        assertEquals(WalRelation.DIVERGED, standby.server().compare(primary.upstream()));
        standby.server().rewind(primary.upstream(), standby.name());
        standby.follow(primary);
        assertEquals("1", standby.sql(ROWS));
        assertFalse(Files.readString(standby.directory().resolve("server.log")).contains(deposed.password()));
    }

    @Test
    void cleanStopLeavesBothLogsEqual() throws Exception {
        primary.server().stop();
        assertEquals(primary.fence(), standby.fence());
        promoteStandby();
        standby.follow(primary);
    }

    @Test
    void fenceCountsWhatWasReceivedButNotReplayed() throws Exception {
        String startup = standby.admin("select pid from pg_stat_activity where backend_type = 'startup'");
        standby.catchUp(primary);
        Copies.signal("STOP", startup);
        primary.sql("insert into t values (1)");
        primary.server().stop();
        Copies.signal("CONT", startup);

        WalPosition end = standby.server().fence().orElse(null);
        standby.crash();
        assertEquals(primary.fence(), standby.fence());
        assertTrue(end == null || end.equals(standby.fence()));
        promoteStandby();
        assertEquals("1", primary.sql(ROWS));
    }

    @Test
    void timelineWithoutRecordSpoilsNeitherPositionNorPromotion() throws Exception {
        primary.server().stop();
        WalPosition end = standby.fence();
        for (Copies.Copy copy : List.of(primary, standby)) {
            // A standby has this when its new primary dies just after sending the history.
            String history = Files.readString(copy.wal().resolve(History.fileName(timeline)))
                    + "%d\t0/%X\tlost\n".formatted(timeline, end.lsn());
            Files.writeString(copy.wal().resolve(History.fileName(timeline + 1)), "# skipped\n");
            Files.writeString(copy.wal().resolve(History.fileName(timeline + 2)), history);
            Files.write(new WalReader(copy.wal(), timeline + 2).file(end.lsn()), new byte[WalReader.PAGE_BYTES]);
        }
        standby.admin("select pg_reload_conf()");
        Path log = standby.directory().resolve("server.log");
        Copies.await(() -> Files.readString(log).contains("new target timeline is " + (timeline + 2) + "\n"));

        assertEquals(end, standby.fence());
        assertEquals(end, primary.fence());
        promoteStandby();
        String history = Files.readString(primary.wal().resolve(History.fileName(timeline)));
        assertEquals(end, History.parse(timeline, history).switchPoints().getLast());
        standby.follow(primary);
    }

    @Test
    void recordThatIsTornBetweenSegmentsKeepsNobodyFromFollowing() throws Exception {
        String startup = standby.admin("select pid from pg_stat_activity where backend_type = 'startup'");
        primary.server().checkpoint();
        standby.catchUp(primary);
        Copies.signal("STOP", startup);
        long lsn = History.parseLsn(
                primary.admin("select pg_logical_emit_message(true, '', repeat('x', " + WalReader.SEGMENT_BYTES + "))"));
        for (Copies.Copy copy : List.of(primary, standby)) {
            copy.crash();
            copy.server().kill();
            Files.delete(new WalReader(copy.wal(), timeline).file(lsn));
        }
        assertEquals(primary.fence(), standby.fence());
        promoteStandby();
        standby.follow(primary);
    }

    @Test
    void copiesThatRefuseConnectionsAfterCrashStillAnswerAndServe() throws Exception {
        try (Connection open = primary.login(0)) {
            Copies.run(open, "begin;" + "savepoint s; insert into t values (0);".repeat(100));
            primary.sql("insert into t values (1)");
            primary.server().checkpoint();
            standby.catchUp(primary);
            standby.server().checkpoint();
            primary.server().kill();
            standby.server().kill();
        }
        WalPosition end = primary.fence();
        assertTrue(standby.fence().compareTo(end) <= 0);
        assertEquals("57P03", assertThrows(SQLException.class, () -> primary.sql(ROWS)).getSQLState());
        assertEquals("57P03", assertThrows(SQLException.class, () -> standby.sql(ROWS)).getSQLState());

        primary.promote(++timeline, standby);
        String history = Files.readString(primary.wal().resolve(History.fileName(timeline)));
        assertEquals(end, History.parse(timeline, history).switchPoints().getLast());
        primary.server().checkpoint();
        standby.follow(primary);
        assertEquals("1", standby.sql(ROWS));
    }

    @Test
    void onlyNamedStandbysAcknowledge() throws Exception {
        Definition definition = Copies.definition(Copies.PASSWORD);
        List<String> slots = List.of(standby.name());
        for (List<String> before : List.of(slots, List.<String>of())) {
            primary.server().configure(definition, new Standbys(slots, before));
            primary.sql("insert into t values (1)");
            primary.server().configure(definition, new Standbys(slots, List.of("absent")));
            Future<String> commit = primary.sqlUntil("insert into t values (2)", "SyncRep");
            standby.catchUp(primary);
            assertFalse(commit.isDone());
            primary.configure(standby);
            commit.get();
        }
    }

    @Test
    void standbyFollowsPrimaryWithMoreConnections() throws Exception {
        primary.server().stop();
        standby.fence();
        primary = copies.add(primary.name(), SMALL_WAL + ", max-connections = 150");
        primary.promote(++timeline, standby);
        standby.follow(primary);
        primary.sql("insert into t values (1)");
        standby.catchUp(primary);
        assertEquals("1", standby.sql(ROWS));
    }

    @Test
    void absentStandbyKeepsBoundedWalAndIsCopiedAfreshDespiteAnInterrupt() throws Exception {
        standby.fence();
        for (int segment = 0; segment < 5; segment++) {
            primary.admin("select pg_logical_emit_message(false, '', ''), pg_switch_wal()");
        }
        primary.server().checkpoint();
        Upstream upstream = primary.upstream();
        assertEquals(WalRelation.STRANGE, standby.server().compare(upstream));

        String checkpointer = primary.admin("select pid from pg_stat_activity where backend_type = 'checkpointer'");
        Copies.signal("STOP", checkpointer);
        FutureTask<?> copying = new FutureTask<>(
                () -> assertThrows(InterruptedException.class, () -> standby.server().copyFrom(upstream, standby.name())));
        Thread thread = Thread.ofPlatform().start(copying);
        Copies.await(() -> !primary.admin("select 1 from pg_stat_progress_basebackup").isEmpty());
        thread.interrupt();
        copying.get();
        Copies.signal("CONT", checkpointer);
        assertFalse(standby.server().hasData());

        standby.server().copyFrom(upstream, standby.name());
        standby.follow(primary);
    }
}
