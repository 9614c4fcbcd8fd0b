package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** {@code lazuli report} on the database shop of the project blue. The last test deletes that database. */
@Needs(Prerequisite.POSTGRESQL)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.QUERIES)
class ReportsTest {

    private static final String SALES =
            "select name, total from orders where total >= :least and (:name is null or name = :name)";

    @AutoClose
    private static TestCloud cloud;

    @TempDir
    Path files;

    @BeforeAll
    static void start() {
        cloud = TestCloud.start(1, "lazuli.admin.token = the-token-of-the-administrator", "lazuli.store.max-groups = 1",
                "lazuli.database.reports.check-interval = 100ms", "lazuli.database.query.download.max-rows = 2000");
        Stream.of("blue", "green").forEach(project -> cloud.command("project", "create", project, "--no-sandbox"));
        cloud.command("database", "create", "shop", "--project", "blue");
        cloud.command("database", "query", "shop", "create table orders (name text, total numeric);"
                + " insert into orders values ('ann', 5), ('=é', 12345678901234567890.10), ('', 70), (null, 80)");
        cloud.command("report", "save", "shop", "sales", SALES, "--param", "least:numeric=10", "--param", "name:text:optional");
    }

    @Test
    void aReportRunsWithBoundValuesAsTableJsonCsvAndXlsx() throws IOException {
        assertEquals("name  total\nann       5\n(1 row)\n",
                cloud.command("report", "run", "shop", "sales", "--param", "least=0", "--param", "name=ann").text());
        assertEquals("[]", cloud.command("report", "run", "shop", "sales", "--param", "name=' or ''='", "--json").json()
                .path("rows").toString());
        assertEquals(List.of("name,total", "'=é,12345678901234567890.10", "\"\",70", ",80"),
                lines(cloud.command("report", "run", "shop", "sales", "--csv").text()));
        cloud.command("report", "run", "shop", "sales", "--output", files.resolve("sales.xlsx").toString());
        try (ZipFile workbook = new ZipFile(files.resolve("sales.xlsx").toFile())) {
            assertNotNull(workbook.getEntry("xl/workbook.xml"));
        }
        assertRefused("numeric", "report", "run", "shop", "sales", "--param", "least=many", "--csv");
        assertRefused("has no parameter 'most'", "report", "run", "shop", "sales", "--param", "most=1");
    }

    @Test
    void whatCannotRunIsNotSaved() {
        assertRefused("nowhere", "report", "save", "shop", "bad", "select * from nowhere");
        assertRefused("InvalidQuery", "report", "save", "shop", "bad", "delete from orders");
        assertRefused("since", "report", "save", "shop", "bad", "select :since");
        assertRefused("there is no file", "report", "save", "shop", "bad", "--file", files.resolve("none").toString());
        assertRefused("has no report 'bad'", "report", "show", "shop", "bad");
    }

    @Test
    void aResultThatIsCutOffSaysSo() throws IOException {
        Path sql = Files.writeString(files.resolve("many.sql"), "-- many\nselect generate_series(1, 5000) n;\n");
        cloud.command("report", "save", "shop", "many", "--file", sql.toString());
        Output table = cloud.run("report", "run", "shop", "many", "--max-rows", "2");
        assertEquals("n\n1\n2\n(2 rows, cut off)\n", table.text());
        assertTrue(table.error().startsWith("lazuli: warning: "), table.error());
        assertRefused("not complete", "report", "run", "shop", "many", "--csv");
    }

    @Test
    void aRunnerListsAndRunsAndDoesNothingElse() {
        String runner = token("run", "runner", "database/shop");
        cloud.command("report", "page", "save", "shop", "today", "sales", "--refresh", "30s");
        String listed = cloud.command("report", "list", "--json", "--token", runner).text();
        assertTrue(listed.contains("least") && listed.contains("today") && !listed.contains("orders"), listed);
        assertEquals(4, lines(cloud.command("report", "run", "shop", "sales", "--csv", "--project", "blue", "--token", runner)
                .text()).size());
        cloud.advance(Duration.ofMinutes(1));
        Await.until("the run is recorded",
                () -> cloud.command("audit", "--who", "token/run", "--kind", "data").text().contains("reports/sales/download"));
        assertRefused("Forbidden", "report", "show", "shop", "sales", "--token", runner);
        assertRefused("Forbidden", "report", "save", "shop", "own", "select 1", "--token", runner);
        assertRefused("Forbidden", "database", "show", "shop", "--token", runner);
        assertRefused("needs the role runner", "report", "run", "shop", "sales", "--token", token("read", "reader", "cloud"));
        assertRefused("cloud, project/NAME or database/NAME", "grant", "run", "runner", "--scope", "account/blue");

        String neighbour = token("neighbour", "operator", "project/green");
        assertEquals("[]", cloud.command("report", "list", "--json", "--token", neighbour).json().path("reports").toString());
        cloud.command("grant", "neighbour", "runner", "--scope", "project/blue");
        assertTrue(cloud.command("report", "list", "--token", neighbour).text().contains("sales"));
        assertEquals("green", cloud.command("whoami", "--json", "--token", neighbour).json().path("project").asText());
    }

    @Test
    void aRunnerGetsNoRowThroughAnError() {
        String runner = token("curious", "runner", "database/shop");
        cloud.command("report", "save", "shop", "cast", "select name::integer from orders where total = :total",
                "--param", "total:numeric=5");
        for (String format : List.of("--json", "--csv")) {
            assertRefused("ann", "report", "run", "shop", "cast", format);
            Output hidden = cloud.run("report", "run", "shop", "cast", format, "--token", runner);
            assertRefused("SQLSTATE 22P02", hidden);
            assertFalse(hidden.toString().contains("ann"), hidden::toString);
            assertRefused("the parameter 'total'",
                    "report", "run", "shop", "cast", format, "--param", "total=many", "--token", runner);
        }
    }

    @Test
    void aGrantWarnsWhenRunnerAndReaderReplaceEachOther() {
        token("both", "reader", "database/shop");
        Await.until("the cloud knows identities", () -> cloud.run("group", "create", "both").status() == 0);
        cloud.command("grant", "group/both", "reader", "--scope", "database/shop");
        for (String principal : List.of("token/both", "group/both")) {
            Function<String, String> warning =
                    role -> cloud.command("grant", principal, role, "--scope", "database/shop").error();
            assertTrue(warning.apply("runner").contains(principal + " is no longer reader on database/shop"));
            assertFalse(warning.apply("runner").contains("no longer"));
            assertTrue(warning.apply("reader").contains("no longer runner"));
            assertFalse(warning.apply("operator").contains("no longer"));
        }
    }

    @Test
    void onlyWhoMayWriteTheContainerDecidesWhatAScheduleWrites() {
        Await.until("the cloud knows identities", () -> cloud.run("group", "create", "all").status() == 0);
        Map<String, String> home = Map.of("HOME", files.toString());
        String secret = cloud.admin().call(IssuerApi.CREATE_CLIENT,
                new IssuerApi.CreateClient("analyst", new IssuerApi.NewClient("", List.of(), List.of()))).secret();
        cloud.command(Map.of("HOME", files.toString(), "LAZULI_CLIENT_SECRET", secret), "login", "--client", "analyst");
        cloud.command("grant", "client/analyst", "operator", "--scope", "database/shop");
        cloud.command("grant", "client/analyst", "blob-data-contributor", "--scope", "account/green/container/own");
        cloud.command(home, "report", "save", "shop", "guarded", "select 1");
        assertRefused("blob-data-contributor",
                cloud.run(home, "report", "schedule", "shop", "guarded", "@yearly", "--to", "green/other"));
        cloud.command(home, "report", "schedule", "shop", "guarded", "@yearly", "--to", "green/own");
        cloud.command(home, "report", "save", "shop", "guarded", "select 2");

        cloud.command("report", "schedule", "shop", "guarded", "@yearly", "--to", "green/other");
        assertRefused("blob-data-contributor", cloud.run(home, "report", "save", "shop", "guarded", "select 3"));
        cloud.command(home, "report", "rm", "shop", "guarded");
        Await.until("the audit log has the schedule", () -> cloud.command("audit", "--who", "client/analyst", "--json").text()
                .contains("into green/own/guarded"));

        cloud.command("grant", "client/analyst", "runner", "--scope", "database/shop");
        Await.until("it only runs", () -> cloud.run(home, "report", "show", "shop", "sales").error().contains("Forbidden"));
        cloud.command(home, "report", "run", "shop", "sales");
    }

    @Test
    void schedulesFeedALinkAndTheirFailuresShowUntilARunSucceeds() throws IOException {
        cloud.command("account", "create", "sheets", "--project", "blue");
        cloud.command("database", "query", "shop", "create table divisor as select 2 n");
        String[] save = {"report", "save", "shop", "share", "select :whole / n share from divisor", "--param", "whole:integer"};
        cloud.command(save);
        assertRefused("needs a value", "report", "schedule", "shop", "share", "@hourly", "--to", "sheets/out");
        cloud.command("report", "schedule", "shop", "share", "@hourly", "--to", "sheets/out", "--param", "whole=12");
        assertRefused("another folder", "report", "schedule", "shop", "sales", "@daily", "--to", "sheets/out/share");
        cloud.command("report", "schedule", "shop", "sales", "@daily", "--to", "sheets/out", "--time-zone", "Asia/Tokyo");
        Await.until("both are written", () -> Stream.of("share", "sales")
                .allMatch(report -> schedule(report).path("writtenAtMillis").asLong() > 0));
        String link = cloud.command("blob", "url", "out/share/latest.csv", "--account", "sheets").text().strip();
        assertEquals(List.of("share", "6"), linesAt(link));
        String dated = schedule("sales").path("lastBlob").asText();
        assertTrue(dated.matches("sales/\\d{4}-\\d\\d-\\d\\d\\.csv"), dated);
        for (String blob : List.of(dated, "sales/latest.csv")) {
            assertEquals(4, linesAt(cloud.command("blob", "url", "out/" + blob, "--account", "sheets").text().strip()).size());
        }

        cloud.command("database", "query", "shop", "update divisor set n = 0");
        cloud.advance(Duration.ofHours(1));
        Await.until("the status shows it", () -> cloud.run("status").text()
                .contains("the schedule of the report share of database shop fails: its query has failed"));
        assertTrue(cloud.run("doctor").text().contains("lazuli report show shop share"));
        assertTrue(cloud.http("node-1", "GET", "/metrics", "").body()
                .contains("lazuli_report_failing{database=\"shop\",report=\"share\"} 1"));
        // The jump of the time may have ended the first attempt. A report that is saved is tried again.
        Await.until("the cause is shown", () -> cloud.run(save).status() == 0
                && cloud.command("report", "show", "shop", "share").text().contains("division by zero"));
        assertEquals(List.of("share", "6"), linesAt(link));

        cloud.command("database", "query", "shop", "update divisor set n = 3");
        Await.until("a run succeeds",
                () -> cloud.run(save).status() == 0 && schedule("share").path("failure").asText().isEmpty());
        Await.until("the trouble is gone", () -> !cloud.run("status").text().contains("report share"));
        assertEquals(List.of("share", "4"), linesAt(link));

        cloud.command("project", "move", "account/sheets", "green");
        cloud.command("project", "move", "account/sheets", "blue");
        assertEquals(0, schedule("share").path("nextAtMillis").asLong());
        assertTrue(schedule("sales").path("failure").asText().contains("moved"));
        Stream.of("share", "sales").forEach(report -> cloud.command("report", "unschedule", "shop", report));
    }

    @Test
    void aScheduleKeepsToTheQuotaAndTheVersioningOfItsAccount() throws IOException {
        cloud.command("account", "create", "small", "--project", "blue");
        cloud.command("account", "set", "small", "--versioning", "on");
        cloud.command("report", "save", "shop", "full", "select repeat('x', 1000000)");
        cloud.command("account", "quota", "small", "--bytes", "1MB");
        cloud.command("report", "schedule", "shop", "full", "* * * * *", "--to", "small/out");
        Await.until("it is written", () -> schedule("full").path("writtenAtMillis").asLong() > 0);
        try (InputStream in = URI.create(cloud.command("blob", "url", "out", "--account", "small").text().strip()
                + "&restype=container&comp=list&include=versions").toURL().openStream()) {
            assertTrue(new String(in.readAllBytes(), StandardCharsets.UTF_8).contains("<VersionId>"));
        }
        Await.until("the quota stops it", () -> {
            cloud.advance(Duration.ofMinutes(1));
            return schedule("full").path("failure").asText().contains("has reached its quota");
        });
        cloud.command("report", "rm", "shop", "full");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void reportsComeBackFromABackupAndGoWithTheirDatabase() {
        String backup = files.toString();
        cloud.command("report", "page", "save", "shop", "kept", "sales");
        cloud.command("report", "schedule", "shop", "sales", "@daily", "--to", "blue/out");
        cloud.command("backup", backup);
        cloud.command("report", "rm", "shop", "sales");
        cloud.command("restore", backup, "--reports", "shop");
        assertEquals("out", schedule("sales").at("/plan/container").asText());
        assertTrue(cloud.command("report", "list", "shop").text().contains("kept"));

        cloud.command("report", "save", "shop", "newer", "select 1");
        cloud.command("restore", backup, "--database", "shop", "--replace");
        cloud.command("report", "run", "shop", "newer");
        cloud.command("restore", backup, "--database", "shop", "--as", "copy");
        assertEquals(3, cloud.command("report", "run", "copy", "sales", "--json").json().path("rows").size());
        assertTrue(cloud.command("report", "show", "copy", "sales", "--json").json().path("schedule").isNull());

        cloud.command("database", "delete", "shop", "--yes");
        cloud.command("database", "create", "shop", "--project", "green");
        assertRefused("project blue has no such database", "restore", backup, "--reports", "shop");
        assertFalse(cloud.command("report", "list", "shop").text().contains("sales"));
    }

    private static JsonNode schedule(String report) {
        return cloud.command("report", "show", "shop", report, "--json").json().path("schedule");
    }

    private static String token(String name, String role, String scope) {
        return cloud.command("token", "create", name, "--role", role, "--scope", scope, "--json").json().path("secret").asText();
    }

    private static List<String> linesAt(String link) throws IOException {
        try (InputStream in = URI.create(link).toURL().openStream()) {
            return lines(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static List<String> lines(String csv) {
        return csv.replaceFirst("^\uFEFF", "").lines().toList();
    }

    private static void assertRefused(String why, String... command) {
        assertRefused(why, cloud.run(command));
    }

    private static void assertRefused(String why, Output output) {
        assertTrue(output.status() == 1 && output.error().contains(why), output::toString);
    }
}
