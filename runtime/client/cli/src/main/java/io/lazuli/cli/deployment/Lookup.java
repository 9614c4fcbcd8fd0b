package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.Endpoint;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import java.net.HttpURLConnection;
import java.util.Optional;

/** A request about something that may not be there. */
final class Lookup {

    private Lookup() {}

    static <Q extends Record, R> Optional<R> find(AdminClient admin, Endpoint<Q, R> endpoint, Q request) {
        try {
            return Optional.of(patiently(() -> admin.call(endpoint, request)));
        } catch (AdminException e) {
            if (e.status() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
