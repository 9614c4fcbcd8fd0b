package io.lazuli.net.tls;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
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
     * @param port the last part of its key {@code lazuli.ports.NAME}, or {@code console}
     * @throws SettingsException if a value is none of the three
     */
    public static TlsMode ofPort(Config config, String port) {
        String key = switch (port) {
            case "blob", "queue", "table" -> "storage";
            case "console" -> "admin";
            case "database-read" -> "database";
            default -> port;
        };
        return read(config, key).or(() -> read(config, "clients")).orElse(OFF);
    }

    /** Of the addresses of a port. Outside development mode WebDAV takes no plain requests, whatever its mode. */
    public static String schemeOf(Config config, String port) {
        boolean production = config.hasPath("lazuli.mode") && !config.getString("lazuli.mode").equals("development");
        return (port.equals("webdav") && production ? REQUIRED : ofPort(config, port)).scheme();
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
