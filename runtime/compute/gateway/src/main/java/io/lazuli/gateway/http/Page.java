package io.lazuli.gateway.http;

import io.lazuli.spec.packages.PageContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An answer of the gateway itself. Unless its headers say otherwise it is plain text, so nothing in it can be taken for markup.
 *
 * @param headers beside the usual ones, or in their place
 * @param content a deployment's page, which is sent in the place of the text
 */
public record Page(HttpResponseStatus status, String text, Map<String, String> headers, Optional<PageContent> content) {

    public Page(HttpResponseStatus status, String text, Map<String, String> headers) {
        this(status, text, headers, Optional.empty());
    }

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
        return new Page(status, text, more, content);
    }

    public Page withContent(PageContent other) {
        return new Page(status, text, headers, Optional.of(other)).with("Content-Type", other.contentType());
    }

    public byte[] body() {
        return content.map(PageContent::bytes).orElseGet(() -> text.getBytes(StandardCharsets.UTF_8));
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
