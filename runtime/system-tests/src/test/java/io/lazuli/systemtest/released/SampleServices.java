package io.lazuli.systemtest.released;

import static io.lazuli.systemtest.released.Sample.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testing.Cloud;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Map;

/** What the cloud of format 17 keeps in the services beside storage and roles. The README of the resources lists it. */
final class SampleServices {

    /** Nothing in the cloud is older. */
    private static final OffsetDateTime FOUNDED = OffsetDateTime.parse("2026-12-30T04:40:00Z");
    /** These three are also in the folder {@code kept} of the cloud's archive. The token opens only this sample. */
    private static final String BEFORE_THE_DELETE = "2026-12-30T04:42:22Z";
    private static final String AT_THE_FIRST_VERSION = "2026-12-30T04:42:42Z";
    private static final String TOKEN = "lazuli_6c59a22104415ff38f1a24016d018080e1d4b807d5783be538080631114385b5";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Cloud cloud;

    SampleServices(Cloud cloud) {
        this.cloud = cloud;
    }

    /** Restores a database, approves an order, and syncs a folder in {@code home}. */
    void check(Path home) throws IOException {
        checkAccess();
        checkSecret();
        checkDatabase();
        checkWorkflows();
        checkSyncedFile(home);
    }

    private static boolean lasts(String what, int days) {
        return Sample.lasts(what, FOUNDED, Duration.ofDays(days));
    }

    private void checkAccess() {
        if (lasts("the token", 3_650)) {
            assertSays(cloud, "sales-ci", "whoami", "--token", TOKEN);
        }
        assertSays(cloud, "Ada Ł.", "user", "show", "ada");
        assertSays(cloud, "clerks", "user", "show", "ada");
        assertSays(cloud, "group/clerks", "grant", "list", "--project", "sales");
        if (lasts("the audit log", 90)) {
            assertSays(cloud, "greeting", "audit", "--project", "sales");
        }
    }

    private void checkSecret() {
        String gateway = cloud.gatewayEndpoint(cloud.nodeIds().getFirst());
        HttpRequest get = HttpRequest.newBuilder(URI.create(gateway + "/.lazuli/roles/greeter/web/")).timeout(TIMEOUT).build();
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            Sample.await("the folder answers with its secret",
                    () -> http.sendAsync(get, HttpResponse.BodyHandlers.ofString()).join().body().equals("Grüße, 4711"));
        }
    }

    private void checkDatabase() {
        Sample.await("the database serves", () -> cloud.run("database", "query", "ledger", "select 1").status() == 0);
        assertSays(cloud, "5050", "report", "run", "ledger", "total");
        assertSays(cloud, "é100", "database", "query", "ledger", "select text from entries where n = 100");
        if (lasts("the database's past", 7)) {
            cloud.command("database", "restore", "ledger", "--to", BEFORE_THE_DELETE, "--as", "before");
            assertSays(cloud, "4711", "database", "query", "before", "select count(*) from entries");
        }
    }

    private void checkWorkflows() {
        if (lasts("the finished order", 30)) {
            assertSays(cloud, "ship", "workflow", "show", "done", "--deployment", "order");
        }
        boolean waits = lasts("that the waiting order ships, before its timer refunds it", 3);
        // An order that has been refunded refuses the signal.
        int status = cloud.run("workflow", "signal", "waits", "decision", "{\"approved\": true, \"by\": \"Ada\"}",
                "--deployment", "order").status();
        Sample.await("the waiting order has completed", () -> cloud
                .command("workflow", "show", "waits", "--deployment", "order", "--json").json().path("status").asText()
                .equals("Completed"));
        if (waits) {
            assertEquals(0, status);
            assertSays(cloud, "ship", "workflow", "show", "waits", "--deployment", "order");
        }
    }

    private void checkSyncedFile(Path home) throws IOException {
        Map<String, String> environment = Map.of("HOME", home.toString());
        Path folder = Files.createDirectory(home.resolve("papers"));
        Path file = folder.resolve("Bericht ä.txt");
        cloud.command(environment, "sync", folder.toString(), "papers", "--once");
        assertEquals("second\n", Files.readString(file));
        if (lasts("the file's first version", 30)) {
            cloud.command(environment, "sync", "restore", file.toString(), "--at", AT_THE_FIRST_VERSION);
            cloud.command(environment, "sync", folder.toString(), "papers", "--once");
            assertEquals("first\n", Files.readString(file));
        }
    }
}
