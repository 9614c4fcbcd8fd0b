package io.lazuli.storage.client;

import io.lazuli.net.client.DirectHttpClient;
import java.net.HttpURLConnection;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a storage service has answered, with the whole body. */
public final class StorageAnswer {

    private static final Set<Integer> BUSY = Set.of(408, 429, 500, 502, 503, 504);

    private final int status;
    /** The first value of each, by its name in lower case. */
    private final Map<String, String> headers;
    private final byte[] body;

    StorageAnswer(HttpResponse<byte[]> response) {
        this.status = response.statusCode();
        this.headers = new HashMap<>();
        this.body = response.body();
        response.headers().map().forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
    }

    StorageAnswer(DirectHttpClient.Response response) {
        this.status = response.status();
        this.headers = response.headers();
        this.body = response.body();
    }

    public int status() {
        return status;
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
    }

    /** The headers whose names begin so, by the rest of their names. All names are in lower case. */
    Map<String, String> headersAfter(String prefix) {
        Map<String, String> found = new HashMap<>();
        headers.forEach((name, value) -> {
            if (name.startsWith(prefix)) {
                found.put(name.substring(prefix.length()), value);
            }
        });
        return found;
    }

    public byte[] body() {
        return body;
    }

    public boolean isOk() {
        return status / 100 == 2;
    }

    /** Whether the status says that the same request may succeed soon. */
    public boolean isBusy() {
        return BUSY.contains(status);
    }

    /** Also true for a fault that may last longer, such as a full disk. */
    public boolean isFaultOfService() {
        return isBusy() || status >= HttpURLConnection.HTTP_INTERNAL_ERROR;
    }

    /** Azure's name of the error, such as {@code BlobNotFound}. It is empty if the answer has none. */
    public String code() {
        return header("x-ms-error-code").orElse("");
    }

    /** Whether the request was signed with a key of an account that has switched its keys off. */
    public boolean areKeysOff() {
        return code().equals("KeyBasedAuthenticationNotPermitted");
    }

    /** The code for people, or else the status. */
    public String cause() {
        return code().isEmpty() ? "HTTP status " + status : code();
    }
}
