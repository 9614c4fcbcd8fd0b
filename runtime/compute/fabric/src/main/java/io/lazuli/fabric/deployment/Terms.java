package io.lazuli.fabric.deployment;

import io.lazuli.host.Tenancy;
import java.util.Optional;

/**
 * The conditions of a request to a deployment.
 *
 * @param project the request is refused if another one has the name
 * @param revision for which the change was admitted; it is made to no other
 * @param tenancy of a deployment that the request creates
 */
public record Terms(Optional<String> project, Optional<Long> revision, Tenancy tenancy) {

    public static final Terms NONE = within(Optional.empty());

    public static Terms within(Optional<String> project) {
        return new Terms(project, Optional.empty(), Tenancy.DEFAULT);
    }

    public Terms at(long admittedRevision, Tenancy ofNew) {
        return new Terms(project, Optional.of(admittedRevision), ofNew);
    }
}
