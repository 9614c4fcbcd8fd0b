package io.lazuli.systemtest.applications;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.load.ConstantRateClient.Call;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.lazuli.systemtest.support.EchoRole;
import io.lazuli.systemtest.support.FaultKind;
import io.lazuli.systemtest.support.SharedCloud;
import io.lazuli.testing.Await;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import io.lazuli.testsupport.LongForm;
import io.vertx.core.http.HttpMethod;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Web roles on three nodes under requests at a constant rate through the shared port. Planned changes fail none. Deaths fail
 * none for a client that connects again and repeats once. Times are printed, not asserted.
 * {@code -Dlazuli.fault.webRequestsPerSecond=300} sets the rate. It and the long form add a death that takes long to prepare.
 */
@Order(2)
@Tag(Area.WEB)
@ExtendWith(Fixtures.class)
class WebFaultIT {

    private static final String RATE = "lazuli.fault.webRequestsPerSecond";
    private static final int REQUESTS_PER_SECOND = Integer.getInteger(RATE, 40);
    private static final int INSTANCES = 4;
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final List<String> problems = new ArrayList<>();
    private LazuliCloud cloud;
    private AdminClient admin;
    private String gateway;

    private final SharedCloud sharedCloud = Fixtures.get(SharedCloud.Everyday.class);

    @Test
    void webRolesAnswerWhateverStopsOrDies(@TempDir Path files) throws Exception {
        String jar = EchoRole.writePackage(files.resolve("echo.jar")).toString();
        try (LazuliCloud started = sharedCloud.take()) {
            cloud = started;
            cloud.keepLogs();
            admin = cloud.admin();
            JsonNode deployed =
                    cloud.command("deploy", jar, "--json", "--set", "program.GREETING=Hi", "--route", "echo.test").json();
            gateway = "http://127.0.0.1:" + URI.create(deployed.findPath("urls").path(0).asText()).getPort();
            Await.until("one role reaches the other", () -> get(gateway + "/.lazuli/roles/echo/web/relay").equals("200 Hi"));
            String log = cloud.command("logs", "echo", "--requests").text();
            assertTrue(log.lines().anyMatch(line -> line.matches(".* GET .*/greeting +200 .* ms +program/[01] +\\S+")), log);
            String clash = cloud.run("deploy", jar, "--name", "other", "--route", "ECHO.test").error();
            assertTrue(clash.contains("role 'web' of deployment 'echo' has it"), clash);

            plannedChanges();
            deaths();
            assertEquals(List.of(), problems);
            Await.until("the deployment is removed", () -> cloud.run("rm", "echo").status() == 0);
            sharedCloud.handOn(cloud);
        }
    }

    private void plannedChanges() throws InterruptedException {
        observe("scale 2, 10, 2", true, () -> {
            cloud.command("scale", "echo", "web=10");
            cloud.command("scale", "echo", "web=2");
        });
        String drained = instance("program").path("node").asText();
        String ready = cloud.adminEndpoint(drained) + "/ready";
        observe("node drain", true, () -> cloud.command("node", "drain", drained));
        assertFalse(instances().anyMatch(instance -> instance.path("node").asText().equals(drained)));
        Await.until("a drained node is not ready", () -> get(ready).startsWith("503"));
        cloud.command("node", "resume", drained);
        Await.until("a resumed node is ready", () -> get(ready).startsWith("200"));
        observe("rebalance", true, () -> assertFalse(cloud.command("rebalance", "--json").json().path("moves").isEmpty()));
        assertTrue(instances().anyMatch(instance -> instance.path("node").asText().equals(drained)));
        Await.until("an event tells of it", () -> admin.get("/events?kind=instance").toString().contains("Rebalancing moved"));
        String stopped = instance("web").path("node").asText();
        observe("SIGTERM of a node", true, () -> cloud.stop(stopped));
        observe("start of that node", true, cloud::up);
    }

    private void deaths() throws InterruptedException {
        observe("kill -9 of an instance", false, () -> kill(instance("program").path("pid").asLong()));
        observe("kill -9 of a role host", false, () -> kill(instance("web").path("pid").asLong()));
        String oldest = FaultKind.KILL_OLDEST.victim(cloud.status());
        if (System.getProperty(RATE) != null || LongForm.isOn()) {
            String other = instances().map(instance -> instance.path("node").asText()).filter(node -> !node.equals(oldest))
                    .findFirst().orElseThrow();
            observe("kill -9 of a node", false, () -> killNode(other));
            cloud.up();
        }
        observe("kill -9 of the controller's node", false, () -> killNode(oldest));
    }

    private void observe(String what, boolean planned, Runnable change) throws InterruptedException {
        List<Operation> operations = operations(planned);
        try (ConstantRateClient client = new ConstantRateClient(REQUESTS_PER_SECOND, operations, true)) {
            client.awaitSuccesses(REQUESTS_PER_SECOND / operations.size());
            long beganNanos = System.nanoTime();
            change.run();
            awaitReady(instance -> true);
            double readySeconds = (System.nanoTime() - beganNanos) / 1e9;
            client.awaitSuccesses(REQUESTS_PER_SECOND / operations.size());
            ConstantRateClient.Report report = client.finish();
            String line = String.format(Locale.ROOT, "%s: %s; repeated %s; all Ready after %.1f s",
                    what, report, client.repeated(), readySeconds);
            System.out.println(line);
            if (!report.refused().isEmpty() || (planned && !client.repeated().isEmpty())) {
                problems.add(line);
            }
        }
    }

    /** In planned changes a POST has no key, so that the gateway cannot hide a failure by repeating it. */
    private List<Operation> operations(boolean planned) {
        String key = planned ? "X-Number" : "Idempotency-Key";
        return Stream.of("echo.test", "program-echo.localhost").flatMap(host -> Stream.of(
                new Operation(host, "GET", number -> new Call(HttpMethod.GET, gateway, Map.of("Host", host), "", answer -> {})),
                new Operation(host, "POST", number -> Call.post(gateway, Map.of("Host", host, key, "k" + number), "text"))))
                .toList();
    }

    private void kill(long pid) {
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
        awaitReady(instance -> instance.path("pid").asLong() != pid);
    }

    private void killNode(String node) {
        List<ProcessHandle> children = ProcessHandle.of(cloud.pid(node)).orElseThrow().descendants().toList();
        cloud.kill(node);
        Await.until("its processes end with the node", () -> children.stream().noneMatch(Processes::isRunning));
        awaitReady(instance -> !instance.path("node").asText().equals(node));
    }

    private void awaitReady(Predicate<JsonNode> counts) {
        Await.until("all instances are Ready", () -> {
            try {
                return instances().filter(counts).filter(one -> one.path("state").asText().equals("Ready")).count() == INSTANCES;
            } catch (AdminException | CliException controllerMoves) {
                return false;
            }
        });
    }

    private JsonNode instance(String role) {
        return instances().filter(instance -> instance.path("role").asText().equals(role)).findFirst().orElseThrow();
    }

    private Stream<JsonNode> instances() {
        return StreamSupport.stream(admin.get("/instances").path("instances").spliterator(), false);
    }

    private static String get(String url) {
        return HTTP.sendAsync(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString())
                .handle((answer, failure) -> failure == null ? answer.statusCode() + " " + answer.body() : failure.toString())
                .join();
    }
}
