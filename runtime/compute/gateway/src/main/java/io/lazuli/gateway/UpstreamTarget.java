package io.lazuli.gateway;

import io.lazuli.gateway.routing.Upstream;

/**
 * One HTTP server of an instance. Each has its own kept connections, while the instance counts the requests of all.
 *
 * @param endpoint empty for the role's own port
 */
record UpstreamTarget(Upstream upstream, String endpoint) {}
