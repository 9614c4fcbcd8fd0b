package io.lazuli.systemtest.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.local.Processes;
import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.load.ConstantRateClient.Call;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.lazuli.systemtest.support.EchoRole;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.CommandLine;
import io.lazuli.testing.process.Clouds;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A team works in its sandboxed project while the controller's node is killed. Its token reads the project's keys at a constant
 * rate on the other nodes, and the audit log must have each reading. The killed node misses a revocation and a new secret.
 */
@Needs(Prerequisite.BUBBLEWRAP)
@Tag(Area.ACCESS)
class TeamFaultIT {

    private static final int REQUESTS_PER_SECOND = LongForm.choose(10, 40);
    private static final int SUCCESSES = LongForm.choose(5, 100);
    private static final int INSTANCES = 3;
    private static final List<String> SURVIVORS = List.of("node-2", "node-3");
    private static final String CONF =
            "roles.mail { kind = worker, command = [sh, -c, \"echo has ${#DB} characters; exec sleep 3600\"] }";

    @TempDir
    private Path files;
    private Cloud cloud;
    private String owner;

    @Test
    void rightsSecretsAndTheAuditLogOutliveANode() throws IOException, InterruptedException {
        try (Cloud started = Clouds.start(3, "lazuli.cluster.stable-after=6s")) {
            cloud = started;
            cloud.keepLogs();
            cloud.command("project", "create", "shop");
            owner = cloud.command("token", "create", "lead", "--role=owner", "--scope=project/shop").text().strip();
            String leaver = team("token", "create", "leaver", "--role=operator").strip();
            setSecret("first");
            team("deploy", EchoRole.writePackage(files.resolve("shop.jar"), CONF, List.of()).toString(),
                    "--count=mail=" + INSTANCES, "--secret=DB=db");
            List<ProcessHandle> sandboxed = instances().stream().filter(one -> one.path("node").asText().equals(Clouds.OLDEST))
                    .map(one -> ProcessHandle.of(one.path("pid").asLong()).orElseThrow()).toList();
            assertEquals(1, sandboxed.size());

            ConstantRateClient.Report report;
            try (ConstantRateClient client =
                    new ConstantRateClient(REQUESTS_PER_SECOND, SURVIVORS.stream().map(this::readsKeysAt).toList())) {
                client.awaitSuccesses(SUCCESSES);
                client.forgetGaps();
                cloud.kill(Clouds.OLDEST);
                Await.until("the sandbox has ended with its node", () -> !Processes.isRunning(sandboxed.getFirst()));
                Await.until("the instance is replaced", () -> instances().stream().filter(
                        one -> SURVIVORS.contains(one.path("node").asText()) && one.path("state").asText().equals("Ready"))
                        .count() == INSTANCES);
                team("token", "revoke", "leaver");
                setSecret("the second");
                cloud.awaitWhole();
                client.awaitSuccesses(SUCCESSES);
                System.out.printf("longest pause: %.2f s%n", client.longestGapSeconds());
                report = client.finish();
            }
            System.out.println(report);

            String refusal = CommandLine.run(Map.of(), "whoami", "--token", leaver, "--endpoint",
                    cloud.adminEndpoint(Clouds.OLDEST)).error();
            assertTrue(refusal.contains("revoked"), refusal);
            for (int index = 0; index < INSTANCES; index++) {
                String log = team("logs", "shop/mail/" + index);
                assertTrue(log.contains("has 10 characters"), log);
            }
            assertEachReadingIsLogged(report);
            cloud.deleteLogs();
        }
    }

    /** A request without an answer may have an entry too. */
    private void assertEachReadingIsLogged(ConstantRateClient.Report report) {
        int answered = report.acknowledged().cardinality();
        Await.until(() -> loggedReadings() + " of " + answered + " readings are logged", Await.PATIENCE,
                () -> loggedReadings() >= answered);
        System.out.printf("%d readings answered, %d logged%n", answered, loggedReadings());
        assertTrue(loggedReadings() <= answered + report.refused().getOrDefault("no answer", 0), "a reading is logged twice");
    }

    private long loggedReadings() {
        return cloud.command("audit", "--token", owner, "--kind=disclosure", "--outcome=ok", "--limit=0", "--json").json()
                .path("entries").size();
    }

    private Operation readsKeysAt(String node) {
        String url = cloud.adminEndpoint(node) + "/api/v1/accounts/shop/keys";
        return new Operation("keys", node,
                number -> new Call(HttpMethod.GET, url, Map.of("Authorization", "Bearer " + owner), "", answer -> { }));
    }

    private List<JsonNode> instances() {
        return cloud.asked("/instances").stream().flatMap(all -> all.path("instances").valueStream()).toList();
    }

    private void setSecret(String value) throws IOException {
        team("secret", "set", "db", "--file", Files.writeString(files.resolve("value"), value).toString());
    }

    private String team(String... arguments) {
        return cloud.command(Map.of("LAZULI_ADMIN_TOKEN", owner), arguments).text();
    }
}
