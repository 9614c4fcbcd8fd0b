package io.lazuli.database.query;

import io.lazuli.api.Routes;
import io.lazuli.api.database.SessionApi;
import io.lazuli.database.routes.DatabaseOperations.Named;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** What the API does with the sessions of SQL databases. */
public record SessionRoutes(Operations operations, Executor waiting) {

    /** The methods block for some seconds at most, and refuse as those of {@link Queries} do. */
    public interface Operations {
        SessionApi.Sessions list(Named database);

        SessionApi.Ended end(Named database, SessionApi.End session);
    }

    public void addTo(Routes routes) {
        routes.serve(SessionApi.LIST, (request, call) -> CompletableFuture.supplyAsync(
                () -> operations.list(new Named(request.database(), call.admittedIn())), waiting));
        routes.serve(SessionApi.END, (request, call) -> CompletableFuture.supplyAsync(() -> {
            SessionApi.Ended ended = operations.end(new Named(request.database(), call.admittedIn()), request);
            call.note(ended.login() + " on " + ended.node());
            return ended;
        }, waiting));
    }
}
