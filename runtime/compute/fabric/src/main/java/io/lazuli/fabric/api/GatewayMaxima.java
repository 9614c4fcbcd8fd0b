package io.lazuli.fabric.api;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.conf.GatewayConf;

/** The highest limits that a role may set, by this node's {@code lazuli.gateway.*}. */
public record GatewayMaxima(long silenceTimeoutMillis, long streamSilenceTimeoutMillis, long bodyBytes) {

    /** For a fabric without a gateway. */
    public static final GatewayMaxima NONE = new GatewayMaxima(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

    static GatewayMaxima of(Config config) {
        SettingsReader gateway = new SettingsReader(config).under("lazuli.gateway");
        return !gateway.has("max-silence-timeout") ? NONE : new GatewayMaxima(
                maxMillis(gateway, "silence-timeout"), maxMillis(gateway, "stream-silence-timeout"),
                gateway.bytesIn("max-body-size", 0, GatewayConf.MAX_BODY_BYTES));
    }

    private static long maxMillis(SettingsReader gateway, String key) {
        return Math.max(gateway.millisIn(key, GatewayConf.MIN_TIMEOUT_MILLIS, GatewayConf.MAX_TIMEOUT_MILLIS),
                gateway.millisIn("max-" + key, GatewayConf.MIN_TIMEOUT_MILLIS, GatewayConf.MAX_TIMEOUT_MILLIS));
    }
}
