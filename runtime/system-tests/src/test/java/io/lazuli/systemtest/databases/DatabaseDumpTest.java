package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.backup.Checkpoint;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.database.ArchiveApi;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.LoginApi;
import io.lazuli.backup.remote.RemoteCloud;
import io.lazuli.backup.work.Retry;
import io.lazuli.backup.work.Ticker;
import io.lazuli.cli.backup.NodeConnection;
import io.lazuli.database.copy.CopyRecord;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** What dumps carry of the database shop, whose locale is C. Each test goes on with the cloud that the one before has left. */
@Needs(Prerequisite.POSTGRESQL)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.QUERIES)
class DatabaseDumpTest {

    private static final Map<String, String> PASSPHRASE = Map.of("LAZULI_BACKUP_PASSPHRASE", "open sesame");
    private static final String KNOWS_LETTERS = "select 'MÜLLER' ilike 'müller'";
    private static final String SCHEMA = """
            create schema "Tools"; create schema own;
            create extension unaccent schema "Tools"; create extension citext; create extension earthdistance cascade;
            alter database shop set search_path = public, own, "Tools"; set search_path = public, own, "Tools";
            create function own.trimmed(text) returns text immutable language sql as 'select btrim($1)';
            create function plain(text) returns text immutable language sql as 'select unaccent(trimmed($1))';
            create table people (name text check (plain(name) <> ''), mail citext unique, tenant int default 1);
            create index by_plain_name on people (plain(name));
            create unique index by_name on people (lower(name)) where tenant > 0;
            insert into people values ('Müller', 'ö@example.com', 1), ('MÜLLER', 'Ö@example.com', 2), ('Meier', null, 2),
                ('Maier', null, 2);
            alter table people enable row level security, force row level security;
            create policy first on people to "shop.app" using (tenant = 1);
            create table secret (); revoke all on secret from "shop.app";
            grant create on schema public to "shop.app";
            create schema arrays; create extension intarray schema arrays;
            create table tagged (tags int[], hit boolean generated always as (tags && array[1]) stored);
            insert into tagged values ('{1,NULL}');
            create table places as select 52.5::float8 north, 13.4::float8 east;
            create index on places using gist (ll_to_earth(north, east));
            grant select on tagged to "shop.app" with grant option;
            """;

    @TempDir
    private static Path root;
    private static TestCloud cloud;
    private static String backups;

    @BeforeAll
    static void backUp() throws SQLException {
        cloud = TestCloud.start(1, "lazuli.database.archive.retention = 0");
        backups = root.resolve("backups").toString();
        cloud.command("database", "create", "shop", "--locale", "C");
        cloud.command("database", "login", "add", "shop", "app", "--access", "write");
        cloud.command("database", "set", "shop", "work_mem=9MB");
        cloud.command("database", "scratch", "shop");
        cloud.command("database", "extension", "add", "earthdistance");
        sql(owner("shop"), "create database shadow");
        sql(owner("shop"), SCHEMA);
        sql(app("shop"), "create table notes (); grant select on tagged to public");
        cloud.command(PASSPHRASE, "backup", backups);
        cloud.command("database", "extension", "remove", "earthdistance");
    }

    @AfterAll
    static void stop() {
        cloud.close();
    }

    @Test
    @Order(1)
    void underANewNameADatabaseHasItsOptionsLoginsAndIndexesWhateverTheListSays() throws SQLException {
        cloud.command("restore", backups, "--database", "shop", "--as", "twin");
        assertIsLikeShop("twin");
        assertEquals("f", sql(owner("twin"), KNOWS_LETTERS));
        Await.until("the list binds it again", () -> fails(owner("twin"),
                "begin; drop extension earthdistance cascade; create extension earthdistance; rollback", "permission denied"));
        cloud.command("database", "delete", "twin", "--yes");
    }

    @Test
    @Order(2)
    void aCopyWithAnotherLocaleNamesTheKeysThatWouldCollideAndLeavesNothing() {
        Output refused = cloud.run("database", "copy", "shop", "--as", "german", "--locale", "de-DE");
        assertEquals(1, refused.status());
        assertHas(refused.error(), "public.by_name on public.people (name, tenant)", "'Müller, 1' = 'MÜLLER, 2'",
                "public.people_mail_key", "'ö@example.com' = 'Ö@example.com'");
        assertFalse(refused.error().contains("by_plain_name"), refused.error());
        awaitOnlyCopiesOf("shop");
    }

    @Test
    @Order(3)
    void aCopyConvertsAndItsRequestCanBeRepeated() throws SQLException {
        sql(owner("shop"), "alter table people no force row level security;"
                + " update people set name = 'Ärger', mail = null where name = 'MÜLLER'");
        ArchiveApi.Convert request = new ArchiveApi.Convert("german", "shop", "de_DE", "one");
        Await.until("it is made", () -> cloud.admin().call(ArchiveApi.CONVERT, request).hasEnded());
        assertTrue(cloud.admin().call(ArchiveApi.CONVERT, request).hasEnded());
        assertHas(cloud.run("database", "copy", "shop", "--as", "german", "--locale", "C").error(), "already");
        assertIsLikeShop("german");
        assertEquals("t", sql(owner("german"), KNOWS_LETTERS));
        assertEquals("Ärger", sql(owner("german"), "select min(name) from people"));
        cloud.command("database", "delete", "german", "--yes");
    }

    @Test
    @Order(4)
    void aRestoreTakesTheLocaleOfTheBackupAndKeepsThePresentPasswords() throws SQLException {
        DatabaseApi.Login dumped = app("shop");
        cloud.command("database", "delete", "shop", "--yes");
        cloud.command("database", "create", "shop");
        DatabaseApi.Login present = owner("shop");
        cloud.command(PASSPHRASE, "restore", backups, "--database", "shop", "--replace");
        assertEquals("f", sql(present, KNOWS_LETTERS));
        assertEquals("1", sql(dumped, "select count(*) from people"));

        cloud.command("database", "password", "shop", "--login", "app", "--roll");
        DatabaseApi.Login rolled = app("shop");
        cloud.command(PASSPHRASE, "restore", backups, "--database", "shop", "--replace");
        assertEquals("1", sql(rolled, "select count(*) from people"));
    }

    @Test
    @Order(5)
    void aLoginThatIsAddedDuringABackupLeavesItsDumpRestorable() throws SQLException {
        RemoteCloud transfers = NodeConnection.toCloud(cloud.admin());
        Retry retry = new Retry(Ticker.system(), Retry.PATIENCE);
        RestoreOptions options = new RestoreOptions("late", Instant.EPOCH, false);
        try (Checkpoint checkpoint = transfers.checkpoint()) {
            Item listed = checkpoint.items(ItemKind.DATABASE, "", "").values().getFirst();
            cloud.command("database", "login", "add", "shop", "late", "--access", "read");
            Item item = new Item(ItemKind.DATABASE, "", "early", listed.properties(), TransferJson.object(), "");
            String handle = transfers.begin(item, options);
            for (String cursor = checkpoint.entries(listed, "").next(); !cursor.isEmpty();) {
                String at = cursor;
                Page<Entry> page = retry.get(() -> checkpoint.entries(listed, at));
                retry.run(() -> transfers.write(handle, page.values()));
                cursor = page.next();
            }
            transfers.finish(handle, item, options);
        }
        Await.until("the roles that the backup lacks are gone", () -> !fails(owner("early"),
                "select 1 / (count(*) = 0)::int from pg_roles where rolname ~ 'late'", "division by zero"));
        assertEquals("1", sql(app("early"), "select count(*) from people"));
        cloud.command("database", "delete", "early", "--yes");
    }

    @Test
    @Order(6)
    void aRestoreThatLacksAnythingFailsUnlessItIsPartial() throws SQLException {
        sql(owner("shop"), """
                create function fits(int) returns boolean language sql as 'select true';
                create table wrong (number int check (fits(number))); insert into wrong values (1);
                create or replace function fits(int) returns boolean language sql as 'select false'""");
        cloud.command(PASSPHRASE, "backup", backups);
        String id = show("shop").id();
        assertHas(cloud.run(PASSPHRASE, "restore", backups, "--database", "shop", "--replace").error(), "wrong_number_check");
        assertEquals(id, show("shop").id());

        Output partial = cloud.run("restore", backups, "--database", "shop", "--as", "rest", "--partial");
        assertEquals(1, partial.status());
        assertHas(partial.text(), "COPY failed for table \"wrong\"");
        assertEquals("0", sql(owner("rest"), "select count(*) from wrong"));
        assertIsLikeShop("rest");
        cloud.command("database", "delete", "rest", "--yes");
        cloud.command("database", "delete", "shop", "--yes");
    }

    @Test
    @Order(7)
    @Needs(Prerequisite.POSTGIS)
    void postgisIsRestoredAndItsTablesStayClosed() throws SQLException {
        cloud.command("database", "create", "maps");
        cloud.command("database", "extension", "add", "postgis");
        sql(owner("maps"), "create extension postgis; create table places as select 'SRID=4326;POINT(1 2)'::geometry as place;"
                + " create index on places using gist (place)");
        cloud.command("database", "extension", "remove", "postgis");
        cloud.command(PASSPHRASE, "backup", backups);
        cloud.command("restore", backups, "--database", "maps", "--as", "atlas");
        String query = "select concat(st_astext(place), (select relacl from pg_class where relname = 'spatial_ref_sys'),"
                + " (select count(*) from pg_event_trigger)) from places";
        assertEquals(sql(owner("maps"), query), sql(owner("atlas"), query));
    }

    private static void assertIsLikeShop(String name) throws SQLException {
        assertNotEquals(app("shop").password(), app(name).password());
        assertEquals("9MB", sql(owner(name), "show work_mem"));
        assertEquals("1", sql(owner(name), "select count(*) from pg_indexes where indexname = 'by_plain_name'"));
        assertEquals(name + ".app", sql(owner(name), "select tableowner from pg_tables where tablename = 'notes'"));
        assertEquals("t 0", sql(owner(name), "select concat_ws(' ', has_table_privilege('public', 'tagged', 'select'), count(*))"
                + " from pg_proc where proconfig is not null"));
        sql(owner(name), "create database shadow");
        sql(owner(name), "create table later ()");
        assertEquals("Müller", sql(app(name), "table later; select string_agg(name, ' ') from people"));
        assertThrows(SQLException.class, () -> sql(app(name), "table secret"));
        assertThrows(SQLException.class, () -> sql(app(name), "drop table later"));
        // The command waits until the agent has seen to the login's rights.
        cloud.command("database", "login", "add", name, "app", "--access", "write");
        assertThrows(SQLException.class, () -> sql(app(name), "table secret"));
    }

    private static void awaitOnlyCopiesOf(String name) {
        Path copies = cloud.data().resolve("node-1").resolve(CopyRecord.DIRECTORY);
        Set<String> wanted = Set.of(show(name).id());
        Await.until("all others are erased", () -> Stream.of(Objects.requireNonNull(copies.toFile().list()))
                .filter(file -> file.matches("[0-9a-f]{16}")).collect(Collectors.toSet()).equals(wanted));
    }

    private static void assertHas(String text, String... parts) {
        List.of(parts).forEach(part -> assertTrue(text.contains(part), text));
    }

    private static DatabaseApi.Database show(String database) {
        return cloud.admin().call(DatabaseApi.SHOW, new DatabaseApi.OfDatabase(database));
    }

    private static DatabaseApi.Login owner(String database) {
        return cloud.admin().call(DatabaseApi.PASSWORD, new DatabaseApi.OfDatabase(database));
    }

    private static DatabaseApi.Login app(String database) {
        return cloud.admin().call(LoginApi.PASSWORD, new LoginApi.OfLogin(database, "app"));
    }

    private static boolean fails(DatabaseApi.Login login, String statements, String words) {
        try {
            sql(login, statements);
            return false;
        } catch (SQLException e) {
            assertHas(e.getMessage(), words);
            return true;
        }
    }

    /** Returns the first value of the last query. */
    private static String sql(DatabaseApi.Login login, String statements) throws SQLException {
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
