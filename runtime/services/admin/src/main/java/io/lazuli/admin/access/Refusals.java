package io.lazuli.admin.access;

import io.lazuli.service.Samples;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** Counts the requests that a node has refused. Any thread. */
public final class Refusals {

    private static final Map<Integer, String> REASONS = Map.of(401, "unauthenticated", 403, "forbidden", 429, "throttled");

    private final Map<Integer, LongAdder> counts =
            REASONS.keySet().stream().collect(Collectors.toUnmodifiableMap(status -> status, status -> new LongAdder()));

    void count(int status) {
        counts.get(status).increment();
    }

    public void addTo(Samples samples) {
        REASONS.forEach((status, reason) -> samples.counter("lazuli.admin.refusals",
                "Management requests that were refused for their token or rights", counts.get(status).sum(), "reason", reason));
    }
}
