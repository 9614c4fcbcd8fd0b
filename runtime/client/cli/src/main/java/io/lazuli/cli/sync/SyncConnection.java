package io.lazuli.cli.sync;

import io.lazuli.api.access.AccessApi;
import io.lazuli.api.storage.AccountApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.blob.BlobRoute;
import io.lazuli.cli.context.StorageLogin;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.storage.client.Credential;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.sync.remote.Access;
import io.lazuli.sync.remote.RemoteLocation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The location, endpoints and credential of a folder's container. */
record SyncConnection(RemoteLocation location, Access access, Signer signer) {

    private static final Duration ADDRESS_TIMEOUT = Duration.ofSeconds(5);

    /** The kind of credential that authorizes the requests. */
    sealed interface Signer {}

    record ByLink() implements Signer {}

    record ByUser() implements Signer {}

    /** With the account's key, or else through the management API. */
    record ByToken(BlobRoute route) implements Signer {}

    /** A signed-in user with a data role on the container uses that. All others go as {@code lazuli blob} does. */
    static SyncConnection toContainer(Folder folder, AdminClient admin, Optional<StorageLogin> login) {
        String container = RemoteLocation.of("", folder.target()).container();
        Optional<String> named = Optional.of(folder.account()).filter(account -> !account.isEmpty());
        if (login.isPresent()) {
            AccessApi.Identity who = admin.call(AccessApi.WHOAMI);
            List<String> accounts = who.grants().stream().filter(grant -> grant.role().startsWith("blob-data-"))
                    .map(grant -> grant.scope().split("/")).filter(scope -> scope.length == 2 || scope[3].equals(container))
                    .map(scope -> scope[1]).filter(account -> named.map(account::equals).orElse(true)).distinct().toList();
            if (accounts.size() > 1) {
                throw new IllegalArgumentException(
                        "you have roles in " + String.join(" and ", accounts) + "; name one with --account");
            }
            if (accounts.size() == 1) {
                login.get().token();
                RemoteLocation location = RemoteLocation.of(accounts.getFirst(), folder.target());
                return of(location, addresses(admin).map(url -> url + location.account()), login.get(), admin, new ByUser());
            }
            if (who.grants().stream().noneMatch(grant -> List.of("owner", "operator").contains(grant.role()))) {
                throw new IllegalArgumentException("you have no role on the container " + container + "; an owner gives one with "
                        + "'lazuli grant " + who.principal() + " blob-data-contributor --scope account/" + named.orElse("ACCOUNT")
                        + "/container/" + container + "'");
            }
        }
        BlobRoute route = BlobRoute.find(admin, named);
        return of(RemoteLocation.of(route.account(), folder.target()), route.endpoints().stream(),
                route.key().map(key -> Credential.blobKey(route.account(), key))
                        .orElseGet(() -> BlobRoute.proxyCredential(admin)), admin, new ByToken(route));
    }

    private static SyncConnection of(
            RemoteLocation location, Stream<String> accountUrls, Credential credential, AdminClient admin, Signer signer) {
        List<String> urls = accountUrls.map(url -> url + "/" + location.container()).toList();
        return new SyncConnection(location, new Access(urls, new RetryableCredential(credential), admin.trust(), ""), signer);
    }

    /** Returns the blob endpoints of the nodes that answer now. */
    private static Stream<String> addresses(AdminClient admin) {
        List<String> urls = new ArrayList<>();
        RuntimeException failure = null;
        for (String node : admin.endpoints()) {
            try {
                urls.add(admin.onlyAt(node).impatient(ADDRESS_TIMEOUT).call(AccountApi.BLOB_ADDRESS).url());
            } catch (AdminException e) {
                failure = e.status() == HttpURLConnection.HTTP_NOT_FOUND
                        ? new IllegalArgumentException("sync works once all nodes of the cloud are upgraded") : e;
            } catch (CliException e) {
                failure = e;
            }
        }
        if (urls.isEmpty()) {
            throw failure;
        }
        return urls.stream().distinct();
    }

    /** A sign-in that gives no token now fails one request, and not the whole run. */
    private record RetryableCredential(Credential credential) implements Credential {

        @Override
        public Signed sign(String method, URI uri, Map<String, String> headers) {
            try {
                return credential.sign(method, uri, headers);
            } catch (CliException | AdminException e) {
                throw new UncheckedIOException(new IOException(e.getMessage(), e));
            }
        }

        @Override
        public boolean learnsFrom(StorageAnswer answer) {
            return credential.learnsFrom(answer);
        }
    }
}
