package io.lazuli.api.storage;

import io.lazuli.api.InPath;
import io.lazuli.api.Name;
import io.lazuli.api.Named;

/** A request that names nothing but an account. */
public record OfAccount(@InPath @Named(Name.ACCOUNT) String account) {}
