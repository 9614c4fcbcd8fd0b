package io.lazuli.service;

import com.typesafe.config.Config;
import io.lazuli.kernel.ports.PortTable;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** The host names under which people reach the cloud itself. A role on one of them would get its cookies, or pass for it. */
public final class CloudNames {

    private static final List<String> URL_KEYS = Stream.concat(PortTable.publicUrlKeys().stream(),
            Stream.of("lazuli.admin.console-origins", "lazuli.admin.public-urls")).toList();
    private static final String CUSTOM_DOMAINS = "lazuli.http.custom-domains";
    private static final Pattern HOST_OF_URL = Pattern.compile("(?i)https?://([a-z0-9._-]+)");

    private CloudNames() {}

    /** By this node's settings and the present members, in lower case. */
    public static Set<String> of(ActorSystem<?> system) {
        return of(system.settings().config(), new ClusterMembers(system).hosts());
    }

    static Set<String> of(Config config, Stream<String> nodeHosts) {
        Stream<String> ofUrls = URL_KEYS.stream().filter(config::hasPath)
                .flatMap(key -> HOST_OF_URL.matcher(config.getValue(key).unwrapped().toString()).results())
                .map(url -> url.group(1));
        Stream<String> ofAccounts =
                config.hasPath(CUSTOM_DOMAINS) ? config.getObject(CUSTOM_DOMAINS).keySet().stream() : Stream.empty();
        return Stream.of(Stream.of("localhost"), nodeHosts, ofUrls, ofAccounts).flatMap(names -> names)
                .map(name -> name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "")).collect(Collectors.toUnmodifiableSet());
    }
}
