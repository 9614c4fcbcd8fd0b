package io.lazuli.systemtest.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testing.process.SystemCommands;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.MailServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may be a receiver, what is kept secret of it, and what becomes of it in a copy of the cloud. */
@Tag(Area.ALERTS)
class ReceiversTest {

    private static final String[] SETTINGS =
            {"lazuli.store.max-groups = 1", "lazuli.alerts.hold = 5 s", "lazuli.admin.token = a-token-that-is-long"};
    private static final Map<String, String> PASSPHRASE = Map.of("LAZULI_BACKUP_PASSPHRASE", "seven herons");

    @TempDir
    private Path files;

    @Test
    void aProjectsReceiversKeepToItsRulesAndMembersAndEndWithIt() throws IOException {
        try (AlertWebhook team = new AlertWebhook(); MailServer smtp = new MailServer();
                TestCloud cloud = TestCloud.start(1, SETTINGS)) {
            cloud.command("project", "create", "red");
            cloud.command("mail", "set", "127.0.0.1", "--port", "" + smtp.port(), "--security", "none", "--from",
                    "c@example.org");
            cloud.command("user", "create", "ada", "--mail", "Ada@example.org");
            String token = cloud.command("token", "create", "boss", "--role", "owner", "--scope", "project/red").text().strip();
            Map<String, String> owner = Map.of("LAZULI_ADMIN_TOKEN", token);

            assertRefused(cloud.run(owner, "alert", "add", team.url()), "belongs to the node's own machine");
            assertRefused(cloud.run(owner, "alert", "add", "ada@example.org"), "mailed only to its members");
            cloud.command("network", "open", "red", team.hostAndPort());
            cloud.command("grant", "user/ada", "reader", "--scope", "project/red");
            assertRefused(cloud.run(owner, "alert", "heartbeat", team.url()), "of the whole cloud");
            cloud.command(owner, "alert", "add", team.url());
            cloud.command(owner, "alert", "add", "ada@EXAMPLE.org");
            cloud.command(owner, "alert", "test");
            team.expect("/red] Test of alerts");
            assertTrue(smtp.awaitMailTo("ada@example.org").contains("Alerts will reach you"));

            cloud.command("user", "disable", "ada");
            cloud.command("network", "open", "red", team.hostAndPort(), "--remove");
            assertEquals(List.of(true, true), cloud.run(owner, "alert", "test", "--json").json().path("receivers").valueStream()
                    .map(receiver -> !receiver.path("failure").asText().isEmpty()).toList());

            cloud.command("alert", "add", "ops@example.org");
            assertEquals(2, cloud.command(owner, "alert", "list", "--json").json().path("receivers").size());
            cloud.command("project", "rm", "red");
            assertEquals(List.of("o…@example.org"),
                    cloud.command("alert", "list", "--json").json().path("receivers").findValuesAsText("target"));
        }
    }

    private static void assertRefused(Output output, String cause) {
        assertTrue(output.status() == 1 && output.error().contains(cause), output.toString());
    }

    @Test
    void aFailingReceiverIsOnlyANoteOfTheDoctorAndNoAddressIsShown() throws IOException {
        try (AlertWebhook webhook = new AlertWebhook(); TestCloud cloud = TestCloud.start(1, SETTINGS)) {
            String secret = cloud.command("alert", "add", webhook.url(), "--json").json().path("signingSecret").asText();
            assertTrue(cloud.command("alert", "add", webhook.url()).text().contains(secret));
            webhook.answerWith(500);
            assertRefused(cloud.run("alert", "test"), "not all receivers");
            assertEquals(List.of("note: the receiver json-1 fails: it answers with the status 500"), findings(cloud));
            awaitFailingReceiversMetric(cloud, 1);
            webhook.answerWith(204);
            cloud.command("alert", "test", "json-1");
            assertEquals(List.of(), findings(cloud));
            awaitFailingReceiversMetric(cloud, 0);

            Await.until("the receiver is audited", () -> cloud.command("audit", "--json").text().contains("adds json-1"));
            cloud.command(PASSPHRASE, "backup", files.toString());
            StringBuilder shown = new StringBuilder(cloud.command("alert", "list", "--json").text())
                    .append(cloud.command("audit", "--json").text());
            try (Stream<Path> backup = Files.walk(files); Stream<Path> node = Files.walk(cloud.data())) {
                for (Path file : Stream.concat(backup, node)
                        .filter(path -> path.toString().matches(".*\\.(log|sst|tar|json)")).toList()) {
                    shown.append(Files.readString(file, StandardCharsets.ISO_8859_1));
                }
            }
            assertFalse(Stream.of(AlertWebhook.KEY, secret).anyMatch(text -> shown.indexOf(text) >= 0));
        }
    }

    private static void awaitFailingReceiversMetric(TestCloud cloud, double count) {
        String series = "lazuli_alerts_failing_receivers " + count;
        Await.until(series, () -> cloud.http("node-1", "GET", "/metrics", "").body().lines().anyMatch(series::equals));
    }

    @Test
    void aProductionCloudWithoutAReceiverIsOnlyANoteOfTheDoctor() {
        String key = Base64.getEncoder().encodeToString(new byte[64]);
        try (TestCloud cloud = TestCloud.start(1, String.join("\n", SETTINGS), "lazuli { mode = production, tls.nodes = off }",
                "lazuli.accounts = [{ name = office, key1 = \"" + key + "\" }]")) {
            assertEquals(List.of("note: the cloud has no receiver of alerts"), findings(cloud));
        }
    }

    private static List<String> findings(TestCloud cloud) {
        return cloud.run("doctor", "--strict", "--json").json().path("findings").valueStream()
                .filter(finding -> finding.path("check").asText().equals("alerts"))
                .map(finding -> finding.path("severity").asText() + ": " + finding.path("problem").asText()).toList();
    }

    @Test
    void aRestoredCopyIsPausedUntilItsOwnerResumesIt() throws IOException {
        try (AlertWebhook webhook = new AlertWebhook()) {
            try (TestCloud original = TestCloud.start(1, SETTINGS)) {
                original.command("alert", "add", webhook.url());
                original.command("alert", "heartbeat", webhook.url() + "/ping");
                original.command(PASSPHRASE, "backup", files.toString(), "--schedule", "0 3 29 2 *");
                original.command(PASSPHRASE, "restore", files.toString(), "--replace");
                assertEquals(List.of(), paused(original));
            }
            try (TestCloud copy = TestCloud.start(1, SETTINGS)) {
                assertTrue(copy.command("restore", files.toString(), "--without-secrets").text().contains("must be set up anew"));
                assertEquals(0, copy.command("alert", "list", "--json").json().path("receivers").size());
            }
            try (TestCloud copy = TestCloud.start(1, SETTINGS)) {
                assertTrue(copy.command(PASSPHRASE, "restore", files.toString()).text().contains("lazuli alert resume"));
                assertEquals(List.of("json-1", "heartbeat-1", "schedule"), paused(copy));
                assertEquals(2, findings(copy).size());
                copy.command("backup", "--schedule", "resume");
                copy.command("alert", "resume");
                assertEquals(List.of(), paused(copy));
                webhook.expectNothingForHeartbeats(1);
            }
        }
    }

    private static List<String> paused(Cloud cloud) {
        return Stream.concat(cloud.command("alert", "list", "--json").json().path("receivers").valueStream()
                        .filter(receiver -> receiver.path("paused").asBoolean()).map(receiver -> receiver.path("name").asText()),
                Stream.of("schedule").filter(
                        _ -> cloud.command("backup", "status", "--json").json().at("/schedule/paused").asBoolean())).toList();
    }

    @Test
    void aRecoveredCopyIsPausedToo() throws IOException {
        Path target = files.resolve("recovered");
        try (AlertWebhook webhook = new AlertWebhook(); LazuliCloud original = LazuliCloud.start(1)) {
            original.command("alert", "add", webhook.url());
            original.command("backup", files.resolve("backups").toString(), "--schedule", "0 3 29 2 *");
            original.command("down");
            String report = SystemCommands.run(LazuliCloud.launcher().toString(), "recover", "--from",
                    original.data().resolve("node-1").toString(), "--to", target.toString(), "--confirm");
            assertTrue(report.contains("lazuli alert resume"), report);
            try (LazuliCloud copy = new LazuliCloud(target, 1, "")) {
                copy.up();
                assertEquals(List.of("json-1", "schedule"), paused(copy));
            }
        }
    }

    @Test
    void aLostNodeWithoutStorageIsAnAlertUntilItIsRemoved() throws IOException {
        try (AlertWebhook webhook = new AlertWebhook(); TestCloud cloud = TestCloud.start(1, SETTINGS)) {
            cloud.addNode("lazuli.node.roles = [edge, compute]");
            cloud.command("alert", "add", webhook.url());
            cloud.command("alert", "heartbeat", webhook.url() + "/ping");
            webhook.expectNothingForHeartbeats(1);
            cloud.kill("node-2");
            assertTrue(webhook.expect("] node-2 is down").path("text").asText().contains("lazuli node remove node-2"));
            cloud.command("node", "remove", "node-2");
            webhook.expect("Over: node-2 is down");
        }
    }
}
