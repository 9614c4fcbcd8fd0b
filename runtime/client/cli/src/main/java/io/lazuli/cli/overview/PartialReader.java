package io.lazuli.cli.overview;

import io.lazuli.api.Endpoint;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.CliException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the parts of an overview. A part that is refused or gets no answer is noted, and the others are still shown. */
final class PartialReader {

    private static final Duration PART_TIMEOUT = Duration.ofSeconds(10);

    private final AdminClient admin;
    private final Set<String> unchecked = new LinkedHashSet<>();
    /** These are not asked again, so that a long list waits only once. */
    private final Set<Endpoint<?, ?>> failing = new HashSet<>();

    PartialReader(AdminClient admin) {
        this.admin = admin.impatient(PART_TIMEOUT);
    }

    /** @param part completes "... cannot be read" */
    <Q extends Record, R> Optional<Reply<R>> read(String part, Endpoint<Q, R> endpoint, Q request) {
        if (failing.contains(endpoint)) {
            return Optional.empty();
        }
        try {
            return Optional.of(admin.ask(endpoint, request));
        } catch (AdminException | CliException e) {
            if (!(e instanceof AdminException refusal) || refusal.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
                failing.add(endpoint);
            }
            unchecked.add(part + " cannot be read: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** It also notes what the cloud could not look at. @param deployment null for all */
    List<Reply<TroubleApi.Trouble>> readTroubles(String deployment) {
        return read("troubles", TroubleApi.LIST, new TroubleApi.ListTroubles(deployment)).map(reply -> {
            unchecked.addAll(reply.value().unchecked());
            if (reply.value().more() > 0) {
                unchecked.add(reply.value().more() + " more troubles were left out");
            }
            return reply.elements(TroubleApi.Troubles::troubles, "troubles");
        }).orElse(List.of());
    }

    /** A sentence for each part that is missing. */
    List<String> unchecked() {
        return List.copyOf(unchecked);
    }
}
