package io.lazuli.storage.service.routes;

import io.lazuli.admin.AdminErrors;
import io.lazuli.admin.Answer;
import io.lazuli.admin.Parameters;
import io.lazuli.admin.access.ConsoleOrigin;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.security.BlobSas;
import io.lazuli.security.ConnectionString;
import io.lazuli.security.PercentCoding;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.lazuli.storage.service.manage.AccountOperations;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** What leads users to the storage services themselves: links to blobs that expire, and connection strings. Both use key 1. */
public final class LinkRoutes {

    static final long MAX_SECONDS = TimeUnit.DAYS.toSeconds(366);

    private static final int MAX_BLOB_CHARS = 1_024;
    private static final Pattern CONTAINER = Pattern.compile("\\$[a-z]{1,62}|(?=.{3,63}$)[a-z0-9]+(-[a-z0-9]+)*");
    private static final Pattern DOT_SEGMENT = Pattern.compile("(^|/)\\.\\.?(/|$)");

    private final AccountOperations accounts;
    private final ConsoleSetup setup;

    public LinkRoutes(AccountOperations accounts, ConsoleSetup setup) {
        this.accounts = accounts;
        this.setup = setup;
    }

    /** A shared access signature that reads one blob. */
    public CompletionStage<Answer> link(RoutingContext request) {
        String account = Parameters.account(request.pathParam("account"));
        JsonObject body = Parameters.body(request);
        if (!(body.getValue("container") instanceof String container) || !CONTAINER.matcher(container).matches()) {
            throw AdminErrors.invalid("'container' must be the name of a container");
        }
        if (!(body.getValue("blob") instanceof String blob) || blob.isEmpty() || blob.length() > MAX_BLOB_CHARS) {
            throw AdminErrors.invalid("'blob' must be a name of 1 to " + MAX_BLOB_CHARS + " characters");
        }
        long seconds = Parameters.number("seconds", String.valueOf(body.getValue("seconds")), 1, MAX_SECONDS);
        Instant end = Instant.ofEpochMilli(setup.clock().epochMillis()).plusSeconds(seconds).truncatedTo(ChronoUnit.SECONDS);
        String url = endpoint(request, StorageService.BLOB, account) + "/" + container + "/" + path(blob);
        return accounts.keys(account).thenApply(keys -> {
            String token = BlobSas.ofBlob(end.toString(), container, blob, "r").token(account, SigningKey.ofBase64(keys.key1()));
            return Answer.ok(new JsonObject().put("url", url + "?" + token).put("expiresAtMillis", end.toEpochMilli()));
        });
    }

    public CompletionStage<Answer> connectionString(RoutingContext request) {
        String account = Parameters.account(request.pathParam("account"));
        Optional<URI> blobs = Optional.of(endpoint(request, StorageService.BLOB, account));
        Optional<URI> queues = Optional.of(endpoint(request, StorageService.QUEUE, account));
        Optional<URI> tables = Optional.of(endpoint(request, StorageService.TABLE, account));
        return accounts.keys(account).thenApply(keys -> Answer.ok(new JsonObject()
                .put("connectionString", new ConnectionString(account, keys.key1(), blobs, queues, tables).text())));
    }

    /** Slashes stay readable, unless a client would take a part of the name for {@code .} or {@code ..} and drop it. */
    private static String path(String blob) {
        String encoded = PercentCoding.encode(blob);
        return DOT_SEGMENT.matcher(blob).find() ? encoded : encoded.replace("%2F", "/");
    }

    /** The host by which the client has reached this node leads to its front ends too. A proxy's host does not. */
    private URI endpoint(RoutingContext request, StorageService service, String account) {
        if (setup.publicUrls().containsKey(service)) {
            return URI.create(setup.publicUrls().get(service) + "/" + account);
        }
        ConsoleOrigin origin = ConsoleOrigin.of(request.request());
        String host = origin.proxied() ? setup.announcedHost() : origin.host();
        return ConnectionString.endpoint(account, host, setup.ports().get(service));
    }
}
