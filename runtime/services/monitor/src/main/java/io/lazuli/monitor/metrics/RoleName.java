package io.lazuli.monitor.metrics;

import java.util.stream.Stream;

/** The labels of a role. */
record RoleName(String deployment, String role) {

    static final RoleName OTHER = new RoleName(Busiest.OTHER, Busiest.OTHER);

    /** Names and values by turns. */
    String[] labels(String... more) {
        return Stream.concat(Stream.of("deployment", deployment, "role", role), Stream.of(more)).toArray(String[]::new);
    }
}
