package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.database.ArchiveApi;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.database.copy.CopyRecord;
import io.lazuli.database.engine.StoppedCopy;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.node.recover.RecoverCommand;
import io.lazuli.testing.Await;
import io.lazuli.testing.DatabaseProcesses;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Backup, restore and recovery of the database shop. Each test goes on with the cloud that the one before has left. */
@Needs(Prerequisite.POSTGRESQL)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.QUERIES)
class DatabaseBackupTest {

    private static final String NODE = "node-1";
    private static final Map<String, String> PASSPHRASE = Map.of("LAZULI_BACKUP_PASSPHRASE", "open sesame");
    /** The rows make several pieces. Their check fails a restore that has the rights of a superuser. */
    private static final String SCHEMA = """
            create extension pg_trgm;
            create function is_modest() returns boolean language sql
                return (select not rolsuper from pg_roles where rolname = session_user);
            create table guarded (number int check (is_modest()));
            insert into guarded values (1);
            create table orders (id serial primary key, note text);
            insert into orders (note) select gen_random_uuid() from generate_series(1, 50000);
            alter table orders enable row level security, force row level security;
            create policy even on orders to shop_owner using (id % 2 = 0);
            create materialized view seen as select count(*) from orders;
            grant select on orders to shop_b;
            revoke delete on orders from shop_owner;
            alter default privileges grant select on tables to shop_a;
            select lo_from_bytea(4711, 'large');
            alter database shop set search_path = "$user", public, "it's, odd";
            alter database shop set datestyle = 'German, DMY';
            alter database shop set pg_trgm.similarity_threshold = 0.5;
            """;
    private static final String CONTENT = """
            select concat_ws(' ', (select md5(string_agg(note, '' order by id)) from orders), (table seen), lo_get(4711),
                (select last_value from orders_id_seq), (select relacl from pg_class where relname = 'orders'),
                (select roles from pg_policies), (select defaclacl from pg_default_acl),
                (select extowner::regrole from pg_extension where extname = 'pg_trgm'),
                (select setconfig from pg_db_role_setting where setrole = 0),
                (select count(*) from pg_roles), has_function_privilege('pg_cancel_backend(int)', 'execute'))
            """;

    @TempDir
    private static Path root;
    private static TestCloud cloud;
    private static String backups;
    private static String content;

    @BeforeAll
    static void backUp() throws SQLException {
        cloud = TestCloud.start(1);
        backups = root.resolve("backups").toString();
        cloud.command("database", "create", "shop");
        content = sql("shop", SCHEMA + CONTENT);
        cloud.command(PASSPHRASE, "backup", backups);
    }

    @AfterAll
    static void stop() {
        cloud.close();
    }

    @Test
    @Order(1)
    void underANewNameADatabaseHasAllItsRowsRightsAndSettings() throws SQLException {
        String refusal = cloud.run("restore", backups, "--database", "shop", "--as", "postgres").error();
        assertTrue(refusal.contains("choose another name"), refusal);
        cloud.command("restore", backups, "--database", "shop", "--as", "twin");
        assertEquals(content.replace("shop_", "twin_"), sql("twin", CONTENT));
        assertEquals("50000", sql("twin", "alter table orders disable row level security; select count(*) from orders"));
        assertEquals("1", sql("twin", "select count(*) from pg_stats where tablename = 'guarded'"));
        assertNotEquals(login("shop").password(), login("twin").password());
    }

    @Test
    @Order(2)
    void aDatabaseIsReplacedOnlyOnRequestAndKeepsItsPassword() throws SQLException {
        sql("shop", "drop table orders cascade");
        cloud.command("database", "password", "shop", "--roll");
        DatabaseApi.Login rolled = login("shop");
        String refusal = cloud.run(PASSPHRASE, "restore", backups, "--database", "shop").error();
        assertTrue(refusal.contains("the cloud has database shop"), refusal);
        cloud.command(PASSPHRASE, "restore", backups, "--database", "shop", "--replace");
        assertEquals(rolled, login("shop"));
        assertEquals(content, sql("shop", CONTENT));
    }

    /** The two copies of shop have the same checkpoint, so only their WAL tells them apart. */
    @Test
    @Order(3)
    void aRecoveryTakesTheLongestLogAndNamesWhatHasNoWholeCopy() throws IOException, SQLException, InterruptedException {
        Path node = cloud.data().resolve(NODE);
        Path shop = copyOf("shop");
        Path twin = copyOf("twin");
        Await.until("the first base backup has made its checkpoint",
                () -> cloud.admin().call(ArchiveApi.LIST, new ArchiveApi.Search("")).archives().stream()
                        .anyMatch(archive -> shop.endsWith(archive.id()) && !archive.ranges().isEmpty()));
        cloud.command("report", "save", "shop", "total", "select sum(number) from guarded");
        String lastWal = sql("shop", "select concat_ws(' ', file_name, file_offset)"
                + " from pg_walfile_name_offset(pg_current_wal_insert_lsn())");
        sql("shop", "insert into guarded values (2)");
        assertTrue(new StoppedCopy(node.resolve(shop)).orphan().isPresent());
        cloud.kill(NODE);
        DatabaseProcesses.killAll(cloud.data());
        Files.createFile(node.resolve(twin).resolve("unfinished"));
        Path behind = root.resolve("behind");
        assertEquals(0, new ProcessBuilder("cp", "-R", node.toString(), behind.toString()).start().waitFor());
        String[] fileAndOffset = lastWal.split(" ", 2);
        try (FileChannel wal = FileChannel.open(
                behind.resolve(shop).resolve("data/pg_wal/" + fileAndOffset[0]), StandardOpenOption.WRITE)) {
            wal.write(ByteBuffer.allocate(Long.BYTES), Long.parseLong(fileAndOffset[1]));
        }

        Path target = root.resolve("recovered");
        String report = recover("--from", behind.toString(), node.toString(), "--to", target.toString(), "--confirm");
        assertTrue(report.contains("taken   " + node.toRealPath().resolve(shop)), report);
        assertTrue(report.contains("database shop of project default: usable copies found: 2"), report);
        assertTrue(report.contains("database twin of project default: NO USABLE COPY"), report);

        String config = Files.readString(node.resolve("node.conf"));
        DurableFiles.deleteTree(node);
        Files.move(target.resolve(NODE), node);
        Files.writeString(node.resolve("node.conf"), config + "include \"cloud.conf\"\n");
        cloud.up();
        Await.until("shop serves", () -> cloud.run("database", "show", "shop", "--json").text().contains("\"ready\""));
        assertEquals(content, sql("shop", CONTENT));
        assertEquals("6", sql("shop", "insert into guarded values (3); select sum(number) from guarded"));
        assertEquals("6", cloud.command("report", "run", "shop", "total", "--json").json().at("/rows/0/0").asText());
    }

    private static String recover(String... arguments) {
        StringWriter report = new StringWriter();
        assertEquals(0, new picocli.CommandLine(new RecoverCommand()).setOut(new PrintWriter(report)).execute(arguments));
        return report.toString();
    }

    private static Path copyOf(String database) {
        return Path.of(CopyRecord.DIRECTORY, cloud.command("database", "show", database, "--json").json().path("id").asText());
    }

    private static DatabaseApi.Login login(String database) {
        return cloud.admin().call(DatabaseApi.PASSWORD, new DatabaseApi.OfDatabase(database));
    }

    /** Returns the first value of the last query. */
    private static String sql(String database, String statements) throws SQLException {
        DatabaseApi.Login login = login(database);
        try (Connection connection = DriverManager.getConnection(login.jdbcUrl(), login.user(), login.password());
                Statement statement = connection.createStatement()) {
            String last = "";
            for (boolean hasRows = statement.execute(statements); hasRows || statement.getUpdateCount() >= 0;
                    hasRows = statement.getMoreResults()) {
                if (hasRows && statement.getResultSet().next()) {
                    last = statement.getResultSet().getString(1);
                }
            }
            return last;
        }
    }
}
