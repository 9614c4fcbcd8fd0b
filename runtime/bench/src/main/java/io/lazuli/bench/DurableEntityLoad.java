package io.lazuli.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures operations of durable entities in turns with steps of workflows, on a cloud of its own. One worker and one client of
 * Microsoft's SDK for JavaScript serve all rows. The client checks the count of each entity after each round.
 */
final class DurableEntityLoad {

    private static final String SCRIPT = "durable-entities.mjs";
    private static final String STEPS = "steps of workflows";
    private static final List<Integer> ENTITY_COUNTS = List.of(1, 1_000);
    private static final int STEPS_PER_WORKFLOW = 10;
    private static final double SECOND_MILLIS = 1e3;

    private final LaunchedCloud cloud;
    private final Path folder;

    DurableEntityLoad(LaunchedCloud cloud, Path directory, Servers servers) throws IOException, InterruptedException {
        this.cloud = cloud;
        folder = Files.createTempDirectory(directory, "durable-entities");
        try (InputStream script = DurableEntityLoad.class.getResourceAsStream(SCRIPT)) {
            Files.copy(script, folder.resolve(SCRIPT));
        }
        servers.run("npm", List.of("npm", "install", "--prefix", folder.toString(), "--no-audit", "--no-fund", "--ignore-scripts",
                "@grpc/grpc-js@1.14.4", "@microsoft/durabletask-js@0.4.0"));
    }

    void measure(Rounds rounds, int callers, SpeedTable table) throws IOException, InterruptedException {
        cloud.up();
        Process worker = start("worker", cloud.workflowAddress());
        Process client =
                start("client", cloud.workflowAddress(), Integer.toString(callers), Integer.toString(STEPS_PER_WORKFLOW));
        try {
            Map<String, ClosedLoop.Result> results =
                    rounds.withWarmUp(rounds.warmUp().multipliedBy(cloud.nodes())).medians(loadsOf(client));
            results.forEach((title, result) -> table.rate(title, cloud.nodes(), result,
                    title.equals(STEPS) ? "" : SpeedTable.ratio(result, results.get(STEPS), STEPS)));
        } finally {
            client.destroy();
            worker.destroy();
        }
        cloud.remove();
    }

    private static Map<String, Rounds.Load> loadsOf(Process client) {
        Map<String, Rounds.Load> loads = new LinkedHashMap<>();
        loads.put(STEPS, time -> run(client, "steps", 1, time));
        for (String kind : List.of("calls", "signals")) {
            for (int entities : ENTITY_COUNTS) {
                String target =
                        entities == 1 ? "one durable entity" : String.format(Locale.ROOT, "%,d durable entities", entities);
                loads.put(kind + " to " + target, time -> run(client, kind, entities, time));
            }
        }
        return loads;
    }

    private static ClosedLoop.Result run(Process client, String kind, int entities, Duration time) throws IOException {
        client.outputWriter(StandardCharsets.UTF_8).append(kind + " " + entities + " " + time.toMillis() + "\n").flush();
        String line = client.inputReader(StandardCharsets.UTF_8).readLine();
        if (line == null) {
            throw new IOException("the client has failed in a round of " + kind + "; its error is above");
        }
        String[] figures = line.split(" ", -1);
        long count = Long.parseLong(figures[0]);
        return new ClosedLoop.Result(count, count * SECOND_MILLIS / Double.parseDouble(figures[1]), 0, 0, 0, 0);
    }

    /** The program ends with its input, and so with this JVM. */
    private Process start(String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("node", SCRIPT).directory(folder.toFile());
        builder.command().addAll(List.of(arguments));
        return builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }
}
