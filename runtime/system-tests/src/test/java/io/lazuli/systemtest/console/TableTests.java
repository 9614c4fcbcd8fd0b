package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.data.tables.TableClient;
import com.azure.data.tables.TableClientBuilder;
import com.azure.data.tables.models.TableEntity;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.RequestOptions;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The console's views of tables, and their CSV files. */
abstract class TableTests extends ConsoleTests {

    private static final String TABLES = "/storage/devstoreaccount1/tables";
    private static final String PROXY = "/api/v1/storage/devstoreaccount1/table/";

    /** As JSON, because the SDK cannot send or read all of these. */
    private static final List<String> AWKWARD = List.of("""
            {"PartitionKey": "", "RowKey": "", "mixed": 1.0, "empty": "", "bytes": "", "bytes@odata.type": "Edm.Binary",
             "long": "9223372036854775807", "long@odata.type": "Edm.Int64", "zero": -0.0,
             "nan": "NaN", "nan@odata.type": "Edm.Double", "low": "-Infinity", "low@odata.type": "Edm.Double"}""", """
            {"PartitionKey": "=1+1", "RowKey": " it's 100% +,;\\"", "mixed": 1, "text": " a\\rb\\r\\nc\\n\\"d\\" 😀", "flag": true,
             "time": "1601-01-01T00:00:00.0000001Z", "time@odata.type": "Edm.DateTime",
             "bytes": "+/8=", "bytes@odata.type": "Edm.Binary"}""", """
            {"PartitionKey": "=1+1", "RowKey": "'=2", "mixed": "1", "text": "@SUM(A1)", "rowkey": "007", "__proto__": -5,
             "id": "c9da6455-213d-42c9-9a79-3e9149a57833", "id@odata.type": "Edm.Guid"}""");

    @Test
    void csvKeepsRandomEntitiesAndReadsFilesAsPeopleSaveThem() throws IOException {
        long seed = TestSeed.get();
        open(TABLES);
        try (InputStream script = TableTests.class.getResourceAsStream("csv-properties.js")) {
            assertEquals(List.of(), page.evaluate(new String(script.readAllBytes(), UTF_8), (int) seed), "seed " + seed);
        }
    }

    @Test
    void aTableThatIsExportedAndImportedKeepsEveryValueAndType() throws IOException {
        create("awkward");
        create("awkwardCopy");
        for (String entity : AWKWARD) {
            APIResponse inserted = page.request().post(origin + PROXY + "awkward", asProgram().setData(entity.getBytes(UTF_8)));
            assertTrue(inserted.ok(), inserted::text);
        }
        open(TABLES + "/awkward");
        button("Edit =1+1 /  it's 100% +,;\"").click();
        JsonNode before = stored("awkward");
        dialogButton("Save").click();
        assertThat(toasts()).containsText("Saved the entity.");

        button("Export").click();
        byte[] csv = Files.readAllBytes(page.waitForDownload(() -> dialogButton("Export").click()).path());
        assertTrue(new String(csv, UTF_8).contains("'@SUM(A1),String"));
        assertThat(dialog()).hasCount(0);
        choose("awkwardCopy", csv);
        dialogButton("Import 3 entities").click();
        assertThat(toasts()).containsText("Imported 3 entities.");

        assertEquals(AWKWARD.size(), before.size());
        assertEquals(before, stored("awkwardCopy"));
    }

    @Test
    void anImportTellsErrorsAndWhatItOverwritesBeforeItWrites() {
        TableClient table = create("imported");
        table.createEntity(new TableEntity("p", "r7").addProperty("old", true));
        choose("imported", ("partitionkey;ROWKEY;Unit price\r\np;a/b;1\r\n" + rows(120) + "p;r3;1\r\n").getBytes(UTF_16));

        assertThat(dialog()).containsText("Line 2: RowKey “a/b”: A key cannot hold “/”.");
        assertThat(dialog()).containsText("Line 123: Line 6 has the same PartitionKey and RowKey.");
        assertThat(dialog()).containsText("1 entity to overwrite, 119 to add");
        assertThat(dialogButton("Import 120 entities")).isDisabled();
        assertEquals(1, table.listEntities().stream().count());

        dialog().getByLabel("Import without these rows").check();
        dialog().getByLabel("An entity that exists").selectOption("MERGE");
        dialogButton("Import 120 entities").click();
        assertThat(toasts()).containsText("Imported 120 entities and left out 2 rows.");
        assertEquals(120, table.listEntities().stream().count());
        assertEquals(3, table.getEntity("p", "r3").getProperty("Unit_price"));
        assertEquals(true, table.getEntity("p", "r7").getProperty("old"));

        assertThat(row("r0")).isVisible();
        link("Next").click();
        assertThat(row("r36")).isVisible();
        page.goBack();
        assertThat(row("r0")).isVisible();
    }

    @Test
    void anImportAsksForTheEncodingAndForWhatIsAmbiguous() {
        TableClient table = create("polish");
        choose("polish", "PartitionKey;RowKey;City;Version;Stock;Sum;Day\np;r;Łódź;1.10;1.500;1.234,56;25.12.2026\n"
                .getBytes(Charset.forName("windows-1250")));
        dialog().getByLabel("Encoding").selectOption("Windows-1250");
        assertThat(dialog().getByLabel("Lines of the file")).containsText("Łódź");
        dialogButton("Continue").click();
        assertThat(dialogButton("Import 1 entity")).isDisabled();
        dialog().getByLabel("Stock: “1.500” is").selectOption("The number 1500 (thousands)");
        dialogButton("Import 1 entity").click();
        assertThat(toasts()).containsText("Imported 1 entity.");

        TableEntity entity = table.getEntity("p", "r");
        assertEquals(List.of("Łódź", "1.10", 1500, 1234.56, OffsetDateTime.parse("2026-12-25T00:00Z")),
                Stream.of("City", "Version", "Stock", "Sum", "Day").map(entity::getProperty).toList());
    }

    @Test
    void aFilterReadsOnBehindAnEmptyAnswerAndItsErrorsAreExplained() {
        TableClient table = create("filtered");
        table.createEntity(new TableEntity("a", "cheap").addProperty("Price", 1L));
        table.createEntity(new TableEntity("b", "dear").addProperty("Price", 5_000_000_000L));
        open(TABLES + "/filtered");
        assertThat(row("cheap")).isVisible();
        // The service answers so after 5 s without a match. The token stands for the PartitionKey "b".
        page.route(url -> url.contains("/table/filtered") && !url.contains("NextPartitionKey"), route -> route.fulfill(
                new Route.FulfillOptions().setBody("{\"value\":[]}")
                        .setHeaders(Map.of("x-ms-continuation-NextPartitionKey", "1!2!Yg"))));
        page.getByLabel("Property").fill("Price");
        page.getByLabel("Comparison").selectOption("gt");
        page.getByLabel("Value").fill("4000000000");
        button("Apply").click();
        page.waitForURL("**filter=Price%20gt%204000000000L");
        assertThat(row("cheap")).hasCount(0);
        assertThat(row("dear")).isVisible();

        button("OData").click();
        page.getByLabel("OData filter").fill("Price > 5");
        button("Apply").click();
        assertThat(page.locator(".filter-problem mark")).hasText(">");
        assertThat(page.locator(".filter-problem")).containsText("Operators are words");
    }

    @Test
    void anEntityThatChangedMeanwhileIsNeitherOverwrittenNorDeletedUnasked() {
        open(TABLES + "?prefix=edited");
        button("Create table").click();
        dialog().getByLabel("Name").fill("edited");
        dialogButton("Create").click();
        button("Add entity").click();
        dialog().getByLabel("PartitionKey").fill("p");
        dialog().getByLabel("RowKey").fill("r");
        dialogButton("Add property").click();
        dialog().getByLabel("Name").fill("count");
        dialog().getByLabel("Type").selectOption("Int32");
        Locator value = dialog().getByLabel("Value");
        value.fill("3000000000");
        dialogButton("Add").click();
        assertThat(dialog()).containsText("does not fit into an Int32");
        value.fill("1");
        dialogButton("Add").click();

        button("Edit p / r").click();
        TableClient table = client("edited");
        table.updateEntity(new TableEntity("p", "r").addProperty("count", 2));
        value.fill("3");
        dialogButton("Save").click();
        assertThat(dialog()).containsText("Somebody changed this entity meanwhile");
        assertEquals(2, table.getEntity("p", "r").getProperty("count"));
        dialogButton("Overwrite it with mine").click();
        assertThat(page.locator("[title='Int32: 3']")).isVisible();

        table.updateEntity(new TableEntity("p", "r").addProperty("count", 4));
        deleteAllShown();
        assertThat(toasts()).containsText("Kept 1 entity that somebody changed meanwhile");
        assertThat(page.locator("[title='Int32: 4']")).isVisible();
        deleteAllShown();
        assertThat(page.getByText("This table is empty")).isVisible();

        button("Delete table").click();
        dialog().getByLabel("to confirm").fill("edited");
        dialogButton("Delete").click();
        assertThat(heading()).hasText("devstoreaccount1");
        open(TABLES + "/edited");
        assertThat(page.getByText("There is no such table")).isVisible();
    }

    private void deleteAllShown() {
        // The page before stays for a moment.
        assertThat(page.getByLabel("Select all")).hasCount(1);
        page.getByLabel("Select all").check();
        button("Delete 1 entity").click();
        dialogButton("Delete").click();
    }

    private static String rows(int count) {
        return IntStream.range(0, count).mapToObj(i -> "p;r" + i + ";" + i + "\r\n").collect(Collectors.joining());
    }

    private void choose(String table, byte[] csv) {
        open(TABLES + "/" + table);
        assertThat(heading()).hasText(table);
        button("Import").click();
        dialog().locator("input[type=file]").setInputFiles(new FilePayload("file.csv", "text/csv", csv));
    }

    /** The entities with their types, without what the service sets. */
    private JsonNode stored(String table) throws IOException {
        String answer = page.request().get(origin + PROXY + table, asProgram()).text();
        JsonNode entities = new ObjectMapper().readTree(answer).path("value");
        entities.forEach(entity -> ((ObjectNode) entity).remove(List.of("Timestamp", "odata.etag")));
        return entities;
    }

    private static RequestOptions asProgram() {
        return RequestOptions.create().setHeader("Authorization", "Bearer " + TOKEN).setHeader("Content-Type", "application/json")
                .setHeader("Accept", "application/json;odata=minimalmetadata");
    }

    private TableClient client(String name) {
        return new TableClientBuilder().connectionString(connectionString).tableName(name).buildClient();
    }

    private TableClient create(String name) {
        TableClient table = client(name);
        table.createTable();
        return table;
    }
}
