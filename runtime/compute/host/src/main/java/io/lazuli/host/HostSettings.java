package io.lazuli.host;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.ports.PortSettings;
import io.lazuli.net.client.TrustFiles;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code lazuli.host.*}; ranges and meanings are in this module's {@code reference.conf}. */
public record HostSettings(
        int maxInstances, long reportDelayMillis, RestartSettings restart, long interruptAfterMillis, long logMaxBytes,
        RoleHostSettings roleHost, QueueSettings queue, PortSettings ports, HealthSettings health, long packageSweepIntervalMillis,
        long diskCheckIntervalMillis, RoleEnvironment environment, SandboxSettings sandbox, boolean overlays,
        ResourceSettings room) {

    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    /** When an instance that ended is started again. */
    public record RestartSettings(long minBackoffMillis, long maxBackoffMillis, long resetAfterMillis, int failedAfter) {}

    /** @param classPath empty: found by itself */
    public record RoleHostSettings(
            long startTimeoutMillis, long heartbeatIntervalMillis, long heartbeatTimeoutMillis, String classPath, List<String> jvmOptions) {
        public RoleHostSettings {
            jvmOptions = List.copyOf(jvmOptions);
        }
    }

    /** How roles reach the storage service. */
    public record QueueSettings(long retryForMillis, long minBackoffMillis, long maxBackoffMillis, long requestTimeoutMillis) {}

    /** @param startTimeoutMillis of roles that name none */
    public record HealthSettings(
            long startTimeoutMillis, long intervalMillis, long timeoutMillis, long unhealthyAfterMillis,
            long recycleAfterMillis) {}

    /** @throws io.lazuli.kernel.SettingsException if a value is missing or out of its range */
    public static HostSettings of(Config config) {
        return of(config, Optional.empty());
    }

    /** @param trust what roles believe besides the public roots */
    public static HostSettings of(Config config, Optional<TrustFiles> trust) {
        SettingsReader reader = new SettingsReader(config).under("lazuli.host");
        return new HostSettings(
                reader.intIn("max-instances", 1, 10_000),
                reader.millisIn("report-delay", 0, 10 * SECOND),
                restart(reader),
                reader.millisIn("interrupt-after", 0, 10 * MINUTE),
                reader.bytesIn("log.max-bytes", 64L << 10, 1L << 30),
                roleHost(reader, trust),
                queue(reader),
                PortSettings.of(config),
                health(reader),
                reader.millisIn("package-sweep-interval", 10, 24 * HOUR),
                reader.millisIn("disk-check-interval", 10, MINUTE),
                new RoleEnvironment(reader.strings("environment.inherit"), reader.strings("environment.withhold"), trust),
                SandboxSettings.of(config),
                reader.bool("overlays"),
                ResourceSettings.of(config));
    }

    private static HealthSettings health(SettingsReader reader) {
        long unhealthyAfterMillis = reader.millisIn("health.unhealthy-after", 10, HOUR);
        return new HealthSettings(
                reader.millisIn("health.start-timeout", SECOND, 24 * HOUR),
                reader.millisIn("health.interval", 10, MINUTE),
                reader.millisIn("health.timeout", 10, MINUTE),
                unhealthyAfterMillis,
                reader.millisIn("health.recycle-after", unhealthyAfterMillis, 24 * HOUR));
    }

    private static RestartSettings restart(SettingsReader reader) {
        long minBackoffMillis = reader.millisIn("restart.min-backoff", 10, HOUR);
        return new RestartSettings(
                minBackoffMillis,
                reader.millisIn("restart.max-backoff", minBackoffMillis, HOUR),
                reader.millisIn("restart.reset-after", SECOND, HOUR),
                reader.intIn("restart.failed-after", 1, 100));
    }

    private static RoleHostSettings roleHost(SettingsReader reader, Optional<TrustFiles> trust) {
        long heartbeatIntervalMillis = reader.millisIn("role-host.heartbeat-interval", 100, MINUTE);
        return new RoleHostSettings(
                reader.millisIn("role-host.start-timeout", SECOND, 10 * MINUTE),
                heartbeatIntervalMillis,
                reader.millisIn("role-host.heartbeat-timeout", 2 * heartbeatIntervalMillis, 10 * MINUTE),
                reader.stringOrEmpty("role-host.class-path"),
                // Of two equal options the owner's comes later, and holds.
                Stream.concat(trust.stream().map(TrustFiles::javaOption), reader.strings("role-host.jvm-options").stream()).toList());
    }

    private static QueueSettings queue(SettingsReader reader) {
        long minBackoffMillis = reader.millisIn("queue.min-backoff", 1, MINUTE);
        return new QueueSettings(
                reader.millisIn("queue.retry-for", 0, 10 * MINUTE),
                minBackoffMillis,
                reader.millisIn("queue.max-backoff", minBackoffMillis, MINUTE),
                reader.millisIn("queue.request-timeout", SECOND, 10 * MINUTE));
    }
}
