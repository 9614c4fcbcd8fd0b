package io.lazuli.systemtest.applications;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.load.ConstantRateClient.Call;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.lazuli.systemtest.load.NumberedOrders;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.Clouds;
import io.lazuli.testsupport.Area;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Updates on three nodes, under requests at a constant rate to the gateway and to a queue. None may fail. Times are printed,
 * not asserted. {@code -Dlazuli.fault.updateRequestsPerSecond=200} sets both rates, and takes 8 instances instead of 3.
 */
@Tag(Area.PROMISES)
class UpdateIT {

    private static final String RATE = "lazuli.fault.updateRequestsPerSecond";
    private static final int REQUESTS_PER_SECOND = Integer.getInteger(RATE, 10);
    private static final boolean MEASURES = System.getProperty(RATE) != null;
    private static final int WARM_UP_SECONDS = 30;
    private static final String HOST = "shop.localhost";
    private static final String STAGING = "staging-shop.localhost";

    private final List<String> problems = new ArrayList<>();
    @TempDir
    private Path files;
    private Cloud cloud;
    private int gatewayPort;
    private JsonNode survivor;

    @Test
    void versionsChangeWithoutAFailedRequest() throws Exception {
        try (Cloud started = Clouds.start(3)) {
            cloud = started;
            cloud.keepLogs();
            survivor = cloud.status().path("nodes").path(2);
            deployFirst();
            update();
            failedUpdates();
            stageAndSwap();
            cloud.command("rollback", "shop", "--to", "1", "--pause-after", "1");
            observe("kill of the controller's node in an update", false, () -> {
                cloud.command("resume", "shop", "--no-wait");
                cloud.kill(Clouds.OLDEST);
                cloud.command("resume", "shop");
            });
            awaitAnswer(HOST, "Hi one");
            assertEquals(
                    List.of("succeeded", "succeeded", "succeeded", "failed", "failed", "succeeded", "succeeded", "succeeded"),
                    cloud.command("history", "shop", "--json").json().findValuesAsText("outcome"));
            assertEquals(List.of(), problems);
            cloud.deleteLogs();
        }
    }

    private void deployFirst() throws IOException, InterruptedException {
        cloud.command("queue", "create", NumberedOrders.NAME);
        JsonNode deployed = cloud.command("deploy", jar("one", ""), "--json", "--set", "web.greeting=Hi",
                "--count", "web=" + (MEASURES ? 5 : 2), "--count", "worker=" + (MEASURES ? 3 : 1)).json();
        gatewayPort = URI.create(deployed.findPath("urls").path(0).asText()).getPort();
        awaitAnswer(HOST, "Hi one");
        if (MEASURES) {
            try (ConstantRateClient client = new ConstantRateClient(REQUESTS_PER_SECOND, operations(true))) {
                client.awaitSuccesses(WARM_UP_SECONDS * REQUESTS_PER_SECOND / 4);
                client.finish();
            }
        }
    }

    private void update() throws IOException, InterruptedException {
        String two = jar("two", "");
        assertFails("add '--name shop'", "deploy", two);
        observe("update", true, () -> {
            String steps = cloud.command("deploy", two, "--name", "shop").text();
            assertTrue(steps.contains("update domain 1: web/1"), steps);
        });
        awaitAnswer(HOST, "Hi two");
        observe("change of a setting", true, () -> cloud.command("set", "shop", "web.greeting=Good day", "web.memory=96M"));
        awaitAnswer(HOST, "Good day two");
    }

    private void failedUpdates() throws IOException, InterruptedException {
        String broken = jar("broken", "");
        observe("broken version", true, () -> assertFails("this version is broken", "deploy", broken, "--name", "shop"));
        assertFails("this version is broken", "deploy", jar("three", "broken"), "--name", "shop");
        awaitAnswer(HOST, "Good day two");
    }

    private void stageAndSwap() throws IOException, InterruptedException {
        cloud.command("deploy", jar("three", "three"), "--name", "shop", "--staged");
        awaitAnswer(STAGING, "Good day three");
        assertEquals("Good day three", get(STAGING, "/relay"));
        assertEquals("Good day two", get(HOST, "/relay"));
        assertFalse(cloud.command("logs", "shop/worker/0").text().contains("works as three"));
        AdminClient admin = cloud.admin();
        admin.get("/deployments/shop");
        observe("swap", true, () -> {
            long beganNanos = System.nanoTime();
            admin.post("/deployments/shop/swap", Map.of());
            awaitAnswer(HOST, "Good day three");
            System.out.printf(Locale.ROOT, "the new version answers %.2f s after the swap%n",
                    (System.nanoTime() - beganNanos) / 1e9);
            Await.until("the workers follow", () -> admin.get("/deployments/shop/history").path("update").isNull());
        });
        awaitAnswer(STAGING, "Good day two");
        String output = cloud.command("run", "shop/migrate").error() + cloud.command("logs", "shop/worker/0").text();
        assertEquals(2, output.lines().filter(line -> line.contains("works as three")).count(), output);
    }

    private String jar(String version, String migration) throws IOException {
        return VersionedRole.writePackage(files, version, migration);
    }

    private void assertFails(String reason, String... arguments) {
        Output output = cloud.run(arguments);
        assertEquals(1, output.status(), output.toString());
        assertTrue(output.error().lines().toList().getLast().contains(reason), output.error());
    }

    /** @param planned false if a client may have to connect again, and repeat once */
    private void observe(String what, boolean planned, Runnable change) throws InterruptedException {
        try (ConstantRateClient client = new ConstantRateClient(2 * REQUESTS_PER_SECOND, operations(planned), !planned)) {
            client.awaitSuccesses(MEASURES ? REQUESTS_PER_SECOND : 1);
            long fromNanos = System.nanoTime();
            change.run();
            long toNanos = System.nanoTime();
            ConstantRateClient.Report report = client.finish();
            System.out.printf(Locale.ROOT, "%s: %s; repeated %s; longest pause: web %.2f s, storage %.2f s; took %.1f s%n",
                    what, report, client.repeated(), report.longestGapSeconds("web", fromNanos, toNanos),
                    report.longestGapSeconds("queue", fromNanos, toNanos), (toNanos - fromNanos) / 1e9);
            report.refused().forEach((reason, count) -> problems.add(what + ": " + count + " times " + reason));
        }
    }

    /** In planned changes a POST has no key, so that the gateway cannot hide a failure by repeating it. */
    private List<Operation> operations(boolean planned) {
        String gateway = "http://127.0.0.1:" + gatewayPort;
        String key = planned ? "X-Number" : "Idempotency-Key";
        return List.of(
                new Operation("web", "GET", number -> new Call(HttpMethod.GET, gateway, Map.of("Host", HOST), "", answer -> {})),
                NumberedOrders.putsAt(survivor),
                new Operation("web", "POST", number -> Call.post(gateway, Map.of("Host", HOST, key, "k" + number), "text")),
                NumberedOrders.putsAt(survivor));
    }

    private void awaitAnswer(String host, String expected) {
        Await.until(host + " says " + expected, () -> get(host, "/").equals(expected));
    }

    /** With the gateway as a proxy, so that no name is resolved. */
    private String get(String host, String path) {
        Proxy gateway = new Proxy(Proxy.Type.HTTP, new InetSocketAddress(InetAddress.getLoopbackAddress(), gatewayPort));
        try (InputStream answer = URI.create("http://" + host + path).toURL().openConnection(gateway).getInputStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
