package io.lazuli.vault.secrets;

import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.secret.SecretApi;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** What the API does with secrets. The server has admitted each request in the project that it names. */
public record SecretRoutes(SecretOperations secrets, Executor waiting) {

    public void addTo(Routes routes) {
        routes.serve(SecretApi.LIST, (request, call) -> inProject(call, secrets::list));
        routes.serve(SecretApi.SET, (request, call) -> inProject(call, project -> {
            SecretApi.Stored stored =
                    secrets.set(project, SecretApi.checkedName(request.name()), SecretApi.checkedValue(request.body().value()));
            call.note((stored.changed() ? "version " : "unchanged, version ") + stored.version());
            return stored;
        }));
        routes.serve(SecretApi.REMOVE, (request, call) -> inProject(call, project -> {
            secrets.remove(project, SecretApi.checkedName(request.name()));
            return Empty.INSTANCE;
        }));
        routes.serve(SecretApi.REVEAL, (request, call) -> inProject(call, project -> {
            SecretApi.Revealed revealed = secrets.reveal(project, SecretApi.checkedName(request.name()), request.version());
            call.note("version " + revealed.version());
            return revealed;
        }));
    }

    private <T> CompletionStage<T> inProject(Call call, Function<String, T> work) {
        String project = call.project().orElse(Resource.DEFAULT_PROJECT);
        return CompletableFuture.supplyAsync(() -> work.apply(project), waiting);
    }
}
