package io.lazuli.systemtest.billing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The audit log, bills and budgets of projects, through the command line of a real node. Each test has projects of its own. */
@Tag(Area.STORAGE)
class AuditAndBillsTest {

    @AutoClose
    private static TestCloud cloud;

    @BeforeAll
    static void start() {
        cloud = TestCloud.start(1, "lazuli.admin.token = the-token-of-the-administrator", "lazuli.store.max-groups = 1");
    }

    @Test
    void anOwnerReadsChangesDisclosuresAndRefusalsOfItsProjectWhichOutliveIt() {
        Map<String, String> owner = ownerOfNew("shop");
        cloud.command(owner, "account", "keys", "shop");
        cloud.command(owner, "budget", "set", "monthly", "5");
        assertEquals(1, cloud.run(ownerOfNew("stranger"), "account", "keys", "shop").status());

        List<String> seen = entries(owner).stream().map(entry -> Stream.of("kind", "principal", "resource")
                .map(field -> entry.get(field).asText()).toList().toString()).toList();
        assertEquals(List.of("[refusal, token/stranger, account/shop]", "[change, token/shop, project/shop]",
                "[disclosure, token/shop, account/shop]"), seen.subList(0, 3));
        assertEquals(1, entries(Map.of(), "--who", "stranger", "--outcome", "refused", "--since", "1h").size());
        assertEquals(List.of(), entries(Map.of(), "--until", "2001-01-01"));

        must("DELETE", "/projects/shop", "");
        assertEquals(2, entries(Map.of(), "--who", "shop").size());
        assertFalse(cloud.command("budget", "list").text().contains("monthly"));
    }

    @Test
    void theMetricsThatTheAlertsNameAreServed() {
        Await.until("the metrics of the audit log", () -> {
            String metrics = cloud.http("node-1", "GET", "/metrics", "").body();
            return metrics.contains("\nlazuli_audit_waiting ") && metrics.contains("\nlazuli_audit_dropped_total 0");
        });
    }

    @Test
    void aTeamDeploysRunsAndReadsLogsWithoutARefusalOrADisclosure(@TempDir Path files) throws IOException {
        Path app = files.resolve("daily.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(app))) {
            zip.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            zip.write("""
                    roles.work { kind = worker, command = [sh, -c, "echo at work; exec sleep 600"] }
                    roles.report { kind = job, command = [sh, -c, "echo all done"] }
                    """.getBytes(StandardCharsets.UTF_8));
        }
        Map<String, String> owner = ownerOfNew("daily");

        cloud.command(owner, "deploy", app.toString(), "--name", "daily");
        assertTrue(cloud.command(owner, "run", "daily/report").text().contains("all done"));
        Await.until("the log", () -> cloud.command(owner, "logs", "daily/work/0").text().contains("at work"));
        must("GET", "/accounts/daily/endpoints", "");
        cloud.command(owner, "rm", "daily", "--purge", "--project", "daily");

        assertEquals("state purge", entries(owner).getFirst().get("detail").asText());
        assertEquals(List.of("change"), entries(owner).stream().map(entry -> entry.get("kind").asText()).distinct().toList());
    }

    @Test
    void pagesAndCsvHaveTheSameEntries() {
        Map<String, String> owner = ownerOfNew("pages");
        cloud.command(owner, "budget", "set", "pages", "5");
        assertTrue(cloud.run(Map.of(), "budget", "rm", "pages", "--project", "default").error().contains("project 'pages'"));
        cloud.command(owner, "budget", "rm", "pages");
        List<JsonNode> all = entries(owner);

        String marker = cloud.command(owner, "audit", "--limit", "1", "--json").json().get("nextMarker").asText();
        assertEquals(all.subList(1, all.size()), entries(owner, "--marker", marker));
        List<String> csv = cloud.command(owner, "audit", "--limit", "0", "--csv").text().lines().toList();
        assertEquals(all.size() + 1, csv.size());
        assertTrue(csv.get(1).contains(",change,ok,1,token/pages,127.0.0.1,DELETE /api/v1/budgets/{name},"), csv.get(1));
        assertTrue(cloud.command(owner, "audit").text().contains("DELETE /budgets/pages"));
    }

    @Test
    void aProjectNeitherLiftsTheCloudsBudgetNorTakesAnotherTeamsTag() {
        Map<String, String> owner = ownerOfNew("wiki");
        cloud.command("budget", "set", "cap", "100", "--for", "project/wiki");
        cloud.command("budget", "set", "media", "100", "--for", "team=media");

        assertEquals(List.of("cap"), cloud.command(owner, "budget", "list", "--json").json().findValuesAsText("name"));
        assertTrue(cloud.run(owner, "budget", "set", "cap", "900").error().contains("only an owner of the cloud"));
        assertTrue(cloud.run(owner, "budget", "rm", "cap").error().contains("only an owner of the cloud"));
        assertTrue(cloud.run(owner, "tag", "account/wiki", "team=media").error().contains("a budget of the cloud"));
        assertTrue(cloud.run(owner, "budget", "set", "far", "1", "--for", "account/devstoreaccount1").error().contains("has no"));
        assertTrue(cloud.command(owner, "tag", "account/wiki", "team=wiki").text().contains("wiki"));
    }

    @Test
    void usageStaysWithItsProjectAfterAMoveAndARestoreDoublesNothing(@TempDir Path backups) {
        Map<String, String> before = ownerOfNew("before");
        Map<String, String> after = ownerOfNew("after");
        must("PUT", "/accounts/moving?project=before", "");
        must("PUT", "/accounts/moving/queues/work", "");
        cloud.command("project", "move", "account/moving", "after");
        must("PUT", "/accounts/moving/queues/more", "");
        must("PUT", "/accounts/moving/queues/still-more", "");
        assertEquals(List.of("1", "2"), List.of(writes(before), writes(after)));
        assertFalse(cloud.command("usage", "--project", "default").text().contains("moving"));

        cloud.command("backup", backups.toString());
        List<JsonNode> logged = entries(before);
        cloud.command("restore", backups.toString(), "--replace", "--except", "account:moving");

        assertEquals(logged, entries(before));
        assertEquals(List.of("1", "2"), List.of(writes(before), writes(after)));
        assertTrue(cloud.command("bill", "--by-project").text().contains("account/moving in before"));
        assertEquals("a backup begins", entries(Map.of(), "--kind", "disclosure").getFirst().get("detail").asText());
    }

    private static String writes(Map<String, String> caller) {
        return cloud.command(caller, "usage", "--for", "account/moving", "--json").json().get("lines").valueStream()
                .filter(line -> line.get("variant").asText().equals("write")).map(line -> line.get("quantity").asText())
                .findFirst().orElse("none");
    }

    private static List<JsonNode> entries(Map<String, String> caller, String... filters) {
        String[] command = Stream.concat(Stream.of("audit", "--json"), Stream.of(filters)).toArray(String[]::new);
        return cloud.command(caller, command).json().get("entries").valueStream().toList();
    }

    private static Map<String, String> ownerOfNew(String project) {
        must("PUT", "/projects/" + project + "?sandbox=false", "");
        return owner(project, project);
    }

    private static Map<String, String> owner(String token, String project) {
        String body = ApiJson.object().put("role", "owner").put("scope", "project/" + project).toString();
        return Map.of("LAZULI_ADMIN_TOKEN", must("PUT", "/tokens/" + token, body).get("secret").asText());
    }

    private static JsonNode must(String method, String path, String body) {
        HttpResponse<String> reply = cloud.http("node-1", method, "/api/v1" + path, body);
        assertTrue(reply.statusCode() < 300, () -> method + " " + path + ": " + reply.body());
        return ApiJson.tree(reply.body());
    }
}
