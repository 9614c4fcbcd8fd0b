package io.lazuli.fleet.settings;

import io.lazuli.api.ApiException;
import io.lazuli.api.Routes;
import io.lazuli.api.fleet.SettingsApi;
import io.lazuli.api.fleet.SettingsApi.CloudSettings;
import io.lazuli.api.fleet.SettingsApi.SettingsChange;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the API does with the cloud's settings. */
public record SettingsRoutes(Operations settings, Executor waiting) {

    /** The methods block, and refuse with an {@link ApiException}. */
    public interface Operations {

        CloudSettings list();

        CloudSettings change(SettingsChange change);
    }

    public void addTo(Routes routes) {
        routes.serve(SettingsApi.LIST, request -> CompletableFuture.supplyAsync(settings::list, waiting));
        routes.serve(SettingsApi.CHANGE, (request, call) -> CompletableFuture.supplyAsync(() -> {
            SettingsChange change = request.change();
            CloudSettings changed = settings.change(change);
            // Only accepted keys are noted. A refused one may be a secret in the wrong place.
            call.note(Stream.concat(change.set().keySet().stream().map("sets "::concat),
                    change.unset().stream().map("unsets "::concat)).sorted().collect(Collectors.joining(", ")));
            return changed;
        }, waiting));
    }
}
