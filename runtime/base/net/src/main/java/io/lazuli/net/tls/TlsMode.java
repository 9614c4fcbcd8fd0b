package io.lazuli.net.tls;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether a port for clients speaks HTTPS. */
public enum TlsMode {
    OFF,
    /** Beside HTTP, on the same port. */
    OPTIONAL,
    REQUIRED;

    private static final String PREFIX = "lazuli.tls.";

    /**
     * That of a port. The configuration may lack the defaults.
     *
     * @param port its name in the {@link PortTable}, or the last part of a key {@code lazuli.tls.KEY}
     * @throws SettingsException if a value is none of the three
     */
    public static TlsMode ofPort(Config config, String port) {
        String key = PortTable.named(port).map(Port::tlsKey).orElse(port);
        return read(config, key).or(() -> read(config, "clients")).orElse(OFF);
    }

    /** The scheme of the addresses of an HTTP port. */
    public static String schemeOf(Config config, Port port) {
        boolean production = config.hasPath("lazuli.mode") && !config.getString("lazuli.mode").equals("development");
        return (port.has(Port.Trait.HTTPS_IN_PRODUCTION) && production ? REQUIRED : ofPort(config, port.tlsKey())).scheme();
    }

    /** Empty if the key says nothing. */
    static Optional<TlsMode> read(Config config, String key) {
        String word = config.hasPath(PREFIX + key) ? new SettingsReader(config).stringOrEmpty(PREFIX + key).strip() : "";
        return word.isEmpty() ? Optional.empty() : Optional.of(Stream.of(values())
                .filter(mode -> mode.name().equalsIgnoreCase(word)).findAny()
                .orElseThrow(() -> new SettingsException(PREFIX + key,
                        "must be " + (key.equals("nodes") ? "off" : "off, optional") + " or required, not '" + word + "'")));
    }

    /** Of the addresses that are printed. They stay those of earlier releases while HTTP works. */
    public String scheme() {
        return this == REQUIRED ? "https" : "http";
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
