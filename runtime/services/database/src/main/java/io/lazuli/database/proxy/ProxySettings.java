package io.lazuli.database.proxy;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;

/** {@code lazuli.database-proxy}, which {@code reference.conf} explains. */
record ProxySettings(int maxConnections, int maxHeld, long holdTimeoutMillis, long nameTimeoutMillis, long startupTimeoutMillis) {

    private static final int MAX_COUNT = 100_000;
    private static final long MAX_MILLIS = 600_000;

    static ProxySettings of(Config config) {
        SettingsReader keys = new SettingsReader(config).under("lazuli.database-proxy");
        return new ProxySettings(keys.intIn("max-connections", 1, MAX_COUNT), keys.intIn("max-held", 1, MAX_COUNT),
                keys.millisIn("hold-timeout", 100, MAX_MILLIS), keys.millisIn("name-timeout", 0, 60_000),
                keys.millisIn("startup-timeout", 100, MAX_MILLIS));
    }
}
