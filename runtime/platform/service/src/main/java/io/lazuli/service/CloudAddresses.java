package io.lazuli.service;

import com.typesafe.config.Config;
import io.lazuli.api.PublicAddresses;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.kernel.ports.StandardPorts;
import io.lazuli.net.tls.PortAddresses;
import io.lazuli.net.tls.TlsMode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides the addresses that a cloud gives to people and outside clients. Pure. */
public final class CloudAddresses {

    private static final String CONSOLE_ORIGINS = "lazuli.admin.console-origins";

    private CloudAddresses() {}

    /** A cloud without standard ports has none. */
    public static PublicAddresses of(Config config) {
        return StandardPorts.of(config).map(ports -> of(config, ports)).orElse(PublicAddresses.NONE);
    }

    private static PublicAddresses of(Config config, StandardPorts ports) {
        Map<String, String> urls = new LinkedHashMap<>();
        if (config.hasPath(CONSOLE_ORIGINS)) {
            config.getStringList(CONSOLE_ORIGINS).stream().findFirst().ifPresent(url -> urls.put(PortTable.CONSOLE.name(), url));
        }
        for (Port port : PortTable.all()) {
            port.publicUrlKey().flatMap(key -> urlAt(config, key)).ifPresent(url -> urls.put(port.name(), url));
        }
        // Port 443 passes TLS on to the service's own port.
        boolean storageHasTls = TlsMode.ofPort(config, PortTable.BLOB.name()) != TlsMode.OFF;
        for (String label : StandardPorts.STORAGE_LABELS) {
            urlAt(config, "lazuli.admin.public-urls." + label).map(url -> url + "/" + PublicAddresses.ACCOUNT)
                    .or(() -> ports.storageHost(PublicAddresses.ACCOUNT, label).filter(any -> storageHasTls)
                            .map(host -> "https://" + host))
                    .ifPresent(url -> urls.put(label, url));
        }
        ports.edgeHost().ifPresent(host -> List.of(PortTable.DATABASE, PortTable.WORKFLOW)
                .forEach(port -> urls.put(port.name(), PortAddresses.advertised(port, host, config))));
        return new PublicAddresses(Collections.unmodifiableMap(urls));
    }

    /** The name that leads to the virtual address, if the cloud has both. */
    public static Optional<String> edgeHost(Config config) {
        return StandardPorts.of(config).flatMap(StandardPorts::edgeHost);
    }

    private static Optional<String> urlAt(Config config, String key) {
        return Optional.of(key).filter(config::hasPath).map(new SettingsReader(config)::stringOrEmpty)
                .map(url -> url.strip().replaceFirst("/$", "")).filter(url -> !url.isEmpty());
    }
}
