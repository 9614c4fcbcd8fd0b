package io.lazuli.database.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.database.model.ReaderLogin;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The standby's installation cannot load {@code pg_stat_statements}. */
@Needs(Prerequisite.POSTGRESQL)
class ReadersTest {

    private static Copies copies;
    private static Copies.Copy primary;
    private static Copies.Copy standby;

    @BeforeAll
    static void create(@TempDir Path directory) throws Exception {
        copies = new Copies(directory);
        primary = copies.add("a", "");
        standby = copies.add("b", "bin-dir = \"" + withoutStatistics(directory) + "\"");
        primary.server().initialize();
        primary.promote(2);
        standby.server().copyFrom(primary.upstream(), standby.name());
        primary.configure(standby);
        standby.follow(primary);
    }

    @AfterAll
    static void end() throws Exception {
        copies.killAll();
    }

    private static Path withoutStatistics(Path directory) throws Exception {
        Path real = TestPostgres.INSTALLED.program(Copies.majorVersion(), "postgres").orElseThrow();
        Path bin = Files.createDirectory(directory.resolve("bin"));
        Files.createFile(bin.resolve(ServerConfig.STATISTICS));
        for (String name : List.of("postgres", "initdb", "pg_basebackup", "pg_rewind", "pg_controldata")) {
            Files.writeString(bin.resolve(name), "#!/bin/sh\nexec " + real.resolveSibling(name) + " \"$@\""
                    + (name.equals("postgres") ? " -c 'dynamic_library_path=" + bin + ":$libdir'" : ""));
            Files.setPosixFilePermissions(bin.resolve(name), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        return bin;
    }

    private static Connection reader(Copies.Copy copy) throws Exception {
        return copy.connect(Copies.DATABASE, ReaderLogin.NAME, ReaderLogin.password(copy.server().password()));
    }

    private static void awaitEnd(Copies.Copy copy, Connection session) throws Exception {
        Copies.await(() -> {
            copy.server().observe();
            return !session.isValid(0);
        });
    }

    @Test
    void aServerStartsWithoutTheStatisticsThatItsInstallationLacks() throws Exception {
        assertEquals(ServerConfig.STATISTICS, primary.admin("show shared_preload_libraries"));
        assertEquals("", standby.admin("show shared_preload_libraries"));
    }

    @Test
    void aDatabaseWithoutTheLoginOrWithoutItsPasswordGetsIt() throws Exception {
        for (String change : List.of("drop role lazuli_reader", "alter role lazuli_reader password null")) {
            primary.admin(change);
            assertThrows(SQLException.class, () -> reader(primary));
            primary.configure(standby);
            try (Connection session = reader(primary)) {
                assertEquals("1GB", Copies.run(session, "show temp_file_limit"));
            }
        }
        String version = primary.admin("select xmin from pg_authid where rolname = 'lazuli_reader'");
        primary.configure(standby);
        assertEquals(version, primary.admin("select xmin from pg_authid where rolname = 'lazuli_reader'"));
    }

    @Test
    void theLoginReadsAllRowsAndChangesNoneAlsoInAWritingTransaction() throws Exception {
        primary.sql("create schema own; create table own.notes (id serial); insert into own.notes default values;"
                + " alter table own.notes enable row level security");
        try (Connection session = reader(primary)) {
            assertEquals("1", Copies.run(session, "select count(*) from own.notes"));
            for (String sql : List.of("delete from own.notes", "select nextval('own.notes_id_seq')", "create table mine ()",
                    "set role \"my-shop_owner\"", "set temp_file_limit = -1", "select pg_read_file('PG_VERSION')")) {
                assertEquals("42501", assertThrows(SQLException.class, () -> Copies.run(session, sql)).getSQLState(), sql);
            }
            assertEquals("0", primary.admin("select count(*) from pg_shdepend where refobjid = 'lazuli_reader'::regrole"));
            session.setAutoCommit(false);
            Copies.run(session, "select lo_create(0)");
            awaitEnd(primary, session);
        }
    }

    @Test
    void aReaderGivesWayToTheReplayAndDelaysNoSwitchover() throws Exception {
        primary.sql("create table hot as select 1 as n");
        // Otherwise the server itself would end the session after a while.
        standby.admin("alter system set max_standby_streaming_delay = -1");
        standby.admin("select pg_reload_conf()");
        for (List<String> change : List.of(List.of("update hot set n = 2", "vacuum hot"), List.of("drop table hot"))) {
            standby.catchUp(primary);
            try (Connection session = reader(standby)) {
                Copies.run(session, "begin isolation level repeatable read; select * from hot");
                assertEquals(0, standby.server().observe().transactions());
                for (String statement : change) {
                    primary.sql(statement);
                }
                awaitEnd(standby, session);
                standby.catchUp(primary);
            }
        }
    }
}
