package io.lazuli.gateway.tcp;

/** The keys below {@code lazuli.gateway.tcp}, which {@code reference.conf} explains. */
public record PortLimits(int connections, int perPort, int perClient, int perProject, long halfClosedNanos) {}
