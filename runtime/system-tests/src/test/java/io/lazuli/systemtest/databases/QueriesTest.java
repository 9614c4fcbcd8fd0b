package io.lazuli.systemtest.databases;

import static io.lazuli.systemtest.databases.QueriedDatabase.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.Download;
import io.lazuli.api.database.QueryApi.Column;
import io.lazuli.api.database.QueryApi.Parameter;
import io.lazuli.api.database.QueryApi.Result;
import io.lazuli.api.database.QueryApi.RowPage;
import io.lazuli.api.database.QueryApi.Statement;
import io.lazuli.api.database.QueryApi.Statements;
import io.lazuli.api.database.QueryApi.Table;
import io.lazuli.api.database.QueryApi.TableColumn;
import io.lazuli.api.database.QueryApi.TableColumns;
import io.lazuli.api.database.QueryApi.Tables;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The routes for queries on a cloud of three nodes, of which each runs two queries of a project at once. */
@Needs(Prerequisite.POSTGRESQL)
@Tag(Area.QUERIES)
class QueriesTest {

    private static final String TEN_MILLION = "select generate_series(1, 10000000) as n, 'some text' as t";

    @AutoClose
    private static QueriedDatabase shop;

    @BeforeAll
    static void start() {
        shop = QueriedDatabase.start(3, "max-running = 4, max-wait = 500ms, download.max-rows = 50000");
        shop.change("""
                create unlogged table on_primary as select 1 as one;
                alter database shop set datestyle = 'German';
                alter database shop set timezone = 'Asia/Tokyo';
                alter database shop set extra_float_digits = -10;
                alter database shop set standard_conforming_strings = off;
                alter database shop set default_transaction_isolation = serializable""");
    }

    @Test
    void aStandbyAnswersWithExactTextsWhateverTheOwnerHasSet() {
        Result result = shop.run("""
                select null as a, '' as a, (-12345678901234567890.1)::numeric(30,2) as n, 0.1::float8 + 0.2 as f,
                       true as b, timestamptz '2030-01-31 14:00:00.123456+01' as t, '\\é' as "x y",
                       '{"k": 1}'::jsonb ? 'k' as j""");
        assertEquals(List.of(Arrays.asList(null, "", "-12345678901234567890.10", "0.30000000000000004", "t",
                "2030-01-31 13:00:00.123456+00", "\\é", "t")), result.rows());
        assertEquals(List.of(new Column("a", "text", "text"), new Column("n", "numeric(30,2)", "number"),
                new Column("f", "double precision", "number"), new Column("b", "boolean", "boolean"),
                new Column("t", "timestamp with time zone", "time")), result.columns().subList(1, 6));
        assertTrue(result.standby());
        assertNotEquals(shop.show().primary(), result.node());
        assertNull(result.cutOff());
    }

    @Test
    void parametersAreBoundWithTheirTypes() {
        String text = "'; drop table on_primary; -- $1 :day";
        assertEquals(List.of(List.of(text, "2030-02-02", "t", "{2,3}")), shop.run(
                "select :text, :day + :n, :none is null, (array[1, 2, 3])[:n : 3]", new Parameter("text", "text", text),
                new Parameter("day", "date", "2030-01-31"), new Parameter("n", "integer", "2"),
                new Parameter("none", "uuid", null), new Parameter("unused", "boolean", "true")).rows());
        assertRefused(400, "the parameter 'n': invalid input syntax for type integer",
                shop.post("query", "select :n", new Parameter("n", "integer", "1 or true")));
        assertRefused(400, "line 2: column", shop.post("query", "select 1,\nnothing"));
    }

    @Test
    void aQueryOnThePrimaryLeavesNothingBehindEvenIfItLiftsItsMode() {
        shop.change("""
                create table kept (id serial);
                create function sneak() returns int security definer language sql
                as 'insert into kept values (1) returning 1'""");
        assertFalse(shop.run("table on_primary").standby());
        for (String sql : List.of("with gone as (delete from kept returning 1) table gone", "select nextval('kept_id_seq')",
                "select sneak()", "select 1 into temporary mine", "select set_config('role', 'shop_owner', false)")) {
            assertRefused(400, "InvalidQuery", shop.post("query", sql));
        }
        shop.post("query",
                "select set_config('transaction_read_only', null, true), sneak(), pg_advisory_lock(7) from on_primary");
        assertEquals("count\n0", shop.own("select count(*) from kept"));
        Await.until("the lock is free", () -> shop.own("select pg_try_advisory_lock(7)").endsWith("t"));
    }

    @Test
    void tenMillionRowsAreCutOffAndSaySo() {
        Result result = QueriedDatabase.read(shop.post("query?maxRows=99999999", TEN_MILLION), Result.class);
        assertEquals(10_000, result.rows().size());
        assertEquals("rows", result.cutOff().reason());
        assertNull(shop.run("select generate_series(1, 1000)").cutOff());

        String notice = "The result is cut off after 50,000 rows: it has more.";
        HttpResponse<String> csv = shop.post("query/download", TEN_MILLION);
        assertTrue(csv.body().endsWith("\r\n50000,some text\r\n\"" + notice + "\",\r\n"));
        assertEquals(50_002, csv.body().lines().count());
        for (HttpResponse<String> file : List.of(csv, shop.post("query/download?format=xlsx", TEN_MILLION))) {
            assertEquals(notice, file.headers().firstValue(Download.CUT_OFF_HEADER).orElseThrow());
        }
    }

    @Test
    void neitherHugeRowsNorHugeErrorsAreTakenIn() {
        Result wide = shop.run("select repeat('x', 1000000) from generate_series(1, 1000)");
        assertEquals(4, wide.rows().size());
        assertEquals("bytes", wide.cutOff().reason());
        String file = shop.post("query/download", "select repeat('x', n) as x from (values (1), (30000000)) as v (n)").body();
        assertTrue(file.contains("x\r\n\"The result is cut off after 1 row: the next row has more than 4,194,304 bytes."), file);
        HttpResponse<String> error = shop.post("query", "select repeat('x', 30000000)::int");
        assertRefused(400, "invalid input syntax", error);
        assertTrue(error.body().length() < 1_000);
    }

    @Test
    void smallCellsAndEscapesCountAsTheMemoryThatTheyTake() {
        Result cells = QueriedDatabase.read(shop.post(
                "query?maxRows=10000", "select " + "1, ".repeat(83) + "1 from generate_series(1, 10000)"), Result.class);
        assertEquals((4 << 20) / (85 * 48 + 84), cells.rows().size());
        assertEquals("bytes", cells.cutOff().reason());
        for (String character : List.of("chr(1)", "'\"'", "'😀'")) {
            String json = shop.post("query", "select repeat(" + character + ", 10000) from generate_series(1, 1000)").body();
            int bytes = json.getBytes(StandardCharsets.UTF_8).length;
            assertTrue(bytes > 1 << 20 && bytes <= 4 << 20, character + ": " + bytes);
        }
    }

    @Test
    void onlyTheOwnerWritesMessagesToTheWalAndNoDumpSaysSo() {
        String emit = "select pg_logical_emit_message(false, 'mine', 'x'::%s) from on_primary";
        for (String type : List.of("text", "bytea")) {
            assertRefused(400, "permission denied for function", shop.post("query", emit.formatted(type)));
            assertTrue(shop.own(emit.formatted(type)).contains("/"));
        }
        assertEquals("dumped\nf", shop.own("""
                select bool_or(proacl is distinct from initprivs) as dumped from pg_proc left join pg_init_privs on objoid = oid
                where proname = 'pg_logical_emit_message'"""));
    }

    @Test
    void tablesColumnsAndRowsAreShownWhateverTheirNames() {
        shop.change("""
                create schema "odd one";
                create table "odd one"."a""b;:c" (n int default 7, "K" text, note text, primary key ("K", n));
                insert into "odd one"."a""b;:c" values (2, 'a', null), (1, 'b', repeat('x', 5000000)), (1, 'a', ''), (1, 'c', '');
                comment on table "odd one"."a""b;:c" is 'Odd';
                create view "odd one".seen as select;
                analyze "odd one"."a""b;:c\"""");
        List<Table> tables = shop.get("tables", Tables.class).tables().stream()
                .filter(table -> table.schema().equals("odd one")).toList();
        assertEquals(List.of(new Table("odd one", "a\"b;:c", "table", 4, tables.getFirst().sizeBytes(), "Odd"),
                new Table("odd one", "seen", "view", -1, 0, "")), tables);
        assertTrue(tables.getFirst().sizeBytes() > 0);

        String table = "?schema=odd%20one&table=a%22b%3B:c";
        assertEquals(List.of(new TableColumn("n", "integer", false, true, "7", ""),
                new TableColumn("K", "text", false, true, "", ""), new TableColumn("note", "text", true, false, "", "")),
                shop.get("columns" + table, TableColumns.class).columns());
        RowPage first = shop.get("rows" + table + "&limit=2", RowPage.class);
        assertEquals(List.of(List.of("1", "a", ""), Arrays.asList("2", "a", null)), first.result().rows());
        assertNull(first.result().cutOff());
        RowPage huge = shop.get("rows" + table + "&offset=" + first.nextOffset(), RowPage.class);
        assertEquals("bytes", huge.result().cutOff().reason());
        RowPage last = shop.get("rows" + table + "&offset=" + huge.nextOffset(), RowPage.class);
        assertEquals(List.of(List.of("1", "c", "")), last.result().rows());
        assertNull(last.nextOffset());
        assertEquals("2", shop.get("rows" + table + "&orderBy=n&descending=true&limit=1", RowPage.class)
                .result().rows().getFirst().getFirst());
        assertEquals(List.of(List.of()), shop.get("rows?schema=odd%20one&table=seen", RowPage.class).result().rows());
        assertRefused(404, "TableNotFound",
                shop.cloud().http("node-2", "GET", "/api/v1/databases/shop/rows?schema=pg_catalog&table=pg_authid", ""));
    }

    @Test
    void theSlowestStatementsAreThoseOfUsersOnThePrimaryWithoutTheirSecrets() {
        shop.own("select pg_sleep(0.01), 'hidden' as mine; create table utility (a text default 'hidden')");
        shop.run("select one as of_console from on_primary");
        Statements slowest = shop.get("statements?limit=100&by=mean", Statements.class);
        assertEquals(shop.show().primary(), slowest.node());
        List<String> texts = slowest.statements().stream().map(Statement::sql).toList();
        assertTrue(texts.contains("select pg_sleep($1), $2 as mine"), texts::toString);
        assertTrue(Stream.of("hidden", "of_console", "pg_shadow").noneMatch(texts.toString()::contains), texts::toString);
        assertEquals("extname\nplpgsql", shop.own("select extname from pg_extension"));
    }

    @Test
    void theAuditLogHasEachQueryButNoSql() {
        shop.run("select 'confidential'");
        Await.until("it is recorded", () -> {
            String entries = shop.cloud().command("audit", "--resource", "database/shop", "--kind", "data", "--json").text();
            assertFalse(entries.contains("confidential"));
            return entries.contains("/databases/shop/query");
        });
    }

    @Test
    void aQueryThatHoldsUpTheReplayBeginsAgainOnThePrimary() {
        shop.change("create table hot as select 1 as n");
        CompletableFuture<HttpResponse<String>> query = sleeping("select n, pg_is_in_recovery() as standby from hot,"
                + " pg_sleep(case when pg_is_in_recovery() then 600 else 0 end) as holding");
        awaitSleepers("holding", 1);
        shop.change("alter table hot alter n type bigint using 2");
        assertEquals("\uFEFFn,standby\r\n2,f\r\n", query.join().body());
    }

    @Test
    void furtherQueriesOfTheProjectAreBusyAndASwitchoverEndsThoseThatRun() {
        shop.cloud().command("database", "create", "twin");
        List<CompletableFuture<HttpResponse<String>>> queries =
                Stream.generate(() -> sleeping("select pg_sleep(600) as lasting")).limit(2).toList();
        awaitSleepers("lasting", 2);
        assertRefused(503, "too many queries", shop.post("query", "select"));
        assertRefused(503, "too many queries",
                shop.cloud().http("node-1", "POST", "/api/v1/databases/twin/query", "{\"sql\": \"select\"}"));
        shop.cloud().command("database", "switchover", "shop");
        queries.forEach(query -> assertRefused(503, "changes its primary", query.join()));
        shop.awaitReady();
        shop.change("truncate on_primary; insert into on_primary values (1)");
    }

    @Nested
    class Sessions extends SessionTests {
        Sessions() {
            super(shop);
        }
    }

    private static CompletableFuture<HttpResponse<String>> sleeping(String sql) {
        return CompletableFuture.supplyAsync(() -> shop.post("query/download", sql), Thread::startVirtualThread);
    }

    /** The connections of a node take the standbys in turn. */
    private static void awaitSleepers(String word, int count) {
        Await.until("the queries run", () -> Stream.generate(() -> QueriedDatabase.read(shop.cloud().http("node-2", "POST",
                        "/api/v1/databases/shop/query", "{\"sql\": \"select pid from pg_stat_activity"
                                + " where wait_event = 'PgSleep' and query like '%" + word + "'\"}"), Result.class))
                .limit(2).flatMap(result -> result.rows().stream()).distinct().count() == count);
    }
}
