package io.lazuli.bench;

import io.lazuli.bench.role.Callers;
import io.lazuli.bench.role.Starter;
import io.lazuli.bench.role.ThreeSteps;
import io.lazuli.cli.admin.AdminClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Measures the role kind {@code workflow} on a cloud of its own, which it starts and removes. */
final class WorkflowLoad {

    private static final String OWN = "Lazuli";
    private static final String CONF = """
            name = flows
            roles.steps { kind = workflow, class = %s, instances = %d }
            roles.starter { kind = web, class = %s }
            """;
    private static final String LIST = "/accounts/devstoreaccount1/hubs/deployment-flows/workflows?maxResults=50";
    private static final List<Integer> SLEEPERS = List.of(10_000, 100_000);
    /** Few enough for one request through the gateway. */
    private static final int STARTS_PER_REQUEST = 5_000;
    /** Less than the gateway waits for an answer. */
    private static final long MAX_REQUEST_MILLIS = 20_000;
    private static final int SAMPLES = 1_000;
    private static final long NO_LIMIT = Integer.MAX_VALUE;
    private static final double SECOND_NANOS = 1e9;
    private static final double MILLI_NANOS = 1e6;

    private final LaunchedCloud cloud;
    private final SpeedTable table;
    private final URI starter;

    WorkflowLoad(LaunchedCloud cloud, Path directory, SpeedTable table) throws IOException, InterruptedException {
        this.cloud = cloud;
        this.table = table;
        cloud.up();
        cloud.lazuli("deploy",
                RolePackages.extended(cloud.sample("cart"), List.of(ThreeSteps.class, Starter.class, Callers.class),
                sample -> CONF.formatted(ThreeSteps.class.getName(), cloud.nodes(), Starter.class.getName()),
                directory.resolve("flows.jar")).toString());
        starter = cloud.gateways("starter-flows", "").getFirst();
    }

    /** Three empty steps from the start to the result, alone and with so many at a time, in turns with the peers. */
    void measure(Rounds rounds, int callers, Map<String, WorkflowPeer> peers) throws IOException, InterruptedException {
        for (int threads : List.of(callers, 1)) {
            Map<String, Rounds.Load> loads = new LinkedHashMap<>();
            loads.put(OWN, time -> threeSteps(threads, time));
            peers.forEach((name, peer) -> loads.put(name,
                    time -> resultOf(Callers.run(() -> peer.threeSteps(0), threads, time.toMillis(), NO_LIMIT))));
            Duration warmUp = threads == callers ? rounds.warmUp() : rounds.time();
            Map<String, ClosedLoop.Result> results = rounds.withWarmUp(warmUp.multipliedBy(loads.size())).medians(loads);
            ClosedLoop.Result own = results.get(OWN);
            results.forEach((name, result) -> table.rate("three steps, " + threads + " at a time: " + name, cloud.nodes(), result,
                    name.equals(OWN) ? "" : String.format(Locale.ROOT, "Lazuli has %.2f of its rate and %.2f of its p50",
                            own.perSecond() / result.perSecond(), own.p50Millis() / result.p50Millis())));
        }
        cloud.remove();
    }

    /** The memory, a start and a page of the list, while more and more workflows sleep. */
    void measureSleepers(int callers) throws IOException, InterruptedException {
        int started = 0;
        for (int sleepers : SLEEPERS) {
            while (started < sleepers - SAMPLES) {
                started += (int) fromRole(true, callers, NO_LIMIT, Math.min(STARTS_PER_REQUEST, sleepers - SAMPLES - started))
                        .answered();
            }
            awaitAllAsleep();
            table.rate(sleepers + " sleep: a start", cloud.nodes(), fromRole(true, 1, NO_LIMIT, SAMPLES));
            started += SAMPLES;
            awaitAllAsleep();
            AdminClient admin = cloud.adminClient();
            Runnable list = () -> admin.get(LIST);
            Callers.run(list, 1, NO_LIMIT, SAMPLES);
            table.rate(sleepers + " sleep: a page of `list`", cloud.nodes(), resultOf(Callers.run(list, 1, NO_LIMIT, SAMPLES)));
            ProcessHandle node = cloud.process(1);
            table.text(sleepers + " sleep: memory of the node", cloud.nodes(), memory(node));
            for (ProcessHandle host : node.children().toList()) {
                table.text(sleepers + " sleep: memory of a role host", cloud.nodes(), memory(host));
            }
        }
        cloud.remove();
    }

    /** Of a long time, as a warm-up is, the last request counts. */
    private ClosedLoop.Result threeSteps(int threads, Duration time) throws IOException {
        long requests = Math.ceilDiv(time.toMillis(), MAX_REQUEST_MILLIS);
        for (long request = 1; request < requests; request++) {
            fromRole(false, threads, time.toMillis() / requests, NO_LIMIT);
        }
        return fromRole(false, threads, time.toMillis() / requests, NO_LIMIT);
    }

    /** Workflows get their first episode in the order of their starts. */
    private void awaitAllAsleep() throws IOException {
        fromRole(false, 1, NO_LIMIT, 1);
    }

    private ClosedLoop.Result fromRole(boolean sleepers, int threads, long maxMillis, long maxCalls) throws IOException {
        try (HttpConnection connection = new HttpConnection(starter)) {
            String path = "/" + sleepers + "/" + threads + "/" + maxMillis + "/" + maxCalls;
            if (connection.exchange(connection.request("GET", path, "", "")) != HttpURLConnection.HTTP_OK) {
                throw new IOException("the role that starts workflows has failed: " + connection.body());
            }
            return resultOf(Stream.of(connection.body().split(" ", -1)).mapToLong(Long::parseLong).toArray());
        }
    }

    private static ClosedLoop.Result resultOf(long[] figures) {
        return new ClosedLoop.Result(
                figures[0], figures[0] * SECOND_NANOS / figures[1], figures[2] / MILLI_NANOS, figures[3] / MILLI_NANOS, 0, 0);
    }

    /** The histogram collects the garbage first, and ends with the sum of bytes. */
    private static String memory(ProcessHandle process) throws IOException {
        String pid = Long.toString(process.pid());
        long heapBytes =
                lastNumber(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(), pid, "GC.class_histogram");
        return (heapBytes >> 20) + " MiB of heap, " + (lastNumber("ps", "-o", "rss=", "-p", pid) >> 10) + " MiB resident";
    }

    private static long lastNumber(String... command) throws IOException {
        try (InputStream output = new ProcessBuilder(command).redirectErrorStream(true).start().getInputStream()) {
            String text = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
            return Long.parseLong(text.substring(text.lastIndexOf(' ') + 1));
        }
    }
}
