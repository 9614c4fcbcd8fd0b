package io.lazuli.net.tls;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.IdentityFiles;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code lazuli.tls}, which {@code reference.conf} explains. All paths are absolute.
 *
 * @param modes of the ports for clients, by their keys
 * @param betweenNodes empty if the configuration says nothing
 */
public record TlsSettings(
        Map<String, TlsMode> modes, Optional<TlsMode> betweenNodes, Optional<Path> authorities, Optional<IdentityFiles> node,
        Optional<Path> revoked, List<IdentityFiles> certificates, Optional<Path> issuer, long reloadIntervalMillis,
        boolean nativeEngine, NetLimits limits) {

    private static final int MAX_CERTIFICATES = 1_000;

    /** @throws SettingsException if a value is wrong, or files are not named that the modes need */
    public static TlsSettings of(Config config) {
        SettingsReader keys = new SettingsReader(config).under("lazuli.tls");
        Optional<Path> directory = path(config, "lazuli.tls.directory");
        Map<String, TlsMode> modes = new LinkedHashMap<>();
        // The port of metrics has no row in the table. Reports show its mode in the third place.
        Stream.concat(Stream.of("storage", "admin", "metrics"),
                        PortTable.all().stream().filter(Port::isForClients).map(Port::tlsKey))
                .forEach(key -> modes.put(key, TlsMode.ofPort(config, key)));
        TlsSettings settings = new TlsSettings(modes, TlsMode.read(config, "nodes"), authoritiesOf(config),
                identity(config, config, "lazuli.tls.node.")
                        .or(() -> directory.map(place -> new IdentityFiles(place.resolve(CaDirectory.NODE)))),
                directory.map(place -> place.resolve(CaDirectory.REVOKED)), certificates(config),
                path(config, "lazuli.tls.issuer"), keys.millisIn("reload-interval", 100, 3_600_000),
                keys.oneOf("engine", "native", "jdk").equals("native"), NetLimits.of(config));
        if (settings.betweenNodes.equals(Optional.of(TlsMode.OPTIONAL))) {
            throw keys.wrong("nodes", "must be off or required, not 'optional'");
        }
        if (settings.isBetweenNodes() && (settings.node.isEmpty() || settings.authorities.isEmpty())) {
            throw keys.wrong("directory", "must name what 'lazuli certs add' has made, because lazuli.tls.nodes is required");
        }
        boolean hasCertificates = settings.node.isPresent() || settings.issuer.isPresent() || !settings.certificates.isEmpty();
        modes.forEach((key, mode) -> {
            boolean ordered = key.equals("gateway") && !text(config, "lazuli.tls.acme.directory").isBlank();
            // A file that has switched off all other ports one by one stays valid.
            boolean inherited = TlsMode.read(config, key).isEmpty()
                    && PortTable.all().stream().anyMatch(port -> port.tlsKey().equals(key) && !port.has(Port.Trait.CHECKED_TLS));
            if (mode != TlsMode.OFF && !hasCertificates && !ordered && !inherited) {
                throw keys.wrong(key,
                        "is " + mode.word() + ", but neither lazuli.tls.directory nor lazuli.tls.certificates is set");
            }
        });
        return settings;
    }

    /** The file of the cloud's roots. The configuration may lack the defaults. */
    public static Optional<Path> authoritiesOf(Config config) {
        return path(config, "lazuli.tls.ca")
                .or(() -> path(config, "lazuli.tls.directory").map(place -> place.resolve(CaDirectory.AUTHORITIES)));
    }

    /** Whether the nodes speak TLS with each other. The configuration may lack the defaults. */
    public static boolean isBetweenNodes(Config config) {
        return TlsMode.read(config, "nodes").equals(Optional.of(TlsMode.REQUIRED));
    }

    public boolean isBetweenNodes() {
        return betweenNodes.equals(Optional.of(TlsMode.REQUIRED));
    }

    public boolean isForClients() {
        return modes.values().stream().anyMatch(mode -> mode != TlsMode.OFF);
    }

    /** The value of a key as a path, which begins at the directory of the configuration file unless it is absolute. */
    public static Optional<Path> path(Config config, String key) {
        return path(config, config, key);
    }

    private static Optional<Path> path(Config whole, Config part, String key) {
        String text = text(part, key);
        try {
            return text.isBlank() ? Optional.empty()
                    : Optional.of(Path.of(text(whole, DataDirectory.HERE)).resolve(text).toAbsolutePath().normalize());
        } catch (InvalidPathException e) {
            throw new SettingsException(key, "must be a path: " + e.getReason());
        }
    }

    private static String text(Config config, String key) {
        return config.hasPath(key) ? new SettingsReader(config).stringOrEmpty(key) : "";
    }

    private static Optional<IdentityFiles> identity(Config whole, Config part, String prefix) {
        return path(whole, part, prefix + "certificate").map(certificate ->
                new IdentityFiles(certificate, path(whole, part, prefix + "key").orElse(certificate),
                text(part, prefix + "password")));
    }

    private static List<IdentityFiles> certificates(Config config) {
        String key = "lazuli.tls.certificates";
        SettingsException wrong = new SettingsException(
                key, "must be a list of at most " + MAX_CERTIFICATES + " entries such as { certificate = FILE, key = FILE }");
        try {
            List<? extends Config> entries = config.getConfigList(key);
            if (entries.size() > MAX_CERTIFICATES) {
                throw wrong;
            }
            return entries.stream().map(entry -> identity(config, entry, "").orElseThrow(() -> wrong)).toList();
        } catch (ConfigException e) {
            wrong.addSuppressed(e);
            throw wrong;
        }
    }
}
