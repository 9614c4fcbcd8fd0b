package io.lazuli.storage.service.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Caller;
import io.lazuli.api.PublicAddresses;
import io.lazuli.api.Routes;
import io.lazuli.api.storage.AccountApi;
import io.lazuli.api.storage.OfAccount;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.security.BlobSas;
import io.lazuli.security.ConnectionString;
import io.lazuli.security.DelegatedSas;
import io.lazuli.security.DelegationKey;
import io.lazuli.security.SharedKeyVerifier;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.lazuli.security.identity.Delegations;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Principal;
import io.lazuli.storage.client.BlobPaths;
import io.lazuli.storage.protocol.http.StorageIdentities;
import io.lazuli.storage.service.manage.AccountOperations;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What leads users to the storage services themselves: links to blobs that expire, and connection strings. Both use key 1. While
 * the keys are off, a delegation key signs the links, and those of somebody who has signed in end with that person's rights.
 */
public record LinkRoutes(
        AccountOperations accounts, Supplier<StorageIdentities> identities, Clock clock, PublicAddresses addresses) {

    public void addTo(Routes routes) {
        routes.serve(AccountApi.LINK, (request, call) -> link(call, request.account(),
                new AccountApi.LinkGrant(request.target().container(), request.target().blob(), "r",
                        request.target().seconds())));
        routes.serve(AccountApi.GRANTING_LINK, (request, call) -> link(call, request.account(), request.grant()));
        routes.serve(AccountApi.CONNECTION_STRING, this::connectionString);
        routes.serve(AccountApi.ENDPOINTS, this::endpoints);
        routes.serve(AccountApi.BLOB_ADDRESS, (request, call) -> CompletableFuture.completedStage(
                new AccountApi.BlobAddress(call.storageEndpoint(StorageService.BLOB.label(), "").toString())));
    }

    private CompletionStage<AccountApi.Link> link(Call call, String account, AccountApi.LinkGrant grant) {
        return new LinkRoutes(AccountRoutes.admitted(accounts, call), identities, clock, addresses)
                .link(account, grant, call.storageEndpoint(StorageService.BLOB.label(), account), call.caller());
    }

    /** A URL with a shared access signature. */
    CompletionStage<AccountApi.Link> link(String account, AccountApi.LinkGrant grant, URI blobs, Caller maker) {
        BlobPaths.obstacle(grant.blob()).ifPresent(why -> {
            throw ApiException.invalid(why);
        });
        Instant now = Instant.ofEpochMilli(clock.epochMillis());
        Instant end = now.plusSeconds(grant.seconds()).truncatedTo(ChronoUnit.SECONDS);
        boolean whole = grant.blob().isEmpty();
        String path = "/" + grant.container() + (whole ? "" : "/" + BlobPaths.encode(grant.blob()));
        BlobSas terms = whole ? BlobSas.ofContainer(end.toString(), grant.container(), grant.permissions())
                : BlobSas.ofBlob(end.toString(), grant.container(), grant.blob(), grant.permissions());
        return accounts.keys(account)
                .thenCompose(keys -> keys.off() ? delegated(account, terms, now, end, maker)
                        : CompletableFuture.completedStage(terms.token(account, SigningKey.ofBase64(keys.key1()))))
                .thenApply(token -> new AccountApi.Link(blobs + path + "?" + token, end.toEpochMilli(), addresses
                        .ofAccount(StorageService.BLOB.label(), account).map(root -> root + path + "?" + token).orElse(null)));
    }

    private CompletionStage<String> delegated(String account, BlobSas terms, Instant now, Instant end, Caller maker) {
        if (end.isAfter(now.plus(DelegationKey.MAX_LIFE))) {
            throw ApiException.invalid("the keys of account '" + account + "' are off, so a link lasts "
                    + DelegationKey.MAX_LIFE.toDays() + " days at most");
        }
        Caller.SignIn signIn = maker.signIn().orElse(new Caller.SignIn(Principal.PLATFORM_ID, 0));
        CompletionStage<Delegations.Delegation> begun =
                identities.get().delegations().beginLink(account, signIn.principalId(), signIn.issuedAtMillis());
        return begun.handle((delegation, failure) -> {
            if (failure != null) {
                throw Failures.cause(failure) instanceof IdentityException cause
                        ? new ApiException(503, "Unavailable", cause.getMessage()) : Failures.unchecked(Failures.cause(failure));
            }
            // The key begins early, because the clock of another node may be behind.
            DelegationKey key = DelegationKey.of(delegation.owner().id(), identities.get().tokens().tenantId(),
                    now.minusMillis(SharedKeyVerifier.MAX_CLOCK_SKEW_MILLIS), end, StorageService.BLOB, terms.version());
            return new DelegatedSas(terms, key, "").token(account, delegation.secret());
        });
    }

    private CompletionStage<AccountApi.Connection> connectionString(OfAccount request, Call call) {
        String account = request.account();
        Map<String, String> direct = directUrls(account, call);
        Map<String, String> named = publicUrls(account, direct);
        return AccountRoutes.admitted(accounts, call).keys(account).thenApply(keys -> new AccountApi.Connection(
                textOf(account, keys.key1(), direct), named.equals(direct) ? null : textOf(account, keys.key1(), named)));
    }

    private static String textOf(String account, String key, Map<String, String> urls) {
        Function<StorageService, Optional<URI>> url = service -> Optional.of(URI.create(urls.get(service.label())));
        return new ConnectionString(account, key, url.apply(StorageService.BLOB), url.apply(StorageService.QUEUE),
                url.apply(StorageService.TABLE)).text();
    }

    private static Map<String, String> directUrls(String account, Call call) {
        return Stream.of(StorageService.BLOB, StorageService.QUEUE, StorageService.TABLE).map(StorageService::label)
                .collect(Collectors.toMap(service -> service, service -> call.storageEndpoint(service, account).toString()));
    }

    /** A service without a public address keeps its direct one. */
    private Map<String, String> publicUrls(String account, Map<String, String> direct) {
        Map<String, String> urls = new TreeMap<>(direct);
        urls.replaceAll((service, url) -> addresses.ofAccount(service, account).orElse(url));
        return urls;
    }

    private CompletionStage<AccountApi.Endpoints> endpoints(OfAccount request, Call call) {
        Map<String, String> direct = directUrls(request.account(), call);
        Map<String, String> named = publicUrls(request.account(), direct);
        AccountApi.Endpoints urls = new AccountApi.Endpoints(direct.get(StorageService.BLOB.label()),
                direct.get(StorageService.QUEUE.label()), direct.get(StorageService.TABLE.label()),
                named.equals(direct) ? null : named);
        return AccountRoutes.admitted(accounts, call).keys(request.account()).thenApply(exists -> urls);
    }
}
