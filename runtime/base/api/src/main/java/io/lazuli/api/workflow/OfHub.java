package io.lazuli.api.workflow;

import io.lazuli.api.InPath;
import io.lazuli.api.Name;
import io.lazuli.api.Named;

/** A request that names nothing but a hub. */
public record OfHub(@InPath @Named(Name.ACCOUNT) String account, @InPath String hub) {}
