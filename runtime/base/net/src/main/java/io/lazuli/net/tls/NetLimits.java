package io.lazuli.net.tls;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;

/** What strangers may take of one port: {@code lazuli.net}, which {@code reference.conf} explains. */
public record NetLimits(
        int maxHandshakes, int maxNodeHandshakes, long handshakeTimeoutMillis, long minBodyBytesPerSecond,
        long bodyRateIntervalMillis) {

    private static final long MAX_MILLIS = 600_000;

    public static NetLimits of(Config config) {
        SettingsReader keys = new SettingsReader(config).under("lazuli.net");
        return new NetLimits(keys.intIn("max-handshakes", 1, 100_000), keys.intIn("max-node-handshakes", 1, 100_000),
                keys.millisIn("handshake-timeout", 100, MAX_MILLIS), keys.bytesIn("min-body-rate", 0, 1 << 30),
                keys.millisIn("body-rate-interval", 100, MAX_MILLIS));
    }
}
