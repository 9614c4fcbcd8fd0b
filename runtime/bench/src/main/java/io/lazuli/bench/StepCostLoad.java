package io.lazuli.bench;

import io.lazuli.bench.role.ManySteps;
import io.lazuli.bench.role.ManyStepsCaller;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The CPU time that a node and a workflow role take for each step, in short and in long workflows. */
final class StepCostLoad {

    private static final String CONF = """
            name = flows
            roles.steps { kind = workflow, class = %s, memory = 300M }
            roles.caller { kind = web, class = %s }
            """;
    private static final int SHORT = 100;
    private static final int LONG = 10_000;
    /** Fanned out, steps are cheap, and the kernel counts CPU time in ticks of 10 ms. */
    private static final int FAN_OUT_REPEATS = 3;
    private static final int WARM_UP_ROUNDS = 2;
    private static final double MICRO_NANOS = 1e3;
    /** It tells the role host of the workflows from that of the caller. */
    private static final String WORKFLOW_HEAP = "-Xmx300m";

    /** @param steps of each workflow; negative if they are fanned out */
    private record Shape(int steps, int workflows) {}

    /** In microseconds for each step. */
    private record Cost(double node, double role) {}

    private final LaunchedCloud cloud;
    private final URI caller;

    /** @param cloud of one node */
    StepCostLoad(LaunchedCloud cloud, Path directory) throws IOException, InterruptedException {
        this.cloud = cloud;
        cloud.up();
        cloud.lazuli("deploy", RolePackages.extended(cloud.sample("cart"), List.of(ManySteps.class, ManyStepsCaller.class),
                sample -> CONF.formatted(ManySteps.class.getName(), ManyStepsCaller.class.getName()),
                directory.resolve("steps.jar")).toString());
        caller = cloud.gateways("caller-flows", "").getFirst();
    }

    /** The shapes take turns, and the median of each counts. */
    void measure(int rounds, SpeedTable table) throws IOException, InterruptedException {
        List<Shape> shapes = List.of(new Shape(SHORT, LONG / SHORT), new Shape(LONG, 1),
                new Shape(-SHORT, FAN_OUT_REPEATS * LONG / SHORT), new Shape(-LONG, FAN_OUT_REPEATS));
        Map<Shape, List<Cost>> costs = new LinkedHashMap<>();
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            for (Shape shape : shapes) {
                Cost cost = run(shape);
                System.err.println((round < 0 ? "warm-up: " : "round: ") + shape + ": " + cost);
                if (round >= 0) {
                    costs.computeIfAbsent(shape, first -> new ArrayList<>()).add(cost);
                }
            }
        }
        for (int i = 0; i < shapes.size(); i += 2) {
            Cost base = median(costs.get(shapes.get(i)));
            Cost cost = median(costs.get(shapes.get(i + 1)));
            String how = shapes.get(i).steps < 0 ? " steps fanned out: CPU for each" : " steps in sequence: CPU for each";
            table.text(SHORT + how, 1, textOf(base));
            table.text(LONG + how, 1, textOf(cost), SpeedTable.ratio(cost.node, base.node, "the node's at " + SHORT),
                    SpeedTable.ratio(cost.role, base.role, "the role's"));
        }
        cloud.remove();
    }

    private Cost run(Shape shape) throws IOException {
        ProcessHandle node = cloud.process(1);
        ProcessHandle role = node.descendants()
                .filter(child -> child.info().commandLine().orElse("").contains(WORKFLOW_HEAP)).reduce((outer, inner) -> inner)
                .orElseThrow(() -> new IOException("the role host of the workflows was not found"));
        long nodeNanos = cpuNanos(node);
        long roleNanos = cpuNanos(role);
        try (HttpConnection connection = new HttpConnection(caller)) {
            int status = connection.exchange(connection.request("GET", "/" + shape.steps + "/" + shape.workflows, "", ""));
            while (status == HttpURLConnection.HTTP_ACCEPTED) {
                status = connection.exchange(connection.request("GET", "/", "", ""));
            }
            if (status != HttpURLConnection.HTTP_NO_CONTENT) {
                throw new IOException("the role that starts workflows has failed: " + connection.body());
            }
        }
        double divisor = MICRO_NANOS * Math.abs(shape.steps) * shape.workflows;
        return new Cost((cpuNanos(node) - nodeNanos) / divisor, (cpuNanos(role) - roleNanos) / divisor);
    }

    private static long cpuNanos(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    private static Cost median(List<Cost> costs) {
        return new Cost(costs.stream().map(Cost::node).sorted().toList().get(costs.size() / 2),
                costs.stream().map(Cost::role).sorted().toList().get(costs.size() / 2));
    }

    private static String textOf(Cost cost) {
        return String.format(Locale.ROOT, "node %.0f µs, role %.0f µs", cost.node, cost.role);
    }
}
