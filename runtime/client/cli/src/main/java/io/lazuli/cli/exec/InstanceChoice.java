package io.lazuli.cli.exec;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.cli.admin.DeploymentLookup;
import io.lazuli.cli.instance.InstanceAddress;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the instance that the name of a deployment or role stands for. Pure. */
final class InstanceChoice {

    private static final int MAX_NAMED = 8;

    private InstanceChoice() {}

    /**
     * Fails unless there is exactly one, and no other role is meant to have any.
     *
     * @param role null for all
     * @param instances of the deployment. One is listed twice while it is updated or moved
     */
    static InstanceAddress only(Deployment deployment, String role, List<Instance> instances) {
        List<Deployment.Role> roles = role == null ? deployment.roles() : List.of(DeploymentLookup.requireRole(deployment, role));
        String name = deployment.name();
        String given = role == null ? name : name + "/" + role;
        List<InstanceAddress> found = instances.stream().filter(one -> role == null || one.role().equals(role))
                .map(one -> new InstanceAddress(name, one.role(), one.index())).distinct().toList();
        if (found.size() > 1) {
            throw new CliException(given + " has " + found.size() + " instances; name one: " + found.stream().limit(MAX_NAMED)
                    .map(one -> name + "/" + one.role() + "/" + one.index()).collect(Collectors.joining(", "))
                    + (found.size() > MAX_NAMED ? ", or another of 'lazuli ps " + name + "'" : ""));
        }
        if (found.isEmpty()) {
            throw new CliException(Boolean.TRUE.equals(deployment.stopped())
                    ? name + " is stopped. 'lazuli start " + name + "' starts it."
                    : given + " has no instance now; 'lazuli run -i " + name + "/"
                            + (roles.size() == 1 ? roles.getFirst().name() : "ROLE") + " -- COMMAND' needs none");
        }
        InstanceAddress only = found.getFirst();
        // A role that is scaled to zero or waits for a node may be the one that the user means.
        roles.stream().filter(other -> !other.name().equals(only.role()) && (other.instances() > 0 || other.scaling() != null))
                .findFirst().ifPresent(absent -> {
                    throw new CliException(name + "/" + absent.name() + " has no instance now; if you mean the one that runs,"
                            + " name " + name + "/" + only.role());
                });
        return only;
    }
}
