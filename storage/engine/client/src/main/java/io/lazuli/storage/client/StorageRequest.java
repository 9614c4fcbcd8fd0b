package io.lazuli.storage.client;

import java.net.http.HttpRequest.BodyPublisher;
import java.util.HashMap;
import java.util.Map;

/**
 * A request to a storage service, not signed yet. It can be sent more than once.
 *
 * @param resource what follows the endpoint: a path that begins with a slash, a query, or both; encoded
 */
public record StorageRequest(String method, String resource, Map<String, String> headers, BodyPublisher body) {

    public StorageRequest {
        headers = Map.copyOf(headers);
    }

    /** Without headers and body. */
    public static StorageRequest of(String method, String resource) {
        return new StorageRequest(method, resource, Map.of(), ArrayBody.EMPTY);
    }

    /** With one more header. */
    public StorageRequest with(String header, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(header, value);
        return new StorageRequest(method, resource, more, body);
    }

    /** With the first bytes of the array as its body. They are not copied. */
    public StorageRequest withBody(byte[] bytes, int lengthBytes) {
        return new StorageRequest(method, resource, headers, new ArrayBody(bytes, lengthBytes));
    }
}
