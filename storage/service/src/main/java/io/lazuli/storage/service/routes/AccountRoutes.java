package io.lazuli.storage.service.routes;

import io.lazuli.api.ApiJson;
import io.lazuli.api.Routes;
import io.lazuli.api.storage.AccountApi;
import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.storage.service.manage.AccountOperations;
import io.lazuli.storage.service.manage.AccountOperations.AccountChange;
import io.lazuli.storage.service.manage.AccountOperations.AccountInfo;
import io.lazuli.storage.service.manage.BlobSettingsOperations;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** What the API does with storage accounts. Keys are in answers and nowhere else. */
public record AccountRoutes(AccountOperations accounts, BlobSettingsOperations blobs) {

    public void addTo(Routes routes) {
        routes.serve(AccountApi.LIST, request -> accounts.list(request.marker(), request.maxResults()).thenApply(page ->
                new AccountApi.Accounts(
                        page.accounts().stream().map(AccountRoutes::account).toList(), page.nextMarker().orElse(null))));
        routes.serve(AccountApi.CREATE, request -> accounts.create(request.account()).thenApply(AccountRoutes::changed));
        routes.serve(AccountApi.DELETE, request -> accounts.delete(request.account()).thenApply(AccountRoutes::changed));
        routes.serve(AccountApi.KEYS, request -> accounts.keys(request.account())
                .thenApply(keys -> new AccountApi.Keys(keys.account(), keys.key1(), keys.key2().orElse(null))));
        routes.serve(AccountApi.ROLL_KEY,
                request -> accounts.rollKey(request.account(), request.key()).thenApply(AccountRoutes::changed));
        routes.serve(AccountApi.BLOB_SETTINGS,
                request -> blobs.blobSettings(request.account()).thenApply(AccountRoutes::settings));
        routes.serve(AccountApi.SET_BLOB_SETTINGS, request -> blobs.setBlobSettings(request.account(),
                Optional.ofNullable(request.versioning()), Optional.ofNullable(request.containerRetentionDays()))
                .thenApply(AccountRoutes::settings));
        routes.serve(AccountApi.LIFECYCLE, request -> blobs.lifecycle(request.account()).thenApply(ApiJson::tree));
        routes.serve(AccountApi.SET_LIFECYCLE,
                request -> blobs.setLifecycle(request.account(), utf8(request.policy())).thenApply(ApiJson::tree));
        routes.serve(AccountApi.CLEAR_LIFECYCLE, request -> blobs.clearLifecycle(request.account()).thenApply(ApiJson::tree));
    }

    private static byte[] utf8(byte[] text) {
        return TextEncoding.wide(text).isEmpty() ? text : TextEncoding.decode(text).getBytes(StandardCharsets.UTF_8);
    }

    private static AccountApi.Account account(AccountInfo account) {
        return new AccountApi.Account(account.name(), account.createdAtMillis(), account.state());
    }

    private static AccountApi.Changed changed(AccountChange change) {
        AccountInfo account = change.account();
        return new AccountApi.Changed(
                account.name(), account.createdAtMillis(), account.state(), change.unconfirmedNodes().stream().sorted().toList());
    }

    private static AccountApi.BlobSettings settings(BlobSettingsOperations.BlobSettings settings) {
        return new AccountApi.BlobSettings(settings.versioning(), settings.containerRetentionDays());
    }
}
