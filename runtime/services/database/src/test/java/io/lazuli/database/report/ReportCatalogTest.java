package io.lazuli.database.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.api.database.ReportApi;
import io.lazuli.service.documents.Documents;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

class ReportCatalogTest {

    private static final ReportCatalog EMPTY = ReportCatalog.empty("shop", "blue");

    @Test
    void theStoredFormStaysAsItWasReleased() {
        String text = """
                {"database":"shop","project":"blue","reports":[{"name":"sales","sql":"select :n","description":"d",\
                "parameters":[{"name":"n","type":"integer","defaultValue":null,"optional":true}],"savedBy":"admin",\
                "savedMillis":1,"schedule":{"cron":"@daily","timeZone":"UTC","folder":{"project":"blue","account":"blue",\
                "container":"exports","path":"sales"},"values":{"n":"2"},"setBy":"admin","setMillis":3,"run":{"dueMillis":4,\
                "attempts":5,"underWay":false,"againMillis":6},"outcome":{"writtenMillis":7,"lastBlob":"b","fault":"CUT_OFF",\
                "detail":"e","failingSinceMillis":8}}}],"pages":[{"name":"today","reports":["sales"],"refreshSeconds":9}]}""";
        assertEquals(text, ReportCatalog.of(text).text());
        assertEquals("[QUERY, CUT_OFF, STORAGE, LOST, CLASH, ACCOUNT_LEFT]", List.of(Schedule.Fault.values()).toString());
    }

    @Test
    void eachLimitIsNamedWhenItIsPassed() {
        assertRefusedAfter(ReportCatalog.MAX_REPORTS, "100 reports", (catalog, name) -> catalog.with(report(name, "select 1")));
        assertRefusedAfter(ReportCatalog.MAX_SCHEDULES, "20 schedules",
                (catalog, name) -> catalog.with(report(name, "select 1").with(ScheduleTest.schedule("@daily"))));
        assertRefusedAfter(ReportCatalog.MAX_PAGES, "20 pages",
                (catalog, name) -> catalog.with(report("one", "select 1")).with(new ReportCatalog.Page(name, List.of("one"), 0)));
        assertRefusedAfter(8, "bytes", (catalog, name) -> catalog.with(report(name, "é".repeat(ReportApi.MAX_SQL_CHARS))));
    }

    @Test
    void theLongestFailuresFitIntoAFullBook() {
        ReportCatalog failing = EMPTY;
        for (int i = 0; i < ReportCatalog.MAX_SCHEDULES; i++) {
            failing = failing.with(report("r" + i, "select 1")
                    .with(ScheduleTest.schedule("@daily").failed(Schedule.Fault.QUERY, "\0".repeat(1 << 20), 1)));
        }
        assertTrue(ReportCatalog.MAX_BYTES + failing.text().getBytes(StandardCharsets.UTF_8).length < Documents.MAX_BYTES);
    }

    @Test
    void aReportLeavesItsPagesAndAPageGoesWithItsLastReport() {
        ReportCatalog catalog = EMPTY.with(report("a", "select 1")).with(report("b", "select 2"))
                .with(new ReportCatalog.Page("both", List.of("b", "a"), 5)).with(new ReportCatalog.Page("one", List.of("a"), 0));
        assertEquals(List.of(new ReportCatalog.Page("both", List.of("b"), 5)), catalog.withoutReport("a").pages());
    }

    @Test
    void aRestoreAddsWhatIsMissingAndReplacesOnlyIfItMay() {
        ReportCatalog present = EMPTY.with(report("a", "new")).with(report("c", "new"));
        ReportCatalog backup = EMPTY.with(report("a", "old")).with(report("b", "old"))
                .with(new ReportCatalog.Page("page", List.of("b"), 0));
        assertEquals(List.of("new", "old", "new"), sqlOf(present.merged(backup, false)));
        assertEquals(List.of("old", "old", "new"), sqlOf(present.merged(backup, true)));
        assertEquals(backup.pages(), present.merged(backup, false).pages());
    }

    private static List<String> sqlOf(ReportCatalog catalog) {
        return catalog.reports().stream().map(SavedReport::sql).toList();
    }

    private static void assertRefusedAfter(int count, String limit, BiFunction<ReportCatalog, String, ReportCatalog> add) {
        ReportCatalog catalog = EMPTY;
        for (int i = 0; i < count; i++) {
            catalog = add.apply(catalog, "r" + i).checked();
        }
        String message = assertThrows(ApiException.class, add.apply(catalog, "more")::checked).getMessage();
        assertTrue(message.contains(limit), message);
    }

    static SavedReport report(String name, String sql) {
        return SavedReport.of(name, new ReportApi.Definition(sql, List.of(), ""), "admin", 1);
    }
}
