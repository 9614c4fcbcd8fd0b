package io.lazuli.systemtest.entities;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.process.Clouds;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entities on three nodes. Times are printed, not asserted. {@code -Dlazuli.fault.entityRequestsPerSecond} sets the rate. */
@Tag(Area.WORKFLOWS)
class EntityIT {

    private static final int REQUESTS_PER_SECOND = Integer.getInteger("lazuli.fault.entityRequestsPerSecond", 10);
    /**
     * No request may fail in a planned change, but on a busy machine a role host starts more slowly than a request waits. So the
     * short form has role hosts only for the faults.
     */
    private static final String ISOLATION_IN_PLANNED_CHANGES = LongForm.choose("node", "service");
    private static final String SERVICE = """
            name = shop
            roles.ledger {
              kind = entity, class = "%1$s", instances = 3, settings.version = 1, isolation = %2$s
              http = [Append, Read], state = Read, queue = ledgers, max-live = 10, writes = %3$s
            }
            roles.greeter { kind = actor, class = "%1$s$Greeter", instances = 2, isolation = node }
            roles.sender { kind = worker, class = "%1$s$Sender", instances = 0, isolation = node }
            """;
    private static final String BLOCKING_SERVICE = """
            name = blocking
            roles.hosted {
              kind = entity, class = "%1$s", heartbeat = 2 s, stop-timeout = 2 s, settings.released = "%2$s"
              queue = hosted, max-attempts = 1
            }
            roles.inside {
              kind = entity, class = "%1$s", heartbeat = 2 s, stop-timeout = 2 s, settings.released = "%2$s"
              queue = inside, max-attempts = 1, isolation = node, writes = pipelined
            }
            """;

    private final HttpClient http = HttpClient.newHttpClient();
    private final LedgerTraffic traffic = new LedgerTraffic();
    private Cloud cloud;
    private String ledgers;

    @Test
    void eachKeyHasOneWriterThroughUpdatesAndKills(@TempDir Path files) throws Exception {
        try (Cloud started = Clouds.start(3); http) {
            cloud = started;
            cloud.keepLogs();
            ledgers = cloud.gatewayEndpoint("node-3") + "/.lazuli/roles/shop/ledger/ledger/";
            cloud.command("deploy", shop(ISOLATION_IN_PLANNED_CHANGES, "one-by-one").without(LedgerRole.Novelty.class)
                    .write(files.resolve("one.jar")));
            reachInEveryWay();
            recycleBlockedInstances(files);
            moveWithoutLossOrDisorder();
            updateBeyondReturn(shop(ISOLATION_IN_PLANNED_CHANGES, "pipelined").write(files.resolve("two.jar")));
            if (!LongForm.isOn()) {
                cloud.command("deploy", shop("service", "pipelined").write(files.resolve("hosted.jar")));
            }
            long roleHost = roleHostWithKeys(Clouds.OLDEST);
            assertNotEquals(ProcessHandle.current().pid(), roleHost);
            observe("kill -9 of a role host", false, () -> ProcessHandle.of(roleHost).orElseThrow().destroyForcibly());
            roleHostWithKeys(Clouds.OLDEST);
            cloud.command("ask", "shop/ledger/reminded", "{\"type\": \"Later\", \"id\": 5, \"seconds\": 3}");
            observe("kill of the oldest node", false, () -> cloud.kill(Clouds.OLDEST));
            Await.until("the reminder has fired", () -> read("reminded").startsWith("[5"));
            traffic.verify(key -> read("" + key));
            cloud.deleteLogs();
        }
    }

    private static TestPackage shop(String isolation, String writes) {
        return TestPackage.of(SERVICE.formatted(LedgerRole.class.getName(), isolation, writes), LedgerRole.class);
    }

    private void reachInEveryWay() {
        Await.until("a key answers", () -> read("first").equals("[]"));
        assertEquals("200 {\"position\":0,\"version\":1}", post("%61+/b", "{\"id\": 7, \"type\": \"Append\"}"));
        assertEquals("409 {\"error\":{\"code\":\"Refused\",\"message\":\"negative\"}}",
                post("a", "{\"type\": \"Append\", \"id\": -1}"));
        assertTrue(post("a", "{\"type\": \"Append\", \"type\": \"Innovate\"}").startsWith("403"));
        assertTrue(post("a", "{\"type\": \"Append\", \"id\": 1.5}").startsWith("400"));
        assertTrue(post("%E4", "{\"type\": \"Read\"}").startsWith("400"));
        assertEquals(1, cloud.run("ask", "shop/ledger/a+/b", "{\"type\": \"Later\", \"seconds\": 9999999999}").status());
        assertTrue(post("%61+/b", "{\"id\": 6, \"type\": \"Append\"}").startsWith("200"), "a write after a restart");
        assertEquals("[7,6]", read("a%2b/b"));
        cloud.command("queue", "put", "ledgers", "{\"key\": \"queued\", \"type\": \"Append\", \"id\": 8}");
        Await.until("the message is handled", () -> read("queued").equals("[8]"));
        assertTrue(cloud.command("entities", "shop/ledger", "--key", "queued").text().strip().endsWith("[8]"));
        assertEquals("\"shop/greeter/1\"",
                cloud.command("ask", "shop/ledger/a", "{\"type\": \"Relay\", \"index\": 1}", "--timeout", "25").text().strip());
    }

    /** The keys ignore the interrupt. In a node they take all threads that its roles share. */
    private void recycleBlockedInstances(Path files) throws IOException {
        Path released = files.resolve("released");
        cloud.command("deploy", TestPackage.of(BLOCKING_SERVICE.formatted(BlockingRole.class.getName(), released),
                BlockingRole.class).write(files.resolve("blocking.jar")));
        try {
            for (String role : List.of("hosted", "inside")) {
                cloud.command("queue", "put", role, "{\"key\": \"first\", \"type\": \"Block\", \"others\": 20}");
                Await.until(role + " is recycled", () -> cloud.command("ps", "blocking").text()
                        .matches("(?s).*blocking/" + role + "/0 +Ready [^\n]*exceeded 'heartbeat' \\(2 s\\): blocked keys: '.*"));
                Await.until("the blocked key answers again",
                        () -> cloud.run("ask", "blocking/" + role + "/first", "{\"type\": \"Ping\"}").status() == 0);
                assertTrue(cloud.command("logs", "blocking/" + role + "/0", "--tail", "5000").text().contains("awaitRelease"));
            }
        } finally {
            Files.createFile(released);
        }
        cloud.command("rm", "blocking", "--yes");
    }

    private void moveWithoutLossOrDisorder() throws InterruptedException {
        cloud.command("scale", "shop", "sender=1");
        observe("scaling and a new setting", true, () -> {
            cloud.command("scale", "shop", "ledger=1");
            cloud.command("set", "shop", "ledger.version=2");
        });
        cloud.command("scale", "shop", "sender=0");
        String ordered = read("ordered");
        assertEquals(IntStream.range(0, ordered.split(",").length).mapToObj(Integer::toString)
                .collect(Collectors.joining(",", "[", "]")), ordered);
    }

    private void updateBeyondReturn(String jar) throws InterruptedException {
        observe("update", true, () -> {
            cloud.command("deploy", jar, "--set", "ledger.version=3", "--pause-after", "1");
            Await.until("the key runs new code", () -> post("new", "{\"type\": \"Append\"}").contains("\"version\":3"));
            cloud.command("ask", "shop/ledger/new", "{\"type\": \"Innovate\"}", "--timeout", "25");
            Await.until("ps warns of the event", () -> cloud.command("ps", "shop").text().contains("Novelty.tags holds"));
            String refusal = cloud.run("rollback", "shop").error();
            assertTrue(refusal.contains("cannot read the stored " + LedgerRole.Novelty.class.getName()), refusal);
            cloud.command("resume", "shop");
            cloud.command("scale", "shop", "ledger=3");
        });
    }

    /** Waits until the node holds a key. */
    private long roleHostWithKeys(String node) {
        Await.until(node + " holds a key", () -> {
            IntStream.range(0, LedgerTraffic.KEYS / 2).forEach(key -> read("" + key));
            return cloud.admin().get("/deployments/shop/entities/ledger").findValuesAsText("node").contains(node);
        });
        return cloud.command("ps", "shop", "--json").json().findParents("role").stream()
                .filter(one -> one.path("role").asText().equals("ledger") && one.path("node").asText().equals(node))
                .findFirst().orElseThrow().path("pid").asLong();
    }

    private void observe(String what, boolean planned, Runnable change) throws InterruptedException {
        try (ConstantRateClient client = new ConstantRateClient(REQUESTS_PER_SECOND, List.of(traffic.at(ledgers)))) {
            client.awaitSuccesses(REQUESTS_PER_SECOND);
            change.run();
            client.awaitSuccesses(LedgerTraffic.KEYS);
            ConstantRateClient.Report report = client.finish();
            System.out.println("entities, " + what + ": " + report);
            assertTrue(!planned || report.refused().isEmpty(), what + ": " + report.refused());
        }
    }

    /** The JSON of the key's ids, or the refusal. */
    private String read(String key) {
        return post(key, "{\"type\": \"Read\"}").replaceFirst("^200 ", "");
    }

    private String post(String key, String command) {
        HttpResponse<String> response = http.sendAsync(HttpRequest.newBuilder(URI.create(ledgers + key))
                .version(HttpClient.Version.HTTP_1_1).POST(HttpRequest.BodyPublishers.ofString(command)).build(),
                HttpResponse.BodyHandlers.ofString()).join();
        return response.statusCode() + " " + response.body();
    }
}
