package io.lazuli.fabric.deployment;

import io.lazuli.spec.instance.Tenancy;
import java.util.Optional;

/**
 * The preconditions of a request to a deployment.
 *
 * @param project the request is refused if another one has the name
 * @param revision for which the change was admitted; it is made to no other
 * @param tenancy of a deployment that the request creates
 */
public record DeploymentPreconditions(Optional<String> project, Optional<Long> revision, Tenancy tenancy) {

    public static final DeploymentPreconditions NONE = within(Optional.empty());

    public static DeploymentPreconditions within(Optional<String> project) {
        return new DeploymentPreconditions(project, Optional.empty(), Tenancy.DEFAULT);
    }

    public DeploymentPreconditions at(long admittedRevision, Tenancy ofNew) {
        return new DeploymentPreconditions(project, Optional.of(admittedRevision), ofNew);
    }
}
