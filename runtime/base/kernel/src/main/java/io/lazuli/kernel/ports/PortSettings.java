package io.lazuli.kernel.ports;

import com.typesafe.config.Config;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.SettingsReader;

/** {@code lazuli.host.ports}: the ports of web instances, both ends included. */
public record PortSettings(int first, int last, long reuseAfterMillis) {

    private static final long MAX_REUSE_AFTER_MILLIS = 3_600_000;

    /** @throws io.lazuli.kernel.SettingsException if a value is missing or out of its range */
    public static PortSettings of(Config config) {
        SettingsReader ports = new SettingsReader(config).under("lazuli.host.ports");
        int first = ports.intIn("first", 1_024, HostPort.MAX_PORT);
        return new PortSettings(
                first, ports.intIn("last", first, HostPort.MAX_PORT), ports.millisIn("reuse-after", 0, MAX_REUSE_AFTER_MILLIS));
    }
}
