package io.lazuli.cli.install;

import com.typesafe.config.Config;
import io.lazuli.kernel.ports.StandardPorts;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How the owner wants visitors to reach the cloud. It always has the standard ports. Pure.
 *
 * @param contact present if the cloud should order certificates
 * @param caPem the roots of the TLS of {@code directory}
 */
record EdgeRequest(Optional<String> contact, Optional<String> directory, Optional<String> caPem, Optional<InetAddress> virtualIp,
        boolean publicConsole) {

    static final String ACME_DIRECTORY = "lazuli.tls.acme.directory";
    static final String CONSOLE_ORIGINS = "lazuli.admin.console-origins";

    private static final String LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory";
    private static final String WEBDAV_URL = "lazuli.webdav.url";

    /**
     * The cloud's settings that must change. Each value is a text or a list of texts. What was not asked for stays, and so does
     * the issuer's address: tokens and passkeys hold only for that.
     *
     * @param present has the cloud's domain, and may lack the defaults
     */
    Map<String, Object> changes(Config present) {
        String domain = textOf(present, "lazuli.cloud.domain");
        Map<String, Object> changes = new TreeMap<>(Map.of(StandardPorts.ENABLED, "true"));
        virtualIp.ifPresent(address -> changes.put(StandardPorts.VIRTUAL_IP, address.getHostAddress()));
        contact.ifPresent(mail -> {
            String kept = textOf(present, ACME_DIRECTORY);
            changes.put("lazuli.tls.acme.contact", mail);
            changes.put(ACME_DIRECTORY, directory.orElse(kept.isEmpty() ? LETS_ENCRYPT : kept));
        });
        directory.ifPresent(any -> changes.put("lazuli.tls.acme.ca-pem", caPem.orElse("")));
        String webdav = textOf(present, WEBDAV_URL);
        changes.put(WEBDAV_URL, webdav.isEmpty() || webdav.startsWith("https://webdav." + domain + ":")
                ? "https://webdav." + domain : webdav);
        if (publicConsole) {
            List<String> origins = present.hasPath(CONSOLE_ORIGINS) ? present.getStringList(CONSOLE_ORIGINS) : List.of();
            String origin = "https://console." + domain;
            changes.put(StandardPorts.PUBLIC_CONSOLE, "true");
            changes.put(CONSOLE_ORIGINS, Stream.concat(Stream.of(origin), origins.stream()).distinct().toList());
        }
        changes.entrySet().removeIf(change -> change.getValue() instanceof List<?> list
                ? present.hasPath(change.getKey()) && list.equals(present.getStringList(change.getKey()))
                : change.getValue().equals(textOf(present, change.getKey())));
        return changes;
    }

    static String textOf(Config config, String key) {
        return config.hasPath(key) ? config.getString(key) : "";
    }
}
