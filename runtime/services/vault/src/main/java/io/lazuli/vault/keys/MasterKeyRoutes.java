package io.lazuli.vault.keys;

import io.lazuli.api.ApiException;
import io.lazuli.api.Routes;
import io.lazuli.api.keys.MasterKeyApi;
import io.lazuli.api.keys.MasterKeyApi.MasterKeyState;
import io.lazuli.service.keys.KeyringException;
import java.util.concurrent.CompletionStage;

/** What the API does with the master key. */
public record MasterKeyRoutes(MasterKeyRoutes.Operations keys) {

    /** Stages fail with an {@link ApiException} or a {@link KeyringException}. */
    public interface Operations {

        CompletionStage<MasterKeyState> state();

        CompletionStage<MasterKeyState> change(String to, boolean lost);
    }

    public void addTo(Routes routes) {
        routes.serve(MasterKeyApi.STATE, request -> keys.state());
        routes.serve(MasterKeyApi.CHANGE, (request, call) -> {
            call.note(request.lost() ? "gives up a lost key" : "");
            return keys.change(request.to(), request.lost());
        });
        routes.explain(KeyringException.class, refused -> switch (refused.reason()) {
            case NOT_YET -> new ApiException(503, "Unavailable", refused.getMessage());
            case MISSING -> new ApiException(409, "MasterKeyMissing", refused.getMessage());
            case LOST -> new ApiException(409, "MasterKeyLost", refused.getMessage());
        });
    }
}
