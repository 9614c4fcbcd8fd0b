package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The data of a database in the console: tables, sessions, the field for SQL, reports and their pages. */
abstract class ReportTests extends ConsoleTests {

    private static final String ODD = "<b>a/b \"c\"";
    private static final String TOTAL = "12345678901234567890.0123456789";
    private static final int REFRESH_SECONDS = 3600;

    @BeforeAll
    static void createTheShop(ConsoleFixture console) {
        Cloud cloud = console.cloud();
        cloud.command("database", "create", "shop");
        cloud.command("database", "query", "shop", """
                create table "<b>a/b ""c""\" (id bigint primary key, note text, total numeric, placed timestamptz);
                insert into "<b>a/b ""c""\" values (9007199254740993, null, %s, '2026-03-01 14:05:09.123456+01'),
                    (2, '', -1, null), (3, 'NULL', 'NaN', null), (4, '<img src=x>' || repeat('long ', 99) || 'end', 4, null);
                create table days as select date '2026-03-01' + n as day, n from generate_series(0, 149) n;
                """.formatted(TOTAL));
        Await.until("the copy that answers has the tables",
                () -> cloud.asked("/databases/shop/tables").filter(list -> list.path("tables").size() == 2).isPresent());
    }

    @AfterAll
    static void deleteTheShop(ConsoleFixture console) {
        console.cloud().command("database", "delete", "shop", "--yes", "--purge");
    }

    @Test
    void cellsStayTextWithAllTheirDigitsAndNullLooksLikeNoText() {
        page.setViewportSize(390, 800);
        open("/databases/shop/tables");
        link(ODD).click();
        assertThat(heading()).hasText(ODD);
        assertThat(row("9007199254740993").locator("td"))
                .hasText(new String[] {"9007199254740993", "NULL", TOTAL, "2026-03-01 13:05:09.123456+00"});
        assertThat(page.locator("td:nth-child(2)").getByLabel("no value")).hasCount(1);
        assertThat(row("9007199254740993").getByLabel("no value")).hasCount(1);
        assertThat(page.locator("main :is(img, b)")).hasCount(0);
        assertEquals(true, page.evaluate("document.documentElement.scrollWidth <= innerWidth"));
        button("Show all of note").click();
        assertThat(dialog()).containsText("long end");
        page.keyboard().press("Escape");

        link("total numeric").click();
        assertThat(page.locator("td:nth-child(3)")).hasText(new String[] {"-1", "4", TOTAL, "NaN"});
        page.locator(".tabs").getByText("Columns").click();
        assertThat(row("Primary key")).containsText("bigint");
        button("Query").click();
        button("Run").click();
        assertThat(row(TOTAL).last()).isVisible();

        open("/databases/shop/tables/public/days?orderBy=n");
        link("Next").click();
        assertThat(page.getByText("101 to 150")).isVisible();
        open("/databases/shop/statements");
        assertThat(row("create table days").or(row("insert into")).first()).isVisible();
    }

    @Test
    void theSessionThatBlocksAnotherIsShownFirstAndIsEndedAfterAQuestion() throws SQLException {
        JsonNode login = api("GET", "/databases/shop/password", null);
        try (Connection holder = DriverManager.getConnection(
                login.path("jdbcUrl").asText(), login.path("user").asText(), login.path("password").asText())) {
            holder.createStatement().execute("select pg_advisory_lock(7), '<img src=x>' as holding");
            CompletableFuture<Void> waiter = CompletableFuture.runAsync(
                    () -> cloud.command("database", "query", "shop", "select pg_advisory_lock(7)"), Thread::startVirtualThread);
            Await.until("it waits", () -> api("GET", "/databases/shop/sessions", null).at("/sessions/0/blocks").asInt() == 1);
            open("/databases/shop");
            page.locator(".tabs").getByText("Sessions").click();
            assertThat(page.locator("tbody tr").first()).containsText("Blocks 1");
            assertThat(row("Waits for")).containsText("advisory key 7");
            assertThat(page.locator("main img")).hasCount(0);
            row("holding").getByText("End", new Locator.GetByTextOptions().setExact(true)).click();
            assertThat(dialog()).containsText("<img src=x>");
            dialogButton("End session").click();
            assertThat(row("holding")).hasCount(0);
            waiter.join();
        }
    }

    @Test
    void theFieldForSqlDrawsWhatFitsAndSaysWhatIsCutOffOrHasFailed() throws IOException {
        open("/databases/shop/sql");
        run("select " + TOTAL);
        assertThat(page.locator(".large-values dd")).hasText("12,345,678,901,234,567,890.0123456789");
        assertTrue(Files.readString(download("CSV")).contains(TOTAL));
        try (ZipFile xlsx = new ZipFile(download("xlsx").toFile())) {
            assertTrue(xlsx.stream().anyMatch(entry -> entry.getName().equals("xl/workbook.xml")));
        }

        run("values ('up', 3.0), ('down', -1), ('odd', 'Infinity')");
        assertThat(page.locator(".bars li")).hasText(new String[] {"up3.0", "down-1", "oddInfinity"});
        assertTrue(page.locator(".bars i.negative").boundingBox().x < page.locator(".bars i").first().boundingBox().x);

        run("select day, -n as n from days order by day desc");
        assertThat(page.locator(".chart canvas")).isVisible();
        assertThat(page.locator(".chart-legend b")).hasText("-149");

        run("select generate_series(1, 5000)");
        assertThat(page.getByText("This is cut off")).isVisible();
        button("Next").click();
        assertThat(page.getByText("26 to 50 of 1,000")).isVisible();

        run("select * from days where false");
        assertThat(page.getByText("No rows")).isVisible();
        assertThat(page.getByText("This is cut off")).hasCount(0);
        run("select * from nowhere");
        assertThat(page.locator("main [role=alert]")).containsText("\"nowhere\" does not exist");
        assertThat(button("Download CSV")).hasCount(0);
    }

    @Test
    void aQueryBecomesAReportThatIsEditedScheduledAndPutOnAPage() {
        open("/databases/shop/sql");
        sqlField().fill("select count(*) from days where day >= :since");
        page.getByLabel("Type of since").selectOption("date");
        page.getByLabel("Value of since").fill("2026-03-11");
        button("Save as report").click();
        dialog().getByLabel("Name").fill("recent");
        dialogButton("Save").click();
        assertThat(page.locator(".large-values dd")).hasText("140");
        page.getByLabel("since").fill("2026-03-21");
        button("Run").click();
        assertThat(page.locator(".large-values dd")).hasText("130");
        page.reload();
        assertThat(page.locator(".large-values dd")).hasText("130");

        link("Edit").click();
        sqlField().fill("select count(*) from gone where day >= :since");
        button("Save").click();
        assertThat(page.getByText("The report is not saved")).isVisible();
        sqlField().fill("select count(*) + coalesce(:more, 1000) from days where day >= :since");
        page.getByLabel("Type of more").selectOption("integer");
        page.getByLabel("Optional: more").check();
        button("Save").click();
        assertThat(page.locator(".large-values dd")).hasText("1,140");

        scheduleIt();
        page.locator(".menu").getByText("Reports").click();
        button("New page").click();
        dialog().getByLabel("Name").fill("wall");
        dialog().getByLabel("recent", new Locator.GetByLabelOptions().setExact(true)).check();
        dialogButton("Save").click();
        assertThat(heading()).hasText("wall");
        page.getByLabel("more").fill("2");
        button("Run").click();
        assertThat(tile("recent")).containsText("142");
        link("recent").click();
        assertThat(page.getByLabel("more")).hasValue("2");
        button("Delete report").click();
        dialogButton("Delete").click();
        assertThat(heading()).hasText("Reports");
        assertThat(row("recent")).hasCount(0);
    }

    private void scheduleIt() {
        api("PUT", "/storage/devstoreaccount1/blob/figures?restype=container", null);
        button("Schedule").click();
        dialog().getByLabel("Storage account").fill("devstoreaccount1");
        dialog().getByLabel("Container").fill("figures");
        dialog().getByLabel("more").fill("7000");
        dialogButton("Save").click();
        link("recent/latest.csv").click();
        assertThat(page.locator("main")).containsText("7140");
        page.goBack();
        button("End the schedule").click();
        dialogButton("End schedule").click();
        assertThat(button("Schedule")).isVisible();
    }

    @Test
    void aPageRefreshesEachReportByItselfAndRestsWhileHidden() {
        save("clock", "select clock_timestamp()");
        save("slow", "select 42");
        save("broken", "select 1 / n from days");
        api("PUT", "/databases/shop/report-pages/board",
                Map.of("reports", List.of("slow", "broken", "clock"), "refreshSeconds", REFRESH_SECONDS));
        List<Route> held = new ArrayList<>();
        page.route("**/slow/run", held::add);
        page.clock().install();
        page.addInitScript("""
                const send = fetch;
                window.runs = 0;
                window.fetch = (url, options) => (runs += String(url).endsWith('/clock/run'), send(url, options));
                """);
        open("/reports/shop/board/page");
        assertThat(tile("broken")).containsText("ivision by zero");
        Locator clock = tile("clock").locator("dd");
        String first = clock.textContent();
        passAnInterval();
        assertThat(clock).not().hasText(first);
        assertEquals(1, held.size());

        String second = clock.textContent();
        setHidden(true);
        passAnInterval();
        assertEquals(2, page.evaluate("runs"));
        setHidden(false);
        assertThat(clock).not().hasText(second);
        assertEquals(1, held.size());
        held.getFirst().resume();
        assertThat(tile("slow")).containsText("42");

        button("Pause").click();
        passAnInterval();
        assertEquals(3, page.evaluate("runs"));
        page.unroute("**/slow/run");
        api("DELETE", "/databases/shop/reports/slow", null);
        button("Refresh").click();
        assertThat(tile("slow")).containsText("This is out of date");
        assertThat(tile("slow").locator("dd")).hasText("42");
    }

    @Test
    void aRunnerGetsOnlyReportsAndMeetsNoRefusal() throws IOException {
        api("PUT", "/databases/shop/reports/greeting", Map.of("sql", "select 'Hello ' || :who", "parameters",
                List.of(Map.of("name", "who", "type", "text", "optional", false))));
        open("/tokens");
        button("New token").first().click();
        dialog().getByLabel("Name").fill("clerk");
        dialog().getByLabel("Role").selectOption("runner");
        dialog().getByLabel("Scope").selectOption("database/shop");
        dialogButton("Create").click();
        String token = dialog().locator(".copy-field code").textContent();
        open("/");
        button("Sign out").click();
        page.getByLabel("Token").and(page.locator("input")).fill(token);
        page.onResponse(response -> {
            if (response.status() == 403) {
                complaints.add("refused: " + response.url());
            }
        });
        page.keyboard().press("Enter");
        assertThat(heading()).hasText("Reports");
        assertThat(page.locator(".menu a")).hasText(new String[] {"Reports"});
        assertThat(link("New report")).hasCount(0);

        page.getByLabel("Search").fill("greet");
        page.locator(".search-option").getByText("greeting").click();
        assertThat(page.getByText("This report needs values")).isVisible();
        page.getByLabel("who").fill("'; <i>Ada");
        page.keyboard().press("Enter");
        assertThat(page.locator(".large-values dd")).hasText("Hello '; <i>Ada");
        assertTrue(Files.readString(download("CSV")).contains("Hello '; <i>Ada"));
        assertThat(link("Edit")).hasCount(0);
        api("DELETE", "/tokens/clerk", null);
    }

    private Locator sqlField() {
        return page.getByLabel("SQL", new Page.GetByLabelOptions().setExact(true));
    }

    private void run(String sql) {
        sqlField().fill(sql);
        sqlField().press("Control+Enter");
    }

    private Path download(String format) {
        return page.waitForDownload(() -> button("Download " + format).click()).path();
    }

    private void save(String name, String sql) {
        api("PUT", "/databases/shop/reports/" + name, Map.of("sql", sql));
    }

    private Locator tile(String name) {
        return page.locator(".tiles > .card").filter(new Locator.FilterOptions().setHas(link(name)));
    }

    private void passAnInterval() {
        page.clock().fastForward(REFRESH_SECONDS * 1000L);
    }

    private void setHidden(boolean hidden) {
        page.evaluate("""
                value => {
                  Object.defineProperty(document, 'hidden', { value, configurable: true });
                  document.dispatchEvent(new Event('visibilitychange'));
                }""", hidden);
    }
}
