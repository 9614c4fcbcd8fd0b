package io.lazuli.storage.protocol.http;

import io.vertx.core.http.HttpServerRequest;
import java.util.function.Predicate;

/**
 * What the service that owns a port puts before its protocol.
 *
 * @param shared whether other processes may listen on the same port
 * @param answers tells whether it has answered a request itself. That must be the last of its connection
 */
public record Entrance(boolean shared, Predicate<HttpServerRequest> answers) {

    static final Entrance DIRECT = new Entrance(false, request -> false);
}
