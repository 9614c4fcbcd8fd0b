package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.deployment.RoleSpec;
import io.lazuli.host.NetworkOptions;
import io.lazuli.host.PublicPort;
import io.lazuli.host.Tenancy;
import io.lazuli.host.packages.NetworkConf;
import io.lazuli.service.network.PortRange;
import java.util.List;
import java.util.Set;

/** What the rules of networks say to the keys of roles. Pure. A refusal is a {@link FabricException}. */
final class NetworkAdmission {

    private NetworkAdmission() {}

    /** On the shared network, other code could bypass what these keys promise. */
    static void requireNetwork(List<RoleSpec> roles, Tenancy tenancy) {
        roles.stream().filter(role -> role.needsNetwork() && !tenancy.network()).findFirst().ifPresent(role -> {
            NetworkOptions network = role.options().network();
            String key = network.hasPorts() ? NetworkConf.PORTS
                    : network.isPrivate() ? NetworkConf.PRIVATE : NetworkConf.CLIENT_NETWORKS;
            throw lacksNetwork("role '" + role.name() + "' has the key '" + key + "', which needs a project with its own network",
                    tenancy.project());
        });
    }

    /** Only for an image with ports, because a web image and the other roles reach each other by the gateway. */
    static List<String> warnings(List<RoleSpec> roles, Tenancy tenancy) {
        boolean hasPrivateImage = roles.stream().anyMatch(role -> role.options().hasImage()
                && (role.options().hasTcpPorts(role.kind()) || role.options().network().isPrivate()));
        return roles.stream().filter(role -> hasPrivateImage && !tenancy.network() && !role.options().hasImage()).limit(1)
                .map(role -> "role '" + role.name() + "' is no image and shares the network of the nodes, so it and the images"
                        + " cannot call each other by their names; an owner of the cloud changes that with 'lazuli project set "
                        + tenancy.project() + " --network'").toList();
    }

    static FabricException lacksNetwork(String need, String project) {
        return new FabricException(FabricErrorCode.NETWORK_REQUIRED, need + ", but project '" + project + "' shares that of the"
                + " nodes; an owner of the cloud gives it one with 'lazuli project set " + project + " --network'");
    }

    /**
     * @param held the public ports that the deployment has already. It keeps them, whatever the range is
     * @param cloudNames the host names of the cloud itself
     */
    static void checkPublicPorts(List<RoleSpec> roles, List<Integer> held, List<PortRange> allowed, Set<String> cloudNames) {
        for (RoleSpec role : roles) {
            for (PublicPort port : role.options().network().published()) {
                String refusal = "role '" + role.name() + "' cannot publish port " + port.port();
                if (!held.contains(port.port()) && allowed.stream().noneMatch(range -> range.contains(port.port()))) {
                    throw new FabricException(FabricErrorCode.PORT_REFUSED, refusal + ": " + textOfRange(allowed, port.port()));
                }
                if (cloudNames.contains(port.tlsHost())) {
                    throw new FabricException(FabricErrorCode.PORT_REFUSED, refusal + " with the certificate of " + port.tlsHost()
                            + ", which is a name of the cloud itself; set 'tls' to another host of the deployment");
                }
            }
        }
    }

    private static String textOfRange(List<PortRange> allowed, int wanted) {
        List<String> ranges = allowed.stream().map(PortRange::toString).toList();
        return "the cloud allows " + (ranges.isEmpty() ? "no public ports" : "only " + String.join(", ", ranges))
                + "; an owner of the cloud allows it with 'lazuli network public-ports "
                + (String.join(" ", ranges) + " " + wanted).strip() + "'";
    }
}
