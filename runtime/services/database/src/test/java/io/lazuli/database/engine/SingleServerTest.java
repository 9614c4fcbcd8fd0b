package io.lazuli.database.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.model.Definition;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.Server.DamagedException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One real primary without standbys. */
@Needs(Prerequisite.POSTGRESQL)
@Tag(Area.DATABASES)
class SingleServerTest {

    private static final String GROW =
            "begin read write; insert into big select repeat('x', 1000) from generate_series(1, 4000); commit";

    private static Copies copies;
    private static Copies.Copy copy;
    private static int timeline = 2;

    @BeforeAll
    static void create(@TempDir Path directory) throws Exception {
        copies = new Copies(directory);
        copy = copies.add("a", "max-connections = 10");
        assertFalse(copy.server().hasData());
        copy.server().initialize();
        copy.promote(timeline);
    }

    @AfterAll
    static void end() throws Exception {
        copies.killAll();
    }

    private static void refused(String sqlState, Callable<?> attempt) {
        assertEquals(sqlState, assertThrows(SQLException.class, attempt::call).getSQLState());
    }

    @Test
    void bothLoginsActAsTheOwner() throws Exception {
        try (Connection second = copy.login(1)) {
            for (String reset : List.of("select 1", "reset role", "reset all", "discard all", "reset session authorization")) {
                Copies.run(second, reset);
                Copies.run(second, "create table mine (n int)");
                assertEquals(Definition.owner(Copies.DATABASE),
                        copy.sql("select tableowner from pg_tables where tablename = 'mine'; drop table mine"), reset);
            }
        }
        copy.sql("create extension citext; comment on extension citext is 'trusted'; drop extension citext");
        assertEquals("UTF8 C on", copy.sql("select concat_ws(' ', pg_encoding_to_char(encoding), datcollate,"
                + " current_setting('data_checksums')) from pg_database where datname = current_database()"));
    }

    @Test
    void sizeIsThatOfTheUsersDatabase() throws Exception {
        Usage usage = new Usage(new CopyFiles(copy.directory(), null));
        Copies.await(() -> Long.parseLong(copy.sql("select pg_database_size(current_database())")) == usage.measureSizeBytes());
        Copies.await(() -> copy.server().observe().sizeBytes() > 0);
    }

    @Test
    void usersGetOnlyTheirDatabaseAndNeedTheirPassword() {
        String login = Definition.login(Copies.DATABASE, 0);
        refused("28P01", () -> copy.connect(Copies.DATABASE, login, "wrong"));
        refused("28P01", () -> copy.connect("postgres", Definition.ADMIN, "wrong"));
        refused("28000", () -> copy.connect("postgres", login, Copies.PASSWORD));
        refused("42501", () -> copy.sql("select pg_cancel_backend(pg_backend_pid())"));
        refused("42501", () -> copy.sql("create role other"));
    }

    @Test
    void ownerRestoresItsDump(@TempDir Path directory) throws Exception {
        copy.sql("create extension hstore; create table dumped as select 'a=>1'::hstore h");
        client(directory, "pg_dump", "--format=custom", "--file=dump");
        copy.sql("drop extension hstore cascade");
        client(directory, "pg_restore", "--clean", "--if-exists", "dump");
        assertEquals("1", copy.sql("select h -> 'a' from dumped"));
    }

    private static void client(Path directory, String name, String... arguments) throws Exception {
        Path program = TestPostgres.INSTALLED.program(Copies.majorVersion(), name).orElseThrow();
        List<String> command = new ArrayList<>(List.of(program.toString(), "--dbname=" + Copies.DATABASE));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = Child.builder(command, directory);
        builder.environment().putAll(Map.of("PGHOST", Copies.HOST, "PGPORT", "" + copy.server().address().port(),
                "PGUSER", Definition.login(Copies.DATABASE, 0), "PGPASSWORD", Copies.PASSWORD));
        Child child = Child.start(builder, line -> {}, () -> {});
        child.finish(name, "", Meanwhile.NOTHING, AdminSession.SLOW);
        assertEquals(List.of(), child.tail());
        assertEquals(0, child.exitCode());
    }

    @Test
    void openTransactionDoesNotBlockNewPasswords() throws Exception {
        try (Connection blocker = copy.login(0)) {
            Copies.run(blocker, "begin; set role none; alter role session_user password 'x'");
            Copies.await(() -> copy.server().observe().transactions() == 1);
            copy.server().configure(Copies.definition("second"), Copies.ALONE);
            copy.connect(Copies.DATABASE, Definition.login(Copies.DATABASE, 0), "second").close();
            refused("28P01", () -> copy.login(0));
        } finally {
            copy.configure();
        }
    }

    @Test
    void lowRoomEndsWritersButAllowsDeleting() throws Exception {
        try (Connection idle = copy.login(0)) {
            Copies.run(idle, "create table low as select 1 n");
            Future<String> writer = copy.sqlUntil("begin; insert into low values (2); select pg_sleep(600)", "PgSleep");
            limitUntil(DiskPressure.LOW, writer::isDone);
            assertThrows(ExecutionException.class, writer::get);
            refused("25006", () -> Copies.run(idle, "insert into low values (3)"));
            Copies.run(idle, "begin read write; delete from low; commit");
            Copies.run(idle, "vacuum low");
            copy.server().limitWrites(DiskPressure.AMPLE);
            Copies.run(idle, "insert into low values (4)");
        }
    }

    @Test
    void fullDiskStopsSessionsThatOverrideTheDefault() throws Exception {
        copy.sql("create table big (t text)");
        limitUntil(DiskPressure.FULL, () -> stateOf(GROW).equals("28000"));
        limitUntil(DiskPressure.FULL, () -> stateOf("begin read write; truncate big; drop table big; commit").isEmpty());
        copy.server().limitWrites(DiskPressure.AMPLE);
        refused("42P01", () -> copy.sql("table big"));
    }

    private static void limitUntil(DiskPressure pressure, Callable<Boolean> condition) throws Exception {
        Copies.await(() -> {
            copy.server().limitWrites(pressure);
            return condition.call();
        });
    }

    private static String stateOf(String statements) {
        try {
            return copy.sql(statements);
        } catch (SQLException e) {
            return e.getSQLState();
        }
    }

    @Test
    void neitherOrphansNorTakenPortNorWrongModeBlockTheNextStart() throws Exception {
        copy.sql("create table kept as select 1");
        int port = copy.server().address().port();
        try (Connection orphan = copy.login(0)) {
            Copies.signal("STOP", Copies.run(orphan, "select pg_backend_pid()"));
            copy.crash();
            Files.setPosixFilePermissions(copy.directory().resolve("data"), PosixFilePermissions.fromString("rwxrwxr-x"));
            try (ServerSocket other = new ServerSocket(port, 1, InetAddress.getByName(Copies.HOST))) {
                copy.fence();
                assertNotEquals(other.getLocalPort(), copy.server().address().port());
            }
        }
        refused("25006", () -> copy.sql("drop table kept"));

        Copies.signal("STOP", copy.server().pid());
        Copies.engines(copy.directory(), true, "bin-dir = /nowhere").server(copy.directory(), "", 0, () -> {}).kill();
        Copies.await(() -> copy.exits().tryAcquire());
        copy.promote(++timeline);
        assertEquals("1", copy.sql("table kept"));
    }

    @Test
    void copiedDirectoryStartsBesideTheOriginalAndTellsItsDamage() throws Exception {
        copy.sql("create table original as select 1");
        copy.server().checkpoint();
        String table = copy.sql("select pg_relation_filepath('original')");
        Copies.Copy twin = copies.add("twin", "");
        assertEquals(0, Child.run(List.of("cp", "-R", copy.directory().toString(), twin.directory().toString())).exitCode());
        Path data = twin.directory().resolve("data");
        byte[] page = Files.readAllBytes(data.resolve(table));
        page[page.length - 1]++;
        Files.write(data.resolve(table), page);

        twin.promote(timeline + 1);
        assertFalse(twin.server().observe().corrupt());
        Copies.Copy heir = copies.add("heir", "");
        assertThrows(IOException.class, () -> heir.server().copyFrom(twin.upstream(), heir.name()));
        assertTrue(twin.server().observe().corrupt());
        assertTrue(assertThrows(IOException.class, () -> heir.server().copyFrom(twin.upstream(), heir.name()))
                .getMessage().contains("waits for another"));
        Files.setLastModifiedTime(data.resolve(BadPages.REPORTED), FileTime.fromMillis(0));
        heir.server().copyFrom(twin.upstream(), heir.name());
        assertFalse(heir.server().observe().corrupt());
        refused("XX001", () -> heir.sql("table original"));
        Copies.await(() -> heir.server().observe().corrupt());
        twin.server().kill();
        assertEquals("1", copy.sql("table original"));

        for (Path file : DurableFiles.list(twin.wal())) {
            if (file.getFileName().toString().matches("\\p{XDigit}+")) {
                Files.delete(file);
            }
        }
        assertThrows(DamagedException.class, twin::fence);
        Files.writeString(data.resolve("global/pg_control"), "rot", StandardOpenOption.WRITE);
        assertThrows(DamagedException.class, twin::fence);
    }

    @Test
    void readerFindsTheEndOfWalThatIsCutAnywhere(@TempDir Path directory) throws Exception {
        Random random = new Random(TestSeed.get());
        copy.admin("select pg_switch_wal()");
        String sizes = Arrays.toString(random.ints(300, 0, 16).map(bits -> random.nextInt(1 << bits)).toArray());
        List<Long> ends = Stream.of(copy.admin("select string_agg(pg_logical_emit_message(true, '', repeat('x', n))::text, ' ')"
                + " from unnest(array" + sizes + ") n").split(" ")).map(History::parseLsn).toList();
        long from = ends.getFirst();
        Path file = Files.copy(new WalReader(copy.wal(), timeline).file(from), new WalReader(directory, timeline).file(from));
        for (long end : ends.reversed()) {
            // The shortest record has 24 bytes, so a cut within them leaves no whole one.
            try (RandomAccessFile segment = new RandomAccessFile(file.toFile(), "rw");
                    WalReader reader = new WalReader(directory, timeline)) {
                byte[] rubbish = new byte[WalReader.PAGE_BYTES];
                random.nextBytes(rubbish);
                segment.seek(end % WalReader.SEGMENT_BYTES + random.nextInt(20));
                segment.write(rubbish);
                assertEquals(end, reader.end(from));
            }
        }
    }
}
