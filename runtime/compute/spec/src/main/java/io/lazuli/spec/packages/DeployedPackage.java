package io.lazuli.spec.packages;

import io.lazuli.spec.role.RoleSpec;
import java.util.List;

/** A stored package, with its roles as a version of a deployment has them. */
public record DeployedPackage(String digest, List<RoleSpec> roles) {}
