package io.lazuli.gateway.routing;

import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.WebInstance;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Decides which roles and instances the sender of one request reaches.
 *
 * @param project whose private roles it reaches; empty for none
 * @param byPrivateName whether it reaches nothing but that project
 * @param byTunnel whether it comes through {@code lazuli connect}
 * @param index of the only instance that it reaches
 * @param client gives its address, or none if a trusted proxy has named no valid one
 * @param endpoint that an instance must have, since the versions of a role can differ; empty for the role's own port
 */
public record Access(
        String project, boolean byPrivateName, boolean byTunnel, OptionalInt index, Supplier<Optional<InetAddress>> client,
        String endpoint) {

    public Access(
            String project, boolean byPrivateName, boolean byTunnel, OptionalInt index, Supplier<Optional<InetAddress>> client) {
        this(project, byPrivateName, byTunnel, index, client, "");
    }

    /** The same sender, with a request that a route has led to this endpoint. */
    public Access to(String other) {
        return other.equals(endpoint) ? this : new Access(project, byPrivateName, byTunnel, index, client, other);
    }

    /** Whether the sender may learn that the role exists. */
    public boolean sees(Exposure exposure) {
        return isOfProject(exposure) ? exposure.http() : !byPrivateName && exposure.isRouted();
    }

    public boolean reaches(Exposure exposure, RouteTable table) {
        List<String> networks = exposure.options().clientNetworks();
        return sees(exposure) && (networks.isEmpty() || isOfProject(exposure)
                || client.get().filter(address -> table.allows(networks, address)).isPresent());
    }

    public boolean reaches(WebInstance instance, RouteTable table) {
        return (index.isEmpty() || index.getAsInt() == instance.key().index()) && reaches(instance.exposure(), table)
                && (endpoint.isEmpty() || instance.exposure().options().endpoints().containsKey(endpoint));
    }

    /** The role with the instances that the sender reaches. */
    public ServedRole narrow(ServedRole role, RouteTable table) {
        if (role.open() && !byPrivateName && endpoint.isEmpty()) {
            return role;
        }
        boolean reachesRole = reaches(role.info().exposure(), table);
        return role.only(instance -> reachesRole && reaches(instance, table));
    }

    /** Whether the sender is in the network of the role's project, or has a tunnel into it. */
    public boolean isOfProject(Exposure exposure) {
        return exposure.hasOwnNetwork() && exposure.project().equals(project);
    }
}
