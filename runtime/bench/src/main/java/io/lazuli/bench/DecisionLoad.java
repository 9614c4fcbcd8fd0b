package io.lazuli.bench;

import io.lazuli.api.ApiJson;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The time that the decision on a request adds. One connection sends the same request by turns as the cloud's owner, who needs no
 * decision, and with a named token of a project. In the same way it compares two reads of an account, of which one is audited.
 */
final class DecisionLoad {

    private static final String PROJECT = "decisions";
    private static final double MICRO_NANOS = 1e3;

    private final LaunchedCloud cloud;
    private final SpeedTable table;

    DecisionLoad(LaunchedCloud cloud, SpeedTable table) {
        this.cloud = cloud;
        this.table = table;
    }

    /** Starts the cloud, and removes it in the end. Each request is warmed up for as long as it is measured. */
    void measure(Duration duration) throws IOException, InterruptedException {
        cloud.up();
        cloud.lazuli("project", "create", PROJECT, "--no-sandbox");
        cloud.lazuli("deploy", cloud.sample("word-count").toString(), "--name", "counter", "--project", PROJECT);
        try (HttpConnection connection = new HttpConnection(cloud.admin())) {
            expect(201, connection, connection.request("PUT", connection.path() + "/tokens/bench", "",
                    "{\"role\": \"reader\", \"scope\": \"project/" + PROJECT + "\"}"));
            String named = "Authorization: Bearer " + ApiJson.tree(connection.body()).path("secret").asText() + "\r\n";
            for (String path : List.of("/whoami", "/deployments/counter", "/accounts/" + PROJECT + "/blob-settings")) {
                List<byte[]> requests = Stream.of("", named)
                        .map(header -> connection.request("GET", connection.path() + path, header, "")).toList();
                double[] micros = warmMedianMicros(connection, requests, duration);
                table.text("decision on GET " + path, cloud.nodes(), String.format(Locale.ROOT,
                        "%+.0f µs: %.0f µs with a project's token, %.0f µs as the owner",
                        micros[1] - micros[0], micros[1], micros[0]));
            }
            double[] micros = warmMedianMicros(connection, Stream.of("/blob-settings", "/keys")
                    .map(path -> connection.request("GET", connection.path() + "/accounts/" + PROJECT + path, "", "")).toList(),
                    duration);
            table.text("entry of the audit log", cloud.nodes(), String.format(Locale.ROOT,
                    "%+.0f µs: %.0f µs for an account's keys, %.0f µs for its settings",
                    micros[1] - micros[0], micros[1], micros[0]));
        }
        cloud.remove();
    }

    private static double[] warmMedianMicros(HttpConnection connection, List<byte[]> requests, Duration duration)
            throws IOException {
        medianMicros(connection, requests, duration);
        return medianMicros(connection, requests, duration);
    }

    private static double[] medianMicros(HttpConnection connection, List<byte[]> requests, Duration duration) throws IOException {
        List<LongStream.Builder> nanos = requests.stream().map(request -> LongStream.builder()).toList();
        long firstNanos = System.nanoTime();
        do {
            for (int side = 0; side < requests.size(); side++) {
                long sentNanos = System.nanoTime();
                expect(200, connection, requests.get(side));
                nanos.get(side).add(System.nanoTime() - sentNanos);
            }
        } while (System.nanoTime() - firstNanos < duration.toNanos());
        return nanos.stream().map(times -> times.build().sorted().toArray())
                .mapToDouble(sorted -> sorted[sorted.length / 2] / MICRO_NANOS).toArray();
    }

    private static void expect(int status, HttpConnection connection, byte[] request) throws IOException {
        if (connection.exchange(request) != status) {
            throw new IOException("the cloud has answered " + connection.body());
        }
    }
}
