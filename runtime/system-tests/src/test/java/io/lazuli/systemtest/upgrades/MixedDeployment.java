package io.lazuli.systemtest.upgrades;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowRole;
import io.lazuli.systemtest.support.EchoRole;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Await;
import io.lazuli.testing.CommandLine;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.LazuliCloud;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A deployment with roles of several kinds, whose descriptions, reports and logs pass between nodes of two versions. */
final class MixedDeployment {

    /** Three instances give each node one. Most roles run inside the nodes, which saves the start of JVMs. */
    private static final String SERVICE_CONF = """
            roles {
              mail {
                kind = queue, class = "%1$s", instances = 3, queue = %3$s-mail, concurrency = 1, max-attempts = 2
                retry-delay = 2 s, visibility-timeout = 1 m, memory = 64 MiB, resources.memory = 512 MiB, heartbeat = 5 m
                start-timeout = 4 m, stop-timeout = 20 s, max-unavailable = 3, starts-after = [order0]
                settings.greeting = Hello, required-settings = [greeting]
              }
              report { kind = job, command = [echo, reported], schedule = "@yearly", time-zone = Europe/Berlin, timeout = 5 m }
              web { kind = web, class = "%2$s", isolation = node, scale { min = 0, max = 1, shrink-after = 1 s } }
              api { kind = web, class = "%2$s", isolation = node, scale { min = 0, max = 1, shrink-after = 1 s } }
            }
            """;
    /** A hub prefers one instance of a role. So there are roles of one instance, enough to give each node some. */
    private static final String WORKFLOW_ROLE = """
            roles.order%d { kind = workflow, class = "%s", isolation = node, concurrency = 4, hold-on-exception = true }
            """;
    private static final int WORKFLOW_ROLES = 6;
    private static final String HEADER = "X-Set-By-Hand";

    private final LazuliCloud cloud;
    private final String name;
    /** Two nodes of different versions. */
    private final List<String> sides;
    private int workflows;

    /** Logs each message. */
    public static final class Mail implements QueueRole {

        @Override
        public void onMessage(RoleMessage message, RoleContext context) {
            context.logger().log(System.Logger.Level.INFO, context.setting("greeting") + ", " + message.text());
        }
    }

    /** Throws. */
    public static final class Order implements WorkflowRole<Void, Void> {

        @Override
        public Void run(Void none, Workflow flow) {
            throw new IllegalStateException("a bug");
        }
    }

    /** Deploys through the first node, and then sets keys through the second. */
    MixedDeployment(LazuliCloud cloud, String name, Path files, String first, String second) throws IOException {
        this.cloud = cloud;
        this.name = name;
        this.sides = List.of(first, second);
        String conf = SERVICE_CONF.formatted(Mail.class.getName(), EchoRole.class.getName(), name)
                + IntStream.range(0, WORKFLOW_ROLES).mapToObj(number -> WORKFLOW_ROLE.formatted(number, Order.class.getName()))
                        .collect(Collectors.joining());
        String jar = new TestPackage(conf, List.of(Mail.class, Order.class, EchoRole.class), List.of())
                .write(files.resolve(name + ".jar"));
        command(first, "deploy", jar, "--name", name, "--min-ready", "0");
        command(second, "set", name, "--min-ready", "0", "--key", "mail.encoding=base64",
                "--key", "web.response-headers." + HEADER + "=web", "--key", "api.response-headers." + HEADER + "=api");
    }

    /** Both nodes run each kind of work as its keys say, and each tells of the other's. */
    void assertBothSidesWork() {
        sides.forEach(this::awaitDecodedMessage);
        sides.forEach(node -> awaitHeldWorkflow(instanceOn(node, "order").path("role").asText()));
        // The controller draws the node of a run.
        Set<String> nodes = new HashSet<>();
        Await.until(() -> "the job ran on " + sides + ", not only on " + nodes, Await.PATIENCE, () -> {
            nodes.add(runJob());
            return nodes.containsAll(sides);
        });
        wakeThroughBothGateways();
    }

    /** A controller of another version has read the roles and their keys from the journal. */
    void assertAdopted() {
        awaitHeldWorkflow("order0");
        runJob();
        wakeThroughBothGateways();
    }

    /** The instance on that node decodes a message only if the key that was set by hand has reached it. */
    private void awaitDecodedMessage(String node) {
        String log = name + "/mail/" + instanceOn(node, "mail").path("index").asInt();
        Await.until("both nodes show a decoded message in the log of " + log, () -> {
            cloud.command("queue", "put", name + "-mail", Base64.getEncoder().encodeToString("Ada".getBytes(UTF_8)));
            return sides.stream().allMatch(reader -> command(reader, "logs", log).text().contains("Hello, Ada"));
        });
    }

    private void awaitHeldWorkflow(String role) {
        String id = "order-" + ++workflows;
        command(sides.getFirst(), "workflow", "start", role, "--id", id, "--deployment", name);
        Supplier<Output> show = () -> command(sides.getLast(), "workflow", "show", id, "--deployment", name, "--json");
        Await.until(id + " has thrown", () -> show.get().text().contains("IllegalStateException: a bug"));
        Output shown = show.get();
        assertEquals("Held", shown.json().findPath("status").asText(), shown.text());
    }

    /** Returns the node that ran the job. */
    private String runJob() {
        assertEquals("reported today", command(sides.getFirst(), "run", name + "/report", "today").text().strip());
        String log = command(sides.getLast(), "jobs", "logs", name + "/report").text();
        assertTrue(log.contains("reported today"), log);
        return command(sides.getLast(), "jobs", name, "--json").json().path("runs").valueStream()
                .max(Comparator.comparingInt(run -> run.path("number").asInt())).orElseThrow().path("node").asText();
    }

    /** Each gateway wakes one role. The other must then learn of its instance too. */
    private void wakeThroughBothGateways() {
        Await.until("the web roles of " + name + " have no instances",
                () -> Stream.concat(instances("web"), instances("api")).findAny().isEmpty());
        sides.forEach(node -> assertServes(node, "web", name));
        sides.reversed().forEach(node -> assertServes(node, "api", "api-" + name));
    }

    private void assertServes(String node, String role, String label) {
        URI gateway = URI.create(cloud.gatewayEndpoint(node));
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + label + ".localhost:" + gateway.getPort() + "/"))
                .timeout(Await.PATIENCE).POST(HttpRequest.BodyPublishers.ofString("awake")).build();
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .proxy(ProxySelector.of(new InetSocketAddress(gateway.getHost(), gateway.getPort()))).build()) {
            HttpResponse<String> answer = http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
            assertEquals("awake", answer.body(), role + " at " + node);
            assertEquals(Optional.of(role), answer.headers().firstValue(HEADER), role + " at " + node);
        }
    }

    void remove() {
        cloud.command("rm", name);
    }

    private JsonNode instanceOn(String node, String rolePrefix) {
        return instances(rolePrefix).filter(instance -> instance.path("node").asText().equals(node)).findAny()
                .orElseThrow(() -> new AssertionError(node + " has none of " + instances(rolePrefix).toList()));
    }

    private Stream<JsonNode> instances(String rolePrefix) {
        return cloud.command("ps", name, "--json").json().path("instances").valueStream()
                .filter(instance -> instance.path("role").asText().startsWith(rolePrefix));
    }

    /** Asks this node alone. */
    private Output command(String node, String... words) {
        Output output = CommandLine.run(Map.of(),
                Stream.concat(Stream.of(words), Stream.of("--endpoint", cloud.adminEndpoint(node))).toArray(String[]::new));
        assertEquals(0, output.status(), () -> "lazuli " + String.join(" ", words) + " at " + node + ":\n" + output.error());
        return output;
    }
}
