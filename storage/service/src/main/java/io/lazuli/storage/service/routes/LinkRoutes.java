package io.lazuli.storage.service.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Routes;
import io.lazuli.api.storage.AccountApi;
import io.lazuli.api.storage.OfAccount;
import io.lazuli.kernel.Clock;
import io.lazuli.security.BlobSas;
import io.lazuli.security.ConnectionString;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.lazuli.storage.client.BlobPaths;
import io.lazuli.storage.service.manage.AccountOperations;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** What leads users to the storage services themselves: links to blobs that expire, and connection strings. Both use key 1. */
public record LinkRoutes(AccountOperations accounts, Clock clock) {

    public void addTo(Routes routes) {
        routes.serve(AccountApi.LINK, (request, call) -> new LinkRoutes(AccountRoutes.admitted(accounts, call), clock).link(
                request.account(), request.target(), call.storageEndpoint(StorageService.BLOB.label(), request.account())));
        routes.serve(AccountApi.CONNECTION_STRING, this::connectionString);
        routes.serve(AccountApi.ENDPOINTS, this::endpoints);
    }

    /** A shared access signature that reads one blob. */
    CompletionStage<AccountApi.Link> link(String account, AccountApi.LinkTarget target, URI blobs) {
        BlobPaths.obstacle(target.blob()).ifPresent(why -> {
            throw ApiException.invalid(why);
        });
        Instant end = Instant.ofEpochMilli(clock.epochMillis()).plusSeconds(target.seconds()).truncatedTo(ChronoUnit.SECONDS);
        String url = blobs + "/" + target.container() + "/" + BlobPaths.encode(target.blob());
        return accounts.keys(account).thenApply(keys -> {
            BlobSas signature = BlobSas.ofBlob(end.toString(), target.container(), target.blob(), "r");
            String token = signature.token(account, SigningKey.ofBase64(keys.key1()));
            return new AccountApi.Link(url + "?" + token, end.toEpochMilli());
        });
    }

    private CompletionStage<AccountApi.Connection> connectionString(OfAccount request, Call call) {
        String account = request.account();
        Optional<URI> blobs = Optional.of(call.storageEndpoint(StorageService.BLOB.label(), account));
        Optional<URI> queues = Optional.of(call.storageEndpoint(StorageService.QUEUE.label(), account));
        Optional<URI> tables = Optional.of(call.storageEndpoint(StorageService.TABLE.label(), account));
        return AccountRoutes.admitted(accounts, call).keys(account).thenApply(
                keys -> new AccountApi.Connection(new ConnectionString(account, keys.key1(), blobs, queues, tables).text()));
    }

    private CompletionStage<AccountApi.Endpoints> endpoints(OfAccount request, Call call) {
        Function<StorageService, String> url = service -> call.storageEndpoint(service.label(), request.account()).toString();
        AccountApi.Endpoints urls = new AccountApi.Endpoints(
                url.apply(StorageService.BLOB), url.apply(StorageService.QUEUE), url.apply(StorageService.TABLE));
        return AccountRoutes.admitted(accounts, call).keys(request.account()).thenApply(exists -> urls);
    }
}
