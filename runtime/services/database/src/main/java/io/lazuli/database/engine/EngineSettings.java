package io.lazuli.database.engine;

import com.typesafe.config.Config;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.SettingsReader;
import java.time.Duration;

/** The settings of this node's servers. {@code reference.conf} explains them. */
record EngineSettings(String user, int firstPort, int lastPort, int maxConnections, long sharedBuffersBytes, long maxWalBytes,
        long maxSlotWalBytes, long minKeptWalBytes, Duration diskTimeout, boolean sandboxed) {

    private static final int FIRST_UNPRIVILEGED_PORT = 1024;
    private static final int MAX_CONNECTIONS = 10_000;
    private static final long MIN_BUFFERS_BYTES = 1L << 20;
    private static final long MIN_WAL_BYTES = 2L * WalReader.SEGMENT_BYTES;
    private static final long MIN_DISK_TIMEOUT_MILLIS = 1_000;
    private static final long MAX_DISK_TIMEOUT_MILLIS = 3_600_000;
    static final long MAX_BYTES = 1L << 40;

    static EngineSettings read(Config config) {
        SettingsReader settings = new SettingsReader(config).under("lazuli.database");
        int firstPort = settings.intIn("ports.first", FIRST_UNPRIVILEGED_PORT, HostPort.MAX_PORT);
        return new EngineSettings(settings.string("user"), firstPort, settings.intIn("ports.last", firstPort, HostPort.MAX_PORT),
                settings.intIn("max-connections", 1, MAX_CONNECTIONS),
                settings.bytesIn("shared-buffers", MIN_BUFFERS_BYTES, MAX_BYTES),
                settings.bytesIn("wal.max-size", MIN_WAL_BYTES, MAX_BYTES),
                settings.bytesIn("wal.max-kept-for-standby", MIN_WAL_BYTES, MAX_BYTES),
                settings.bytesIn("wal.min-kept", 0, MAX_BYTES),
                Duration.ofMillis(settings.millisIn("disk-timeout", MIN_DISK_TIMEOUT_MILLIS, MAX_DISK_TIMEOUT_MILLIS)),
                settings.bool("sandbox"));
    }
}
