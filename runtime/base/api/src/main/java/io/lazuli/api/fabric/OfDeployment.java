package io.lazuli.api.fabric;

import io.lazuli.api.InPath;
import io.lazuli.api.Name;
import io.lazuli.api.Named;

/** A request that names nothing but a deployment. */
public record OfDeployment(@InPath @Named(Name.DEPLOYMENT) String name) {}
