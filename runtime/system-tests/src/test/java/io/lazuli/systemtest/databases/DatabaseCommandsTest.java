package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.cli.Main;
import io.lazuli.cli.terminal.Console;
import io.lazuli.database.engine.Installations;
import io.lazuli.database.engine.TestPostgres;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** {@code lazuli database} on a cloud of three nodes, which gets PostgreSQL while it runs. */
@Needs(Prerequisite.POSTGRESQL)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.DATABASES)
class DatabaseCommandsTest {

    @AutoClose
    private static TestCloud cloud;
    private static Path programs;

    @BeforeAll
    static void start(@TempDir Path files) throws IOException {
        programs = files.resolve("bin");
        cloud = TestCloud.start(3, "lazuli.store.max-groups = 1", "lazuli.database.bin-dir = \"" + programs + "\"");
        cloud.command("project", "create", "blue", "--no-sandbox");
        assertRefused("On node-1, node-2, node-3: PostgreSQL", "database", "create", "shop");
        Installations installed = TestPostgres.INSTALLED;
        Path server = installed.program(installed.majorVersions().getLast(), "postgres").orElseThrow();
        Files.createDirectory(programs);
        for (String name : List.of("psql", "postgres")) {
            Files.createSymbolicLink(programs.resolve(name), server.resolveSibling(name));
        }
        Await.until("the database is created", () -> create("node-1", "first") == 201);
        Await.until("it has all its copies", () -> show().path("state").asText().equals("ready"));
    }

    @Test
    void onlyTheSameRequestMayCreateADatabaseAgain() {
        String id = show().path("id").asText();
        assertEquals(201, create("node-2", "first"));
        assertEquals(id, show().path("id").asText());
        assertRefused("already", "database", "create", "shop", "--project", "blue");
        assertRefused("already", "database", "create", "shop");
        assertRefused("no project", "database", "create", "mail", "--project", "green");
    }

    @Test
    void aVersionThatTheNodesLackIsRefusedWithWhatTheyHave() {
        assertRefused("PostgreSQL 14, the same on three storage nodes. On node-1, node-2, node-3: PostgreSQL "
                + show().path("majorVersion"), "database", "create", "mail", "--version", "14");
        assertRefused("there is no database", "database", "show", "mail");
    }

    @Test
    void aDatabaseBelongsToItsProject() {
        assertEquals("[\"shop\"]", cloud.command("project", "show", "blue", "--json").json().path("databases").toString());
        assertTrue(cloud.command("database", "list", "--project", "default", "--json").json().path("databases").isEmpty());
        assertRefused("database shop", "project", "rm", "blue");
        assertRefused("belongs to project 'blue'", "database", "delete", "shop", "--yes", "--project", "default");
        String password = cloud.command("database", "password", "shop", "--json").json().path("password").asText();
        Await.until("the reading is recorded", () -> cloud.command(
                "audit", "--resource", "database/shop", "--project", "blue", "--json").text().contains("disclosure"));
        assertFalse((cloud.command("audit", "--json").text() + show()).contains(password));
    }

    @Test
    void aCopyIsMadeInTheProjectOfItsOriginalAndComesBackAfterItsDeletionUntilItIsPurged() {
        query("create table copied as select 1 n", "--csv");
        assertEquals("blue", cloud.command("database", "copy", "shop", "--as", "twin", "--json").json().path("project").asText());
        assertRefused("in the future", "database", "restore", "shop", "--to", "2999-01-01", "--as", "later");
        assertTrue(cloud.command("database", "delete", "twin", "--yes").text().contains("Its archive stays"));
        assertTrue(cloud.command("database", "list", "--deleted").text().contains("twin  blue"));
        cloud.command("database", "restore", "twin");
        assertEquals("n\n1\n", cloud.command("database", "query", "twin", "table copied", "--csv").text());
        assertRefused("'lazuli database delete twin --deleted' erases only", "database", "delete", "twin", "--purge", "--yes");
        cloud.command("database", "delete", "twin", "--deleted", "--yes");
        assertRefused("no archive of a deleted database", "database", "delete", "twin", "--deleted", "--yes");
        assertEquals("n\n1\n", cloud.command("database", "query", "twin", "table copied", "--csv").text());
        cloud.command("database", "delete", "twin", "--purge", "--yes");
        assertRefused("there is no database 'twin'", "database", "restore", "twin");
    }

    @Test
    void valuesArePrintedAsTheyAre() {
        String sql = "select null a, '' a, -12345678901234567890.10 n, 'NaN'::real r, true b, '[1]'::jsonb j, '=é,\"' t";
        assertEquals("""
                [
                  {"a": null, "a_2": "", "n": -12345678901234567890.10, "r": "NaN", "b": true, "j": [1], "t": "=é,\\""}
                ]
                """, query(sql, "--json"));
        assertEquals("a,a,n,r,b,j,t\n,\"\",-12345678901234567890.10,NaN,t,[1],\"'=é,\"\"\"\n", query(sql, "--csv"));
        assertEquals("a     b   n\nNULL     10\n(1 row)\n",
                cloud.command("database", "query", "select null a, '' b, 10 n").text());
    }

    @Test
    void anExportLosesNoCharacterToTheLocale() {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream latin = new PrintStream(printed, true, StandardCharsets.ISO_8859_1);
        assertEquals(1, Main.run(new Console(latin, latin, false, 80), Map.of(), "--endpoint=" + cloud.adminEndpoint("node-1"),
                "database", "query", "shop", "select 'é' a; select 'ł' b", "--csv"));
        String text = printed.toString(StandardCharsets.ISO_8859_1);
        assertTrue(text.startsWith("a\né\nlazuli: statement 2 of 2: your locale lacks a character"), text);
        assertTrue(text.contains("committed up to statement 2 stays"), text);
    }

    @Test
    void rowsArePrintedBeforeTheLastOneIsRead() {
        Output broken = cloud.run("database", "query", "shop", "select 1 / (5000 - i) from generate_series(1, 5000) i", "--csv");
        assertEquals(new Output(1, broken.text(), "lazuli: division by zero (SQLSTATE 22012)\n"), broken);
        assertTrue(broken.text().lines().count() > 3_000);
    }

    @Test
    void aScriptEndsAtItsFirstErrorAndKeepsOnlyWhatItHasCommitted() {
        assertEquals("[]\n", query("create table t (n int); insert into t values (1); vacuum t", "--json"));
        assertRefused("statement 4 of 5", "database", "query", "shop",
                "insert into t values (2); begin; insert into t values (3); selec; commit");
        assertRefused("no COMMIT", "database", "query", "shop", "begin; insert into t values (4); table t");
        assertEquals("n\n1\n2\n5\n", query("begin; insert into t values (5); commit; vacuum t; table t order by n", "--csv"));
        assertRefused("read-only", "database", "query", "shop", "create table u ()", "--standby");
    }

    @Test
    void sqlMayBeginWithACommentButAnUnknownOptionIsRefused() {
        assertEquals("n\n1\n", query("-- n = 1\nselect 1 n", "--csv"));
        Output refused = cloud.run("database", "query", "shop", "--cvs");
        assertTrue(refused.status() == 2 && refused.error().contains("--cvs"), refused::toString);
    }

    @Test
    void aChainedCommitIsNotCalledUndone() {
        assertRefused("after statement 3", "database", "query", "shop", "begin; create table c (); commit and chain; select");
        assertEquals("[]\n", query("drop table c", "--json"));
    }

    @Test
    void theShellGetsItsArgumentsAndNoOtherServer(@TempDir Path files) throws IOException {
        Path out = files.resolve("out");
        cloud.command(Map.of("PATH", programs.toString(), "PGSERVICE", "other"),
                "database", "shell", "shop", "-XAt", "-o", out.toString(), "-c", "select current_user");
        assertEquals("shop_owner\n", Files.readString(out));
        assertRefused("with -f", "database", "shell", "shop", "schema.sql");
    }

    @Test
    void aPasswordOutlivesOneRollAndItsRepetitions() throws SQLException {
        String first = cloud.command("database", "password", "shop", "--json").json().path("jdbcUrl").asText();
        assertEquals(List.of(2, 2, 2), cloud.nodeIds().stream().map(node -> CompletableFuture.supplyAsync(
                () -> cloud.admin(node).call(DatabaseApi.ROLL, new DatabaseApi.Roll("shop", 1)), Thread::startVirtualThread))
                .toList().stream().map(roll -> roll.join().passwordVersion()).toList());
        assertEquals("u\nshop_b\n", query("select session_user u", "--csv"));
        DriverManager.getConnection(first).close();
        String third = cloud.command("database", "password", "shop", "--roll", "--json").json().path("jdbcUrl").asText();
        DriverManager.getConnection(third).close();
        assertEquals("28P01", assertThrows(SQLException.class, () -> DriverManager.getConnection(first)).getSQLState());
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void thePrimaryLeavesADrainedNodeAndItsCopyARemovedOne() {
        query("create table kept as select 1 n", "--csv");
        String node = show().path("primary").asText();
        cloud.command("node", "drain", node);
        assertNotEquals(node, show().path("primary").asText());
        cloud.command("node", "resume", node);
        Await.until("it has all its copies", () -> show().path("state").asText().equals("ready"));
        assertEquals(node,
                cloud.command("database", "switchover", "shop", "--to", node, "--json").json().path("primary").asText());
        assertRefused("--fewer-copies", "node", "remove", node);
        cloud.command("node", "remove", node, "--fewer-copies");
        assertFalse(show().findValuesAsText("node").contains(node));
        assertEquals("n\n1\n", query("table kept", "--csv"));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aNewDatabaseInheritsNeitherDataNorGrants() {
        query("create table former ()", "--csv");
        cloud.command("token", "create", "analyst", "--role", "reader", "--scope", "project/blue");
        cloud.command("grant", "analyst", "owner", "--scope", "database/shop");
        assertRefused("--yes", "database", "delete", "shop");
        cloud.command("database", "delete", "shop", "--yes");
        assertTrue(cloud.command("database", "create", "shop", "--project", "blue").text().contains("jdbc:postgresql://"));
        assertRefused("42P01", "database", "query", "shop", "table former");
        assertFalse(cloud.command("grant", "list").text().contains("database/shop"));
    }

    private static int create(String node, String requestId) {
        return cloud.http(node, "PUT", "/api/v1/databases/shop?project=blue&requestId=" + requestId, "").statusCode();
    }

    private static JsonNode show() {
        return cloud.command("database", "show", "shop", "--json").json();
    }

    private static String query(String sql, String format) {
        return cloud.command("database", "query", "shop", sql, format).text();
    }

    private static void assertRefused(String reason, String... arguments) {
        Output refused = cloud.run(arguments);
        assertTrue(refused.status() == 1 && refused.error().contains(reason), refused::toString);
    }
}
