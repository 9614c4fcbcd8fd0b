package io.lazuli.builder.work;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import java.time.Duration;

/** What one build, and the caches of all builds, may take of a node. The module's {@code reference.conf} explains them. */
public record BuildLimits(
        Duration timeout, int memoryMib, long diskBytes, long logBytes, long cacheBytes, long allCachesBytes,
        Duration cacheExpiry) {

    private static final long MIB = 1 << 20;
    private static final long MAX_BYTES = 1L << 40;

    public static BuildLimits of(Config config) {
        SettingsReader reader = new SettingsReader(config).under("lazuli.builds");
        return new BuildLimits(
                Duration.ofMillis(reader.millisIn("timeout", 100, Duration.ofDays(1).toMillis())),
                (int) (reader.bytesIn("max-memory", 16 * MIB, MAX_BYTES) / MIB),
                reader.bytesIn("max-disk", MIB, MAX_BYTES),
                reader.bytesIn("max-log", 1 << 10, 256 * MIB),
                reader.bytesIn("cache.max-size", 0, MAX_BYTES),
                reader.bytesIn("cache.max-total", 0, MAX_BYTES),
                Duration.ofMillis(reader.millisIn("cache.expire-after", 1_000, Duration.ofDays(365).toMillis())));
    }
}
