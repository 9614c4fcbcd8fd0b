package io.lazuli.vault.secrets;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.secret.SecretApi;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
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
        routes.serve(SecretApi.CREATE, (request, call) -> inProject(call, project -> {
            List<String> created = secrets.create(project, checked(request.body().values()));
            call.note(created.isEmpty() ? "unchanged" : String.join(", ", created));
            return new SecretApi.Created(created);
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

    private static SortedMap<String, String> checked(Map<String, String> values) {
        if (values == null || values.size() > SecretIndex.MAX_SECRETS || values.values().stream().anyMatch(Objects::isNull)) {
            throw ApiException.invalid("'values' has at most " + SecretIndex.MAX_SECRETS + " texts by their names");
        }
        SortedMap<String, String> checked = new TreeMap<>();
        values.forEach((name, value) -> checked.put(SecretApi.checkedName(name), SecretApi.checkedValue(value)));
        return checked;
    }

    private <T> CompletionStage<T> inProject(Call call, Function<String, T> work) {
        String project = call.project().orElse(Resource.DEFAULT_PROJECT);
        return CompletableFuture.supplyAsync(() -> work.apply(project), waiting);
    }
}
