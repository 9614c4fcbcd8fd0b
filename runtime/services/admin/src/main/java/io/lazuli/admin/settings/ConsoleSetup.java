package io.lazuli.admin.settings;

import com.typesafe.config.Config;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.StorageService;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What the console needs of its node.
 *
 * @param announcedHost at which the other nodes reach this one
 * @param ports of this node's front ends, which are bound to the same address as the management API
 * @param publicUrls at which users reach a service, where that is configured; without a slash at the end
 * @param loopbackPorts where the front ends speak plain HTTP to this node; empty unless they require TLS
 */
public record ConsoleSetup(
        String cloudName, String announcedHost, Map<StorageService, Integer> ports, Map<StorageService, String> publicUrls,
        AccountKeys keys, Clock clock, Map<StorageService, Integer> loopbackPorts) {

    static final Pattern URL = Pattern.compile("https?://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+])(:[0-9]{1,5})?");

    public ConsoleSetup {
        ports = Map.copyOf(ports);
        publicUrls = Map.copyOf(publicUrls);
    }

    /** For front ends that do not require TLS. */
    public ConsoleSetup(String cloudName, String announcedHost, Map<StorageService, Integer> ports,
            Map<StorageService, String> publicUrls, AccountKeys keys, Clock clock) {
        this(cloudName, announcedHost, ports, publicUrls, keys, clock, Map.of());
    }

    /** Of the front ends' addresses. */
    public String scheme() {
        return loopbackPorts.isEmpty() ? "http" : "https";
    }

    /** @throws io.lazuli.kernel.SettingsException if one of {@code lazuli.admin.public-urls} is no URL of a server */
    public static Map<StorageService, String> publicUrls(Config config) {
        SettingsReader reader = new SettingsReader(config).under("lazuli.admin.public-urls");
        Map<StorageService, String> urls = new EnumMap<>(StorageService.class);
        for (StorageService service : List.of(StorageService.BLOB, StorageService.QUEUE, StorageService.TABLE)) {
            String url = reader.stringOrEmpty(service.label()).replaceFirst("/$", "");
            if (URL.matcher(url).matches()) {
                urls.put(service, url);
            } else if (!url.isEmpty()) {
                throw reader.wrong(service.label(), "must be http://HOST[:PORT] or https://HOST[:PORT], without a path");
            }
        }
        return urls;
    }
}
