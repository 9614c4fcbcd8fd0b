package io.lazuli.monitor.metrics;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Each key is documented in this module's {@code reference.conf}.
 *
 * @param port 0 if none is configured
 * @param token allows a scrape; empty if there is none
 */
record MonitoringSettings(
        int port, String token, int maxNames, long slowMillis, boolean logsAllRequests, Optional<Otlp> otlp) {

    static final int MAX_PORT = 65_535;

    private static final int MIN_TOKEN_CHARS = 16;
    private static final String TRACES_PATH = "/v1/traces";

    record Otlp(String url, Map<String, String> headers, double sampleRatio) {}

    static MonitoringSettings of(Config config) {
        SettingsReader reader = new SettingsReader(config).under("lazuli");
        String token = reader.stringOrEmpty("metrics.token");
        if (!token.isEmpty() && token.length() < MIN_TOKEN_CHARS) {
            throw reader.wrong("metrics.token", "must have at least " + MIN_TOKEN_CHARS + " characters");
        }
        return new MonitoringSettings(
                port(reader),
                token,
                reader.intIn("metrics.max-names", 1, 2_000), reader.millisIn("log.slow-request", 1, 86_400_000),
                reader.bool("log.all-requests"),
                Optional.of(reader.stringOrEmpty("tracing.endpoint").strip()).filter(text -> !text.isEmpty())
                        .map(text -> new Otlp(url(reader, text), reader.stringsByName("tracing.headers"), ratio(reader))));
    }

    /** Each of them allows a scrape. */
    List<String> tokensWith(String adminToken) {
        return Stream.of(token, adminToken).filter(text -> text.length() >= MIN_TOKEN_CHARS).toList();
    }

    /** Vert.x would not refuse a port that it listens on already, but share it between the two servers. */
    private static int port(SettingsReader reader) {
        int port = reader.intIn("ports.metrics", 0, MAX_PORT);
        for (String other : List.of("blob", "queue", "table", "gateway", "shared-gateway", "cluster", "raft", "chunk")) {
            if (port != 0 && port == reader.intIn("ports." + other, 0, MAX_PORT)) {
                throw reader.wrong("ports.metrics", "must differ from lazuli.ports." + other);
            }
        }
        return port;
    }

    private static String url(SettingsReader reader, String endpoint) {
        String problem = "must be the URL of a collector's OTLP/HTTP port, such as http://localhost:4318";
        try {
            URI uri = new URI(endpoint.replaceAll("/+$", ""));
            if (uri.getHost() == null || uri.getRawQuery() != null || !endpoint.matches("https?://.*")) {
                throw reader.wrong("tracing.endpoint", problem);
            }
            return uri.getPath().endsWith(TRACES_PATH) ? uri.toString() : uri + TRACES_PATH;
        } catch (URISyntaxException e) {
            throw reader.wrong("tracing.endpoint", problem);
        }
    }

    private static double ratio(SettingsReader reader) {
        String text = reader.string("tracing.sample-ratio");
        if (!text.matches("0|0?\\.[0-9]+|1(\\.0*)?")) {
            throw reader.wrong("tracing.sample-ratio", "must be a decimal number from 0 to 1, such as 0.05");
        }
        return Double.parseDouble(text);
    }
}
