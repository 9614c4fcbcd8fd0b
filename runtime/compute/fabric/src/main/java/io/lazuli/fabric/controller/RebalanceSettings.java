package io.lazuli.fabric.controller;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;

/**
 * {@code lazuli.fabric.rebalance.*}; each key is explained in this module's {@code reference.conf}.
 *
 * @param startTimeoutMillis of roles that have none of their own
 */
public record RebalanceSettings(boolean automatic, long delayMillis, long startTimeoutMillis) {

    private static final long MAX_DELAY_MILLIS = 86_400_000;

    /** @throws io.lazuli.kernel.SettingsException if a value is missing or out of range */
    public static RebalanceSettings of(Config config) {
        SettingsReader reader = new SettingsReader(config).under("lazuli.fabric.rebalance");
        return new RebalanceSettings(reader.bool("automatic"), reader.millisIn("delay", 0, MAX_DELAY_MILLIS),
                config.getDuration("lazuli.host.health.start-timeout").toMillis());
    }
}
