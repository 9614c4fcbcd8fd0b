package io.lazuli.gateway.http;

import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * An answer of the gateway itself. Unless its headers say otherwise it is plain text, so nothing in it can be taken for markup.
 *
 * @param headers beside the usual ones, or in their place
 */
public record Page(HttpResponseStatus status, String text, Map<String, String> headers) {

    public Page(HttpResponseStatus status, String text) {
        this(status, text, Map.of());
    }

    /** The client repeats its request there, with its method and body. */
    public static Page redirect(String location) {
        return new Page(HttpResponseStatus.PERMANENT_REDIRECT, "This gateway requires HTTPS.\n").with("Location", location);
    }

    public static Page error(HttpResponseStatus status, String explanation) {
        return new Page(status, status + "\n\n" + explanation + "\n");
    }

    public static Page bodyTooLarge(long maxBytes) {
        return error(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, "The body of a request has at most " + maxBytes + " bytes.");
    }

    public Page with(String header, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(header, value);
        return new Page(status, text, more);
    }

    public byte[] body() {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public HttpResponse head() {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
        head.headers()
                .add("Content-Type", "text/plain; charset=utf-8")
                .addInt("Content-Length", body().length)
                .add("X-Content-Type-Options", "nosniff")
                .add("Cache-Control", "no-store");
        if (status.equals(HttpResponseStatus.SERVICE_UNAVAILABLE)) {
            head.headers().add("Retry-After", "1");
        }
        headers.forEach(head.headers()::set);
        return head;
    }
}
