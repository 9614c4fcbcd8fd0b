package io.lazuli.storage.service.routes;

import io.lazuli.api.ApiJson;
import io.lazuli.api.Call;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.View;
import io.lazuli.api.storage.AccountApi;
import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.storage.service.manage.AccountOperations;
import io.lazuli.storage.service.manage.AccountOperations.AccountChange;
import io.lazuli.storage.service.manage.AccountOperations.AccountInfo;
import io.lazuli.storage.service.manage.BlobSettingsOperations;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** What the API does with storage accounts. Keys are in answers and nowhere else. */
public record AccountRoutes(AccountOperations accounts, BlobSettingsOperations blobs) {

    private static final int FILTERED_PAGE = 500;

    public void addTo(Routes routes) {
        routes.serve(AccountApi.LIST, (request, call) -> routes.view(call)
                .thenCompose(view -> list(view, request.marker(), request.maxResults(), new ArrayList<>())));
        routes.serve(AccountApi.CREATE, (request, call) -> call.admittedIn().or(call::project).map(accounts::in).orElse(accounts)
                .create(request.account(), call.attempt()).thenApply(AccountRoutes::changed));
        routes.serve(AccountApi.DELETE,
                (request, call) -> admitted(accounts, call).delete(request.account()).thenApply(AccountRoutes::changed));
        routes.serve(AccountApi.KEYS, (request, call) -> admitted(accounts, call).keys(request.account())
                .thenApply(keys ->
                        new AccountApi.Keys(keys.account(), keys.key1(), keys.key2().orElse(null), keys.off() ? true : null)));
        routes.serve(AccountApi.KEYS_OFF, (request, call) ->
                admitted(accounts, call).switchKeys(request.account(), true).thenApply(AccountRoutes::changed));
        routes.serve(AccountApi.KEYS_ON, (request, call) ->
                admitted(accounts, call).switchKeys(request.account(), false).thenApply(AccountRoutes::changed));
        routes.serve(AccountApi.ROLL_KEY, (request, call) ->
                admitted(accounts, call).rollKey(request.account(), request.key()).thenApply(AccountRoutes::changed));
        routes.serve(AccountApi.BLOB_SETTINGS,
                request -> blobs.blobSettings(request.account()).thenApply(AccountRoutes::settings));
        routes.serve(AccountApi.SET_BLOB_SETTINGS, (request, call) -> fenced(call, request.account(), () -> blobs.setBlobSettings(
                request.account(), Optional.ofNullable(request.versioning()),
                Optional.ofNullable(request.containerRetentionDays()))
                .thenApply(AccountRoutes::settings)));
        routes.serve(AccountApi.LIFECYCLE, request -> blobs.lifecycle(request.account()).thenApply(ApiJson::tree));
        routes.serve(AccountApi.SET_LIFECYCLE, (request, call) -> fenced(call, request.account(),
                () -> blobs.setLifecycle(request.account(), utf8(request.policy())).thenApply(ApiJson::tree)));
        routes.serve(AccountApi.CLEAR_LIFECYCLE, (request, call) -> fenced(call, request.account(),
                () -> blobs.clearLifecycle(request.account()).thenApply(ApiJson::tree)));
    }

    /** The accounts of the project in which the request was admitted. */
    static AccountOperations admitted(AccountOperations accounts, Call call) {
        return call.admittedIn().map(accounts::in).orElse(accounts);
    }

    private <T> CompletionStage<T> fenced(Call call, String account, Supplier<CompletionStage<T>> change) {
        return call.admittedIn().isEmpty() ? change.get()
                : admitted(accounts, call).keys(account).thenCompose(own -> change.get());
    }

    /** It reads on until the page is full, so that the marker is the name of an account that the caller sees. */
    private CompletionStage<AccountApi.Accounts> list(View view, String marker, int maxResults, List<AccountApi.Account> seen) {
        return accounts.list(marker, view.seesAll() ? maxResults : FILTERED_PAGE).thenCompose(page -> {
            page.accounts().stream().filter(account -> view.sees(Resource.account(account.name()), account.project()))
                    .map(AccountRoutes::account).forEach(seen::add);
            if (seen.size() > maxResults) {
                return CompletableFuture.completedStage(
                        new AccountApi.Accounts(seen.subList(0, maxResults), seen.get(maxResults).name()));
            }
            return view.seesAll() || page.nextMarker().isEmpty()
                    ? CompletableFuture.completedStage(new AccountApi.Accounts(seen, page.nextMarker().orElse(null)))
                    : list(view, page.nextMarker().get(), maxResults, seen);
        });
    }

    private static byte[] utf8(byte[] text) {
        return TextEncoding.wide(text).isEmpty() ? text : TextEncoding.decode(text).getBytes(StandardCharsets.UTF_8);
    }

    private static AccountApi.Account account(AccountInfo account) {
        return new AccountApi.Account(
                account.name(), account.createdAtMillis(), account.state(), account.project(), account.keysOff() ? true : null);
    }

    private static AccountApi.Changed changed(AccountChange change) {
        AccountInfo account = change.account();
        return new AccountApi.Changed(
                account.name(), account.createdAtMillis(), account.state(), change.unconfirmedNodes().stream().sorted().toList(),
                account.project());
    }

    private static AccountApi.BlobSettings settings(BlobSettingsOperations.BlobSettings settings) {
        return new AccountApi.BlobSettings(settings.versioning(), settings.containerRetentionDays());
    }
}
