package io.lazuli.service.projects;

import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Measures what counts towards one of the {@link StorageQuotas}. The service that stores it provides the gauge.
 *
 * @param measure gives the use of these projects in the unit of the kind, and may leave out those without any. It blocks
 */
public record StorageGauge(StorageKind kind, Function<Set<String>, Map<String, Long>> measure) {}
