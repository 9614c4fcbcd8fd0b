package io.lazuli.cli.deployment;

import static io.lazuli.cli.admin.Patience.patiently;

import io.lazuli.api.Endpoint;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A request about something that may not be there. */
public final class Lookup {

    private Lookup() {}

    /** As {@link #found(Supplier)}, and again while no node answers. */
    public static <Q extends Record, R> Optional<R> find(AdminClient admin, Endpoint<Q, R> endpoint, Q request) {
        return found(() -> patiently(() -> admin.call(endpoint, request)));
    }

    /** Empty if the cloud answers with 404, as a node of an earlier release also does for a route that it lacks. */
    public static <R> Optional<R> found(Supplier<R> request) {
        return found(request, refusal -> refusal.status() == HttpURLConnection.HTTP_NOT_FOUND);
    }

    /** Empty if the cloud's refusal is one that {@code absent} accepts. */
    public static <R> Optional<R> found(Supplier<R> request, Predicate<AdminException> absent) {
        try {
            return Optional.of(request.get());
        } catch (AdminException e) {
            if (!absent.test(e)) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
