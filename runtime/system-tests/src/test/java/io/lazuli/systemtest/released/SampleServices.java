package io.lazuli.systemtest.released;

import static io.lazuli.systemtest.released.Sample.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testing.Cloud;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Map;

/** What the clouds from format 17 on keep in the services beside storage and roles. The README of the resources lists it. */
final class SampleServices {

    static final Written FORMAT_17 = new Written("2026-12-30T04:40:00Z", "2026-12-30T04:42:22Z", "2026-12-30T04:42:42Z",
            "lazuli_6c59a22104415ff38f1a24016d018080e1d4b807d5783be538080631114385b5");
    static final Written FORMAT_30 = new Written("2027-01-04T11:52:00Z", "2027-01-04T11:55:42Z", "2027-01-04T11:56:19Z",
            "lazuli_87af4b82a0accdfa3fd3d3ec916f95f6f70178a32506384cdbf9ad9624d77266");

    /**
     * What differs between the samples. The last three are also in the folder {@code kept} of the cloud's archive.
     *
     * @param founded nothing in the cloud is older
     * @param token opens only its sample
     */
    record Written(String founded, String beforeTheDelete, String atTheFirstVersion, String token) {}

    private final Cloud cloud;
    private final Written written;

    SampleServices(Cloud cloud, Written written) {
        this.cloud = cloud;
        this.written = written;
    }

    /** Restores a database, approves an order, and syncs a folder in {@code home}. */
    void check(Path home) throws IOException {
        checkAccess();
        Sample.awaitPage(cloud, "greeter", "Grüße, 4711");
        checkDatabase();
        checkWorkflows();
        checkSyncedFile(home);
    }

    private boolean lasts(String what, int days) {
        return Sample.lasts(what, OffsetDateTime.parse(written.founded()), Duration.ofDays(days));
    }

    private void checkAccess() {
        if (lasts("the token", 3_650)) {
            assertSays(cloud, "sales-ci", "whoami", "--token", written.token());
        }
        assertSays(cloud, "Ada Ł.", "user", "show", "ada");
        assertSays(cloud, "clerks", "user", "show", "ada");
        assertSays(cloud, "group/clerks", "grant", "list", "--project", "sales");
        if (lasts("the audit log", 90)) {
            assertSays(cloud, "greeting", "audit", "--project", "sales");
        }
    }

    private void checkDatabase() {
        Sample.await("the database serves", () -> cloud.run("database", "query", "ledger", "select 1").status() == 0);
        assertSays(cloud, "5050", "report", "run", "ledger", "total");
        assertSays(cloud, "é100", "database", "query", "ledger", "select text from entries where n = 100");
        if (lasts("the database's past", 7)) {
            cloud.command("database", "restore", "ledger", "--to", written.beforeTheDelete(), "--as", "before");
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
            cloud.command(environment, "sync", "restore", file.toString(), "--at", written.atTheFirstVersion());
            cloud.command(environment, "sync", folder.toString(), "papers", "--once");
            assertEquals("first\n", Files.readString(file));
        }
    }
}
