package io.lazuli.bench;

import io.lazuli.cli.local.Processes;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Small puts, inserts and reads on one warm node that was started as a server is, by {@code lazuli node}. */
final class RequestsWait implements WaitTrial {

    private static final List<Workload> WORKLOADS = List.of(Workload.QUEUE_PUT, Workload.TABLE_WRITE, Workload.TABLE_READ);
    /** Rounds are short beside the warm-up, and differ much. */
    private static final int ROUNDS_FACTOR = 3;
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private final WaitSide side;
    private final Map<String, Rounds.Load> loads = new LinkedHashMap<>();

    RequestsWait(WaitSide side) {
        this.side = side;
    }

    @Override
    public void prepare() throws IOException, InterruptedException {
        LaunchedCloud cloud = startServer();
        for (Workload workload : WORKLOADS) {
            List<URI> endpoints = cloud.endpoints(workload.service);
            workload.prepare(endpoints.getFirst());
            loads.put(workload.title + ", on a warm server",
                    time -> ClosedLoop.run(workload, endpoints, side.options.connections(), time));
        }
        Rounds rounds = side.options.rounds();
        rounds.withWarmUp(rounds.warmUp().multipliedBy(loads.size())).warm(loads);
    }

    /** {@code up} only writes the configuration. */
    private LaunchedCloud startServer() throws IOException, InterruptedException {
        LaunchedCloud cloud = side.cloud(1);
        cloud.up();
        cloud.down();
        side.servers.start("node", cloud.admin().getPort(), List.of("env", "-u", "LAZULI_NODE_OPTS", "-u", "JAVA_TOOL_OPTIONS",
                "-u", "JDK_JAVA_OPTIONS", "LAZULI_JAVA_HOME=" + System.getProperty("java.home"),
                side.distribution.resolve("bin/lazuli").toString(), "node", "--config",
                cloud.directoryOf("node-1").resolve("node.conf").toString()));
        awaitReady(cloud.admin());
        return cloud;
    }

    private static void awaitReady(URI admin) throws IOException {
        long startNanos = System.nanoTime();
        try (HttpConnection connection = new HttpConnection(admin)) {
            while (connection.exchange(connection.request("GET", admin.getPath() + "/ready", "", "")) / 100 != 2) {
                if (System.nanoTime() - startNanos > READY_TIMEOUT.toNanos()) {
                    throw new IOException("the node is not ready: " + connection.body());
                }
                Processes.pause();
            }
        }
    }

    @Override
    public List<WaitFigure> round() throws IOException, InterruptedException {
        List<WaitFigure> figures = new ArrayList<>();
        for (Map.Entry<String, Rounds.Load> load : loads.entrySet()) {
            figures.add(WaitFigure.rate(load.getKey(), load.getValue().run(side.options.rounds().time())));
        }
        return figures;
    }

    @Override
    public int rounds(int asked) {
        return ROUNDS_FACTOR * asked;
    }
}
