package io.lazuli.storage.client;

import io.lazuli.kernel.Clock;
import io.lazuli.security.StorageService;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Proves to a storage service who sends a request. Any thread. */
public interface Credential {

    /** The address and the headers with which a request is sent. */
    record Signed(URI uri, Map<String, String> headers) {}

    /**
     * Is called for each try. The headers have {@code Content-Length} if there is a body.
     * An UncheckedIOException fails the try.
     */
    Signed sign(String method, URI uri, Map<String, String> headers);

    /** Whether this answer has taught it something by which the same request may be accepted. */
    default boolean learnsFrom(StorageAnswer answer) {
        return false;
    }

    /** Signs each request with the account's key, which is Base64. It corrects for a machine whose clock is wrong. */
    static Credential sharedKey(StorageService service, String account, String key, Clock machine) {
        return new SharedKeyCredential(service, account, key, machine);
    }

    /** The same for blobs, with this machine's clock. */
    static Credential blobKey(String account, String key) {
        return sharedKey(StorageService.BLOB, account, key, Clock.system());
    }

    /** Sends a bearer token. The supplier is asked for each try, so it can renew the token. */
    static Credential bearer(Supplier<String> token) {
        return (method, uri, headers) -> {
            Map<String, String> authorized = new HashMap<>(headers);
            authorized.put("Authorization", "Bearer " + token.get());
            return new Signed(uri, authorized);
        };
    }

    /** Appends a shared access signature to each query. */
    static Credential signature(Supplier<String> query) {
        return (method, uri, headers) ->
                new Signed(URI.create(uri + (uri.getRawQuery() == null ? "?" : "&") + query.get()), headers);
    }
}
