package io.lazuli.gateway;

import com.typesafe.config.Config;
import io.lazuli.gateway.tcp.PortLimits;
import io.lazuli.kernel.AddressRange;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.net.tls.NodeTls;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The keys below {@code lazuli.gateway}, which {@code reference.conf} explains.
 *
 * @param roleHost of {@code lazuli.node.role-gateway-endpoint}. No route may get the calls that roles send to it
 */
public record GatewaySettings(
        int eventLoops, boolean http2, List<AddressRange> trustedProxies, Limits limits, Times times, PortSecurity security,
        Optional<Relays> relays, Optional<String> roleHost, Hold hold, List<Integer> publicPorts, PortLimits ports) {

    private static final String ROLE_ENDPOINT = "lazuli.node.role-gateway-endpoint";
    private static final int MAX_DEFAULT_EVENT_LOOPS = 8;
    private static final int MAX_PORT = 65_535;
    private static final int MAX_COUNT = 1_000_000;
    private static final long MAX_CONTINUE_MILLIS = 60_000;

    public record Limits(
            int connections, int headBytes, long bodyBytes, long bufferMemoryBytes, int replayBodyBytes, long replayMemoryBytes,
            int waitingRequests, int logEntriesPerDeployment, int logEntries) {}

    /** For the requests to roles on demand that wait for an instance. */
    public record Hold(long timeoutNanos, int requests, long memoryBytes) {

        /** As many again can be on their way to instances, with two sockets each. The fourth part is the node's. */
        private static final int FILES_PER_REQUEST = 4;

        /** @param maxFiles that the process may open; 0 if that is not known */
        Hold within(long maxFiles) {
            return maxFiles == 0 ? this
                    : new Hold(timeoutNanos, (int) Math.min(requests, maxFiles / FILES_PER_REQUEST), memoryBytes);
        }
    }

    public record Times(
            long instanceWaitNanos, long headNanos, long clientIdleNanos, long connectNanos, long silenceNanos,
            long streamSilenceNanos, long streamGraceNanos, long upstreamIdleNanos, long continueNanos,
            long handlerContinueNanos, long maxSilenceNanos, long maxStreamSilenceNanos) {}

    /**
     * How instances are reached where nodes speak TLS.
     *
     * @param own the address of this node's relay; the instances behind it are reached without it
     */
    public record Relays(NodeTls tls, String own) {}

    /** Without TLS. */
    public static GatewaySettings of(Config config) {
        return of(config, PortSecurity.plain(config), Optional.empty());
    }

    public static GatewaySettings of(Config config, PortSecurity security, Optional<Relays> relays) {
        SettingsReader keys = new SettingsReader(config).under("lazuli.gateway");
        int loops = keys.intIn("event-loops", 0, 256);
        return new GatewaySettings(
                loops > 0 ? loops : Math.min(Runtime.getRuntime().availableProcessors(), MAX_DEFAULT_EVENT_LOOPS),
                keys.bool("http2"),
                AddressRange.listOf(keys, "trusted-proxies"),
                new Limits(
                        keys.intIn("max-connections", 1, MAX_COUNT),
                        (int) keys.bytesIn("max-head-size", 1 << 10, 1 << 20),
                        keys.bytesIn("max-body-size", 0, 1L << 50),
                        keys.bytesIn("buffer-memory", 1 << 10, 1L << 40),
                        (int) keys.bytesIn("replay.max-body-size", 0, 64 << 20),
                        keys.bytesIn("replay.memory", 0, 1L << 40),
                        keys.intIn("max-waiting-requests", 0, MAX_COUNT),
                        keys.intIn("request-log.entries-per-deployment", 1, MAX_COUNT),
                        keys.intIn("request-log.entries", 1, MAX_COUNT)),
                new Times(
                        TimeUnit.MILLISECONDS.toNanos(keys.millisIn("instance-wait", 0, TimeUnit.MINUTES.toMillis(10))),
                        nanos(keys, "head-timeout"),
                        nanos(keys, "client-idle-timeout"),
                        nanos(keys, "connect-timeout"),
                        nanos(keys, "silence-timeout"),
                        nanos(keys, "stream-silence-timeout"),
                        nanos(keys, "stream-grace"),
                        nanos(keys, "upstream-idle-timeout"),
                        TimeUnit.MILLISECONDS.toNanos(keys.millisIn("continue-timeout", 0, MAX_CONTINUE_MILLIS)),
                        TimeUnit.MILLISECONDS.toNanos(keys.millisIn("handler-continue-timeout", 0, MAX_CONTINUE_MILLIS)),
                        nanos(keys, "max-silence-timeout"),
                        nanos(keys, "max-stream-silence-timeout")),
                security, relays, roleHost(config),
                new Hold(
                        TimeUnit.MILLISECONDS.toNanos(keys.millisIn("hold.timeout", 0, TimeUnit.MINUTES.toMillis(10))),
                        keys.intIn("hold.max-requests", 0, MAX_COUNT),
                        keys.bytesIn("hold.memory", 0, 1L << 40)),
                publicPorts(keys),
                new PortLimits(
                        keys.intIn("tcp.max-connections", 1, MAX_COUNT),
                        keys.intIn("tcp.max-connections-per-port", 1, MAX_COUNT),
                        keys.intIn("tcp.max-connections-per-client", 1, MAX_COUNT),
                        keys.intIn("tcp.max-connections-per-project", 1, MAX_COUNT),
                        nanos(keys, "tcp.half-closed-timeout")));
    }

    private static List<Integer> publicPorts(SettingsReader keys) {
        String key = "public-ports";
        return keys.strings(key).stream().map(text -> Optional.of(text).filter(port -> port.matches("[1-9][0-9]{0,4}"))
                .map(Integer::valueOf).filter(port -> port <= MAX_PORT)
                .orElseThrow(() -> keys.wrong(key, "must list ports from 1 to " + MAX_PORT + ", not '" + text + "'"))).toList();
    }

    private static Optional<String> roleHost(Config config) {
        return Optional.of(ROLE_ENDPOINT).filter(config::hasPath).map(config::getString)
                .map(endpoint -> endpoint.replaceFirst("\\.?:[0-9]+$", "")).filter(host -> !host.isEmpty());
    }

    private static long nanos(SettingsReader keys, String key) {
        return TimeUnit.MILLISECONDS.toNanos(keys.millisIn(key, 100, TimeUnit.DAYS.toMillis(1)));
    }
}
