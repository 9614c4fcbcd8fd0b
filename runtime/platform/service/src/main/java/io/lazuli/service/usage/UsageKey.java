package io.lazuli.service.usage;

/** One counter of one owner. See {@link Meter} for resource and variant. */
public record UsageKey(Owner owner, Meter meter, String resource, String variant) {}
