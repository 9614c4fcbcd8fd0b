package io.lazuli.host.instance;

import com.typesafe.config.Config;
import io.lazuli.host.PrivateName;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebCatalog;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Knows the host names under which clients reach each web role. Routes change while instances run. Thread-safe. */
public final class RoleHostNames {

    private static final String DOMAIN_KEY = "lazuli.cloud.domain";
    /** Stands for the star of a wildcard route. */
    private static final String WILDCARD_LABEL = "lazuli-health";

    private final String cloudDomain;
    private volatile WebCatalog catalog = WebCatalog.UNKNOWN;

    /** @param config of the node, which has checked its domain */
    public RoleHostNames(Config config) {
        String domain = config.hasPath(DOMAIN_KEY) ? config.getString(DOMAIN_KEY) : "";
        cloudDomain = domain.isBlank() ? "" : Route.parse(domain).host();
    }

    public void learn(WebCatalog newer) {
        catalog = newer;
    }

    /** Exact routes come first, and wildcards last. A staged instance also gets the names that it has after the swap. */
    List<String> of(InstanceSpec spec) {
        WebRoleInfo own = new WebRoleInfo(spec.key().deployment(), spec.key().role(), spec.options().routes(), "");
        List<WebRoleInfo> versions = Stream.concat(catalog.roles().stream()
                .filter(role -> role.deployment().equals(own.deployment()) && role.role().equals(own.role())), Stream.of(own))
                .toList();
        List<Route> first = versions.stream().flatMap(role -> role.routes().stream().limit(Route.MAX_PER_INSTANCE)).toList();
        Stream<Route> defaults = versions.stream()
                .flatMap(role -> role.allRoutes(cloudDomain).stream().filter(route -> !role.routes().contains(route)));
        Stream<String> routed = Stream.concat(first.stream(), defaults).sorted(Comparator.comparing(Route::isWildcard))
                .map(route -> route.host().replace("*", WILDCARD_LABEL)).filter(host -> !host.isEmpty()).distinct();
        return Stream.concat(routed, !spec.options().network().isPrivate() ? Stream.empty()
                : Stream.of(PrivateName.of(own.deployment(), own.role()), own.role())).toList();
    }
}
