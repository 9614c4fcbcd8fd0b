package io.lazuli.bench;

import io.lazuli.bench.role.Greeter;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.SSLContext;

/**
 * What TLS costs: the same loads on a plain cloud, and on one for each engine that requires TLS of clients and nodes. Handshakes
 * are made before the clock starts. The web role has one instance, so the gateways of other nodes reach it through its node.
 */
final class TlsLoad {

    private static final String CONF = "roles.web { kind = web, class = %s, instances = 1, settings.version = %s }";
    private static final int ANSWER_BYTES = 1 << 10;
    private static final int BLOBS = 16;
    private static final int BLOB_BYTES = 1 << 20;
    private static final int NODES_FOR_A_KILL = 3;
    private static final double TARGET = 0.8;
    private static final double SECOND_MICROS = 1e6;
    private static final double MICRO_NANOS = 1e3;

    enum Side {
        PLAIN, NATIVE, JDK;

        Optional<String> engine() {
            return this == PLAIN ? Optional.empty() : Optional.of(name().toLowerCase(Locale.ROOT));
        }

        String title(String what) {
            return what + engine().map(engine -> ", TLS (" + engine + ")").orElse(", plain");
        }
    }

    private enum Kind implements ClosedLoop.Requests {
        QUEUE_PUT("queue puts"), BLOB_GET("blob gets of 1 MiB"), GATEWAY("gateway, 1 KiB");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        List<URI> endpoints(LaunchedCloud cloud) {
            return switch (this) {
                case QUEUE_PUT -> cloud.endpoints(Workload.Service.QUEUE);
                case BLOB_GET -> cloud.endpoints(Workload.Service.BLOB);
                case GATEWAY -> cloud.gateways("site", "/");
            };
        }

        @Override
        public byte[] next(HttpConnection connection, String path) {
            return switch (this) {
                case QUEUE_PUT -> Workload.QUEUE_PUT.next(connection, path);
                case BLOB_GET -> connection.request("GET", blob(path, ThreadLocalRandom.current().nextInt(BLOBS)), "", "");
                case GATEWAY -> connection.request("GET", path, "", "");
            };
        }
    }

    private final Map<Side, LaunchedCloud> clouds;
    private final int connections;
    private final SpeedTable table;
    private final Map<ClosedLoop.Result, Long> nodeCpuNanos = new IdentityHashMap<>();

    /** @param clouds of the same size, which do not run yet */
    TlsLoad(Map<Side, LaunchedCloud> clouds, int connections, SpeedTable table) {
        this.clouds = clouds;
        this.connections = connections;
        this.table = table;
    }

    /** Starts the clouds and removes them. The warm-up of the rounds is that of one node. */
    void measure(Rounds rounds, int kills, Path directory) throws IOException, InterruptedException {
        LaunchedCloud plain = clouds.get(Side.PLAIN);
        Path site = RolePackages.extended(plain.sample("cart"), List.of(Greeter.class),
                sample -> CONF.formatted(Greeter.class.getName(), "a".repeat(ANSWER_BYTES)), directory.resolve("site.jar"));
        for (LaunchedCloud cloud : clouds.values()) {
            cloud.up();
            cloud.lazuli("deploy", site.toString(), "--name", "site");
            fill(cloud);
        }
        measureRates(rounds.withWarmUp(rounds.warmUp().multipliedBy((long) plain.nodes() * clouds.size())), plain.nodes());
        // The store has the same engine on both sides.
        clouds.get(Side.JDK).remove();
        if (plain.nodes() >= NODES_FOR_A_KILL && kills > 0) {
            measureGaps(kills, plain.nodes());
        }
        for (LaunchedCloud cloud : clouds.values()) {
            cloud.remove();
        }
    }

    private static String blob(String path, int number) {
        return path + "/bench/large-" + number + Workload.SAS;
    }

    private static void fill(LaunchedCloud cloud) throws IOException {
        try (HttpConnection queues = new HttpConnection(Kind.QUEUE_PUT.endpoints(cloud).getFirst(), cloud.clientTls());
                HttpConnection blobs = new HttpConnection(Kind.BLOB_GET.endpoints(cloud).getFirst(), cloud.clientTls())) {
            create(queues, queues.path() + "/bench" + Workload.SAS, "", "");
            create(blobs, blobs.path() + "/bench" + Workload.SAS + "&restype=container", "", "");
            for (int number = 0; number < BLOBS; number++) {
                create(blobs, blob(blobs.path(), number), "x-ms-blob-type: BlockBlob\r\n", "b".repeat(BLOB_BYTES));
            }
        }
    }

    private static void create(HttpConnection connection, String path, String headers, String body) throws IOException {
        if (connection.exchange(connection.request("PUT", path, headers, body)) != HttpURLConnection.HTTP_CREATED) {
            throw new IOException("preparing a cloud was refused: " + connection.body());
        }
    }

    private void measureRates(Rounds rounds, int nodes) throws IOException, InterruptedException {
        Map<String, Rounds.Load> loads = new LinkedHashMap<>();
        for (Kind kind : Kind.values()) {
            clouds.forEach((side, cloud) -> loads.put(side.title(kind.title), time -> run(kind, cloud, time)));
        }
        Map<String, ClosedLoop.Result> results = rounds.medians(loads);
        for (Kind kind : Kind.values()) {
            ClosedLoop.Result plain = results.get(Side.PLAIN.title(kind.title));
            for (Side side : clouds.keySet()) {
                ClosedLoop.Result result = results.get(side.title(kind.title));
                String ratio = side == Side.PLAIN ? "" : SpeedTable.ratio(result, plain, "plain") + " (target " + TARGET + "); ";
                table.rate(side.title(kind.title), nodes, result, ratio + cpuOfEach(result));
            }
        }
    }

    private String cpuOfEach(ClosedLoop.Result result) {
        return String.format(Locale.ROOT, "CPU for each: nodes %.0f us, client %.0f us",
                nodeCpuNanos.get(result) / MICRO_NANOS / result.answered(),
                result.clientCores() * SECOND_MICROS / result.perSecond());
    }

    private ClosedLoop.Result run(Kind kind, LaunchedCloud cloud, Duration time) throws IOException, InterruptedException {
        List<URI> endpoints = kind.endpoints(cloud);
        Optional<SSLContext> tls = cloud.clientTls();
        List<HttpConnection> open = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            open.add(new HttpConnection(endpoints.get(i % endpoints.size()), tls));
            open.getLast().connect();
        }
        long beforeNanos = cloud.cpuNanos();
        ClosedLoop.Result result = ClosedLoop.run(kind, open, time);
        nodeCpuNanos.put(result, cloud.cpuNanos() - beforeNanos);
        return result;
    }

    private void measureGaps(int kills, int nodes) throws IOException, InterruptedException {
        List<Side> sides = List.of(Side.PLAIN, Side.NATIVE);
        Map<Side, List<Double>> gaps = new EnumMap<>(Side.class);
        for (Side side : sides) {
            // An instance that starts again elsewhere would take the cores from the election.
            clouds.get(side).lazuli("stop", "site");
            gaps.put(side, new ArrayList<>());
        }
        for (int kill = 1; kill <= kills; kill++) {
            for (Side side : sides) {
                gaps.get(side).add(LeaderKill.longestGapSeconds(clouds.get(side)));
                if (kill < kills) {
                    clouds.get(side).up();
                }
            }
        }
        gaps.values().forEach(seconds -> seconds.sort(null));
        for (Side side : sides) {
            double median = gaps.get(side).get(kills / 2);
            String ratio = side == Side.PLAIN ? ""
                    : SpeedTable.ratio(median, gaps.get(Side.PLAIN).get(kills / 2), "plain") + "; ";
            table.seconds(side.title("longest gap after `kill -9` of the leader"), nodes, median,
                    ratio + String.format(Locale.ROOT, "worst of %d: %.2f s", kills, gaps.get(side).getLast()));
        }
    }
}
