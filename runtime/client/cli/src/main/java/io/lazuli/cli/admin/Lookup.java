package io.lazuli.cli.admin;

import io.lazuli.api.Endpoint;
import io.lazuli.cli.terminal.CliException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A request about something that may not be there, or on a route that a node of an earlier release lacks. */
public final class Lookup {

    private Lookup() {}

    /** As {@link #found}, and again while no node answers. */
    public static <Q extends Record, R> Optional<R> find(AdminClient admin, Endpoint<Q, R> endpoint, Q request) {
        return found(() -> Patience.patiently(() -> admin.call(endpoint, request)));
    }

    /** Empty if the cloud lacks the thing or the route. */
    public static <R> Optional<R> found(Supplier<R> request) {
        return unless(refusal -> refusal.status() == HttpURLConnection.HTTP_NOT_FOUND, request);
    }

    /** Empty if the cloud lacks the route. */
    public static <R> Optional<R> ifSupported(Supplier<R> request) {
        return unless(AdminException::isUnknownRoute, request);
    }

    /** Advises an upgrade if the cloud lacks the route. @param lack completes "the cloud's version of Lazuli ..." */
    public static <R> R requireSupport(String lack, Supplier<R> request) {
        return ifSupported(request)
                .orElseThrow(() -> new CliException("the cloud's version of Lazuli " + lack + "; upgrade it first"));
    }

    /** Empty if the cloud refuses with this code. */
    public static <R> Optional<R> unless(String code, Supplier<R> request) {
        return unless(refusal -> refusal.code().equals(code), request);
    }

    /** Empty if the cloud refuses in the expected way. Any other refusal is thrown. */
    public static <R> Optional<R> unless(Predicate<AdminException> expected, Supplier<R> request) {
        try {
            return Optional.of(request.get());
        } catch (AdminException e) {
            if (!expected.test(e)) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
