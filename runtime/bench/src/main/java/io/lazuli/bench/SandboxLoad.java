package io.lazuli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.bench.role.Greeter;
import io.lazuli.cli.admin.AdminClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Starts instances in turns in a project with a sandbox and in one without, and compares the times until they are Ready. */
final class SandboxLoad {

    private static final String CONF = """
            roles.host { kind = web, class = %s, instances = 0, settings.version = one }
            roles.program { kind = worker, command = [sleep, "3600"], instances = 0 }
            """;
    private static final List<String> PROJECTS = List.of("plain", "boxed");
    private static final Duration POLL_PAUSE = Duration.ofMillis(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final LaunchedCloud cloud;
    private final Path directory;

    SandboxLoad(LaunchedCloud cloud, Path directory) {
        this.cloud = cloud;
        this.directory = directory;
    }

    void measure(int starts, SpeedTable table) throws IOException, InterruptedException {
        cloud.up();
        Path jar = RolePackages.extended(cloud.sample("cart"), List.of(Greeter.class),
                sample -> CONF.formatted(Greeter.class.getName()), directory.resolve("sandbox.jar"));
        cloud.lazuli("project", "create", "plain", "--no-sandbox");
        cloud.lazuli("project", "create", "boxed", "--no-network");
        for (String project : PROJECTS) {
            cloud.lazuli("deploy", jar.toString(), "--name", project, "--project", project);
        }
        compareStarts(PROJECTS, List.of("host", "program"), "in a sandbox", starts, table);
        cloud.remove();
    }

    /**
     * The first start of each side does not count: it fetches the package.
     *
     * @param deployments two that have no instances
     * @param difference what the second has
     */
    void compareStarts(List<String> deployments, List<String> roles, String difference, int starts, SpeedTable table)
            throws IOException, InterruptedException {
        AdminClient admin = cloud.adminClient();
        for (String role : roles) {
            Map<String, List<Long>> millis = new HashMap<>();
            for (int round = 0; round <= starts; round++) {
                for (String name : round % 2 == 0 ? deployments : deployments.reversed()) {
                    millis.computeIfAbsent(name, first -> new ArrayList<>()).add(startMillis(admin, name, role));
                }
            }
            String what = "from `scale` to Ready, " + (role.equals("host") || role.equals("web") ? "a role host" : "a " + role);
            double without = medianSeconds(millis.get(deployments.getFirst()));
            double with = medianSeconds(millis.get(deployments.getLast()));
            table.seconds(what, cloud.nodes(), without);
            table.seconds(what + " " + difference, cloud.nodes(), with, SpeedTable.ratio(with, without, "the time without"));
        }
    }

    private static long startMillis(AdminClient admin, String deployment, String role) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        scale(admin, deployment, role, 1, instances -> instances.path(0).path("state").asText().equalsIgnoreCase("ready"));
        long millis = Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
        scale(admin, deployment, role, 0, JsonNode::isEmpty);
        return millis;
    }

    static void scale(AdminClient admin, String deployment, String role, int count, Predicate<JsonNode> reached)
            throws IOException, InterruptedException {
        admin.post("/deployments/" + deployment + "/scale", Map.of(role, count));
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        while (!reached.test(admin.get("/instances?deployment=" + deployment).path("instances"))) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IOException(deployment + "/" + role + " has not reached " + count + " instances; see 'lazuli ps'");
            }
            Thread.sleep(POLL_PAUSE);
        }
    }

    private static double medianSeconds(List<Long> millis) {
        List<Long> sorted = millis.stream().skip(1).sorted().toList();
        return sorted.get(sorted.size() / 2) / 1e3;
    }
}
