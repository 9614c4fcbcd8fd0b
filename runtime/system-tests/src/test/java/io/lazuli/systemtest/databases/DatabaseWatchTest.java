package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.access.AccessApi;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Needs(Prerequisite.POSTGRESQL)
@Tag(Area.DATABASES)
class DatabaseWatchTest {

    private static final Path MONITORING = Path.of("../../conf/monitoring");

    private TestCloud cloud;

    @Test
    void aDatabaseIsWatchedAndBilledForItsOwnProjectAlone() throws IOException {
        try (TestCloud started = TestCloud.start(1, "lazuli.store.max-groups = 1")) {
            cloud = started;
            run("project", "create", "red", "--no-sandbox");
            String created = cloud.http("node-1", "PUT", "/api/v1/databases/ledger?project=red", "").body();
            assertTrue(created.contains("ledger_a"), created);

            String red = readerOf("red");
            Pattern.compile("lazuli_database_(?!password)\\w+").matcher(Files.readString(MONITORING.resolve("dashboard.json"))
                    + Files.readString(MONITORING.resolve("alerts.yml"))).results().map(name -> name.group()).distinct()
                    .forEach(name -> Await.until(name, () -> metrics(red).contains(name + "{database=\"ledger\"")));
            assertFalse(metrics(readerOf("default")).contains("ledger"));

            Await.until("the event", () -> run("events", "--project", "red").contains("Database ledger was created"));
            assertFalse(run("events", "--project", "default").contains("ledger"));
            String doctor = cloud.run(Map.of(), "doctor").text();
            assertTrue(doctor.contains("database ledger has a single copy"), doctor);

            run("tag", "database/ledger", "team=books");
            assertTrue(cloud.run(Map.of(), "tag", "database/leger", "team=books").error().contains("no database 'leger'"));
            Await.until("both meters are on the bill", () -> {
                // A request lets the node store its sums at once.
                cloud.http("node-1", "GET", "/api/v1/storage/devstoreaccount1/queue/?comp=list", "");
                String usage = run("usage", "--project", "red", "--for", "team=books", "--csv");
                return usage.contains("ledger,instances,database,256") && usage.contains("ledger,storage,database");
            });
            assertTrue(run("bill", "--project", "red").contains("database/ledger"));
            assertFalse(run("bill", "--project", "default").contains("ledger"));
        }
    }

    private String readerOf(String project) {
        return cloud.admin().call(AccessApi.CREATE_TOKEN, new AccessApi.CreateToken(
                "of-" + project, new AccessApi.NewToken("reader", "project/" + project, null))).secret();
    }

    private String metrics(String token) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(cloud.adminEndpoint("node-1") + "/metrics"))
                .header("Authorization", "Bearer " + token).timeout(Await.PATIENCE).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> response = http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
            assertEquals(200, response.statusCode(), response.body());
            return response.body();
        }
    }

    private String run(String... arguments) {
        Output output = cloud.run(Map.of(), arguments);
        assertEquals(0, output.status(), output.text() + output.error());
        return output.text();
    }
}
