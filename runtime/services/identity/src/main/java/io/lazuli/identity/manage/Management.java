package io.lazuli.identity.manage;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Routes;
import io.lazuli.identity.outside.ProviderException;
import io.lazuli.identity.token.IdentityExecutor;
import io.lazuli.kernel.Failures;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Runs the work of management routes, and explains its failures. */
public final class Management {

    /** The server of the management API limits its requests too. */
    private static final int MAX_AT_ONCE = 1_024;

    private final IdentityExecutor executor = new IdentityExecutor("requests of identities", MAX_AT_ONCE);

    public <T> CompletionStage<T> run(Supplier<T> blocking) {
        return executor.start(blocking).exceptionally(failure -> {
            throw switch (Failures.cause(failure)) {
                case ApiException known -> known;
                case ProviderException away -> new ApiException(400, "ProviderUnusable", away.getMessage());
                default -> new ApiException(503, "Unavailable", IdentityExecutor.explained(failure).getMessage());
            };
        });
    }

    public <Q extends Record, R> void serve(Routes routes, Endpoint<Q, R> endpoint, BiFunction<Q, Call, R> blocking) {
        routes.serve(endpoint, (request, call) -> run(() -> blocking.apply(request, call)));
    }
}
