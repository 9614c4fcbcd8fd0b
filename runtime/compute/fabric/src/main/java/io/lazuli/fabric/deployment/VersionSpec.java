package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.Overrides;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;

/**
 * What somebody wants a deployment to run.
 *
 * @param roles those of the package, with the overrides applied
 */
public record VersionSpec(String packageDigest, List<RoleSpec> roles, Overrides overrides) {

    public VersionSpec {
        roles = List.copyOf(roles);
    }
}
