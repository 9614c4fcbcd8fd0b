package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Locales, logins, settings, extensions and scratch databases, by their commands on a cloud of three nodes. */
@Needs(Prerequisite.POSTGRESQL)
@Tag(Area.POSTGRES)
class DatabaseOptionsTest {

    @AutoClose
    private static TestCloud cloud;

    @BeforeAll
    static void start() throws IOException {
        cloud = TestCloud.start(3, "lazuli.store.max-groups = 1");
        cloud.command("database", "create", "shop");
    }

    @Test
    void newDatabaseKnowsAllLettersAndShowSaysWhatOneWithTheLocaleCLacks() throws SQLException {
        String matches = "select 'MÜLLER' ilike '%müller%'";
        assertEquals("t", sql(url("shop"), matches));
        assertRefused("no known language", "create", "old", "--locale", "xx-YY");
        database("create", "old", "--locale", "c");
        assertEquals("f", sql(url("old"), matches));
        assertTrue(database("show", "old").contains("The locale C knows no letters beyond ASCII"));
        database("delete", "old", "--purge", "--yes");
    }

    @Test
    void showTellsTheMinorVersionAndNamesAnOwnersSynchronousCommit() throws SQLException {
        String version =
                sql(url("shop"), "select split_part(version(), ' ', 2); alter database shop set synchronous_commit = off");
        Await.until("show names it", () -> database("show", "shop").contains("ALTER DATABASE shop SET synchronous_commit = off"));
        sql(url("shop"), "alter database shop reset synchronous_commit");
        assertTrue(database("show", "shop").contains("PostgreSQL " + version));
    }

    @Test
    void loginSurvivesASwitchoverARollAndACopyAndEndsWithItsRemoval() throws SQLException {
        sql(url("shop"), "create table bills as select n, n % 3 tenant from generate_series(1, 30) n");
        assertTrue(database("login", "add", "shop", "app", "--access", "write").contains("\"shop.app\""));
        assertRefused("other rights", "login", "add", "shop", "app", "--access", "read");
        sql(url("shop"), "alter table bills enable row level security;"
                + " create policy one on bills to \"shop.app\" using (tenant = 1)");
        String first = url("shop", "--login", "app");
        database("switchover", "shop");
        String second = url("shop", "--login", "app", "--roll");
        assertEquals("10", sql(first, "select count(*) from bills"));
        assertEquals("10", sql(second, "select count(*) from bills"));
        assertEquals("shop.app.a", sql(url("shop", "--login", "app", "--roll"), "select session_user"));
        assertEquals("28P01", assertThrows(SQLException.class, () -> sql(first, "select 1")).getSQLState());
        assertEquals(1, show("shop").path("passwordVersion").asInt());

        database("copy", "shop", "--as", "twin");
        assertEquals("C.UTF-8", show("twin").path("locale").asText());
        assertEquals("twin.app 10", sql(url("twin", "--login", "app"), "select current_user || ' ' || count(*) from bills"));
        database("delete", "twin", "--purge", "--yes");

        try (Connection open = DriverManager.getConnection(second)) {
            database("login", "remove", "shop", "app");
            Await.until("its session has ended", () -> !isValid(open));
        }
        assertThrows(SQLException.class, () -> sql(second, "select 1"));
        assertRefused("has no login 'app'", "password", "shop", "--login", "app");
    }

    @Test
    void settingsApplyToAllServersAndARestartCostsNoFailover() throws SQLException {
        long failovers = show("shop").path("failovers").asLong();
        assertRefused("lazuli.database.limits.memory", "set", "shop", "shared_buffers=5GB");
        assertRefused("not among the settings", "set", "shop", "fsync=off");
        database("set", "shop", "max-connections=150", "hot_standby_feedback=on", "log_min_duration_statement=50ms");
        JsonNode address = show("shop").path("address");
        String readUrl = url("shop").replace(":" + address.path("port") + "/", ":" + address.path("readPort") + "/");
        for (String url : List.of(url("shop"), readUrl)) {
            assertEquals("true on", sql(url, "select (current_setting('max_connections')::int > 150) || ' '"
                    + " || current_setting('hot_standby_feedback')"));
        }
        sql(url("shop"), "select pg_sleep(0.1), 'slow one'");
        Await.until("the log has it", () -> database("log", "shop").contains("'slow one'"));
        assertFalse(database("log", "shop", "-n", "2000").contains("lazuli_admin"));

        List<String> before = show("shop").path("copies").findValuesAsText("pid");
        database("restart", "shop");
        assertTrue(show("shop").path("copies").findValuesAsText("pid").stream().noneMatch(before::contains));
        assertEquals(failovers, show("shop").path("failovers").asLong());
        assertFalse(database("set", "shop", "log_min_duration_statement=").contains("log_min"));
    }

    @Test
    void onlyTheCloudsListOpensAnExtensionAndTheCommandSaysTheRisk() throws SQLException {
        String create = "create extension earthdistance cascade";
        assertEquals("42501", assertThrows(SQLException.class, () -> sql(url("shop"), create)).getSQLState());
        assertTrue(cloud.command("database", "extension", "add", "EarthDistance").error().contains("runs as superuser"));
        sql(url("shop"), create);
        assertTrue(database("extension", "add", "absent").matches("(?s).*absent +node-1,node-2,node-3.*"));
        assertFalse(database("extension", "remove", "earthdistance").contains("earthdistance"));
        Await.until("show lists it", () -> show("shop").path("extensions").toString().contains("earthdistance"));
    }

    @Test
    void scratchDatabasesAreReachedThroughTheAddressAndTakeNoNameInTheCloud() throws SQLException {
        String url = url("shop");
        assertEquals("42501", assertThrows(SQLException.class, () -> sql(url, "create database test_shop")).getSQLState());
        database("scratch", "shop");
        sql(url.replace("/shop?", "/postgres?"), "create database test_shop");
        assertEquals("test_shop", sql(url.replace("/shop?", "/test_shop?"), "select current_database()"));
        assertFalse(database("list").contains("test_shop"));
        database("scratch", "shop", "--off");
        Await.until("it is dropped", () -> cloud.command("database", "query", "shop", "select datname from pg_database").text()
                .lines().noneMatch("test_shop"::equals));
    }

    private static boolean isValid(Connection connection) {
        try {
            return connection.isValid(0);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** The first value of the first statement, or an empty text. */
    private static String sql(String url, String statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url); Statement statement = connection.createStatement()) {
            return statement.execute(statements) && statement.getResultSet().next() ? statement.getResultSet().getString(1) : "";
        }
    }

    private static String url(String... arguments) {
        return cloud.command(Stream.concat(Stream.of("database", "password", "--json"), Stream.of(arguments))
                .toArray(String[]::new)).json().path("jdbcUrl").asText();
    }

    private static JsonNode show(String name) {
        return cloud.command("database", "show", name, "--json").json();
    }

    private static String database(String... arguments) {
        return cloud.command(Stream.concat(Stream.of("database"), Stream.of(arguments)).toArray(String[]::new)).text();
    }

    private static void assertRefused(String reason, String... arguments) {
        Output refused = cloud.run(Stream.concat(Stream.of("database"), Stream.of(arguments)).toArray(String[]::new));
        assertTrue(refused.status() == 1 && refused.error().contains(reason), refused::toString);
    }
}
