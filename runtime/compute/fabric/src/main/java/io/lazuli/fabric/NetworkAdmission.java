package io.lazuli.fabric;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.project.PublicPortRules;
import io.lazuli.service.ReservedHosts;
import io.lazuli.spec.conf.NetworkConf;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;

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
     * @param before the deployment keeps the ports that it has, whatever the ranges are. Only a move ends at another's grant
     * @param cloudNames the host names of the cloud itself. The deployment keeps one that only standard ports have reserved
     */
    static void checkPublicPorts(
            List<RoleSpec> roles, DeploymentState before, ProjectTable projects, String project, ReservedHosts cloudNames) {
        List<Integer> held = before.publicPorts();
        List<String> kept = before.rolesOfAllVersions().stream().flatMap(role -> role.options().network().published().stream())
                .map(PublicPort::tlsHost).filter(host -> !cloudNames.listed().contains(host)).toList();
        boolean moves = !before.tenancy().project().equals(project);
        for (RoleSpec role : roles) {
            for (PublicPort port : role.options().network().published()) {
                String refusal = "role '" + role.name() + "' cannot publish port " + port.port();
                if (!held.contains(port.port())
                        || (moves && PublicPortRules.otherGrantee(projects, project, port.port()).isPresent())) {
                    PublicPortRules.refusal(projects, project, port.port()).ifPresent(cause -> {
                        throw new FabricException(FabricErrorCode.PORT_REFUSED, refusal + ": " + cause);
                    });
                }
                if (cloudNames.contains(port.tlsHost()) && !kept.contains(port.tlsHost())) {
                    throw new FabricException(FabricErrorCode.PORT_REFUSED, refusal + " with the certificate of " + port.tlsHost()
                            + ", which is a name of the cloud itself; set 'tls' to another host of the deployment");
                }
            }
        }
    }
}
