package io.lazuli.monitor.metrics;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The meters of one account or role. Each is registered when it is first used, and all are removed together. Thread-safe. */
final class NamedMeters<M extends Meter> {

    private final MeterRegistry registry;
    private final Function<String, M> register;
    private final Map<String, M> meters = new ConcurrentHashMap<>();
    private boolean removed;

    NamedMeters(MeterRegistry registry, Function<String, M> register) {
        this.registry = registry;
        this.register = register;
    }

    /** The key is one of a fixed set. Empty if they have been removed meanwhile. */
    Optional<M> get(String key) {
        M meter = meters.get(key);
        return meter == null ? add(key) : Optional.of(meter);
    }

    private synchronized Optional<M> add(String key) {
        return removed ? Optional.empty() : Optional.of(meters.computeIfAbsent(key, register));
    }

    synchronized void remove() {
        removed = true;
        meters.values().forEach(registry::remove);
    }
}
