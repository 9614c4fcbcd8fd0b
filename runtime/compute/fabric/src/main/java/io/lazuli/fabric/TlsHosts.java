package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.spec.conf.NetworkConf;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Binds each public port that ends TLS to a host of its own deployment. Pure. */
final class TlsHosts {

    private TlsHosts() {}

    /**
     * The same roles, with a host name in the place of each {@code tls = on}.
     *
     * @throws FabricException if a port names a host that none of the web roles has
     */
    static List<RoleSpec> resolved(List<RoleSpec> roles, List<WebRoleInfo> webRoles, String cloudDomain) {
        return roles.stream().map(role -> {
            NetworkOptions network = role.options().network();
            List<PublicPort> published = network.published().stream().map(port -> port.tlsHost().isEmpty() ? port
                    : resolved(port, role.name(), hosts(role.name(), webRoles, cloudDomain))).toList();
            return role.withNetwork(new NetworkOptions(network.ports(), published, network.isPrivate(), network.clientNetworks())
                    .withEndpointsOf(network));
        }).toList();
    }

    private static PublicPort resolved(PublicPort port, String role, List<String> hosts) {
        String host = hosts.stream().filter(own -> port.tlsHost().equals(NetworkConf.FIRST_HOST) || port.tlsHost().equals(own))
                .findFirst().orElseThrow(() -> new FabricException(FabricErrorCode.INVALID_PACKAGE, "the public port '"
                        + port.name() + "' of role '" + role + "' can end TLS only for a host of its deployment, which has "
                        + (hosts.isEmpty() ? "none; add a web role that is not private, such as a static site"
                                : String.join(", ", hosts) + "; name one of these, or give a web role the route "
                                        + port.tlsHost())));
        return new PublicPort(port.name(), port.port(), port.proxyProtocol(), host, port.clientNetworks());
    }

    /** Routes come before default names. Among both, those of the role itself come first, and then those of the main role. */
    private static List<String> hosts(String role, List<WebRoleInfo> webRoles, String cloudDomain) {
        List<WebRoleInfo> ordered = webRoles.stream().sorted(Comparator.comparing((WebRoleInfo web) -> !web.role().equals(role))
                .thenComparing(web -> !web.role().equals(RoleSpec.MAIN_ROLE))).flatMap(WebRoleInfo::andEndpoints).toList();
        return Stream.concat(ordered.stream().map(WebRoleInfo::routes), ordered.stream().map(web -> web.allRoutes(cloudDomain)))
                .flatMap(List::stream).filter(route -> !route.isWildcard())
                .map(Route::host).filter(host -> !host.isEmpty()).distinct().toList();
    }
}
