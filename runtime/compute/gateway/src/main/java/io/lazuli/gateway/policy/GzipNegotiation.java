package io.lazuli.gateway.policy;

import io.lazuli.gateway.http.RequestHead;
import io.lazuli.spec.web.AcceptEncoding;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.regex.Pattern;

/** Decides whether the answer to one request is compressed, and keeps its headers and validators right. */
public final class GzipNegotiation {

    private static final String GZIP = "gzip";
    private static final int MIN_BYTES = 256;
    /** Ends the ETag of a compressed answer. A weak ETag would fail {@code If-Match}. */
    private static final String TAG_END = "-lazuli-gzip\"";
    private static final Pattern TEXT = Pattern.compile("(?i)(text/(?!event-stream)[^;]+|[^;]+\\+(json|xml)"
            + "|application/(x-)?(json|ndjson|jsonl|xml|javascript|ecmascript|yaml|wasm))\\s*(;.*)?");
    /** Each of these describes the bytes as the role has sent them. */
    private static final List<String> BOUND_TO_BYTES = List.of(
            "Content-Encoding", "Content-MD5", "Content-Digest", "Repr-Digest", "Digest", "Signature");

    private final boolean allowed;
    private final String cachedTags;

    /** Gives the request's conditions the role's own ETags. {@code If-Range} keeps ours, so that it gets a whole answer. */
    public GzipNegotiation(RequestHead request) {
        HttpHeaders headers = request.headers();
        boolean accepted = AcceptEncoding.accepts(joined(headers, HttpHeaderNames.ACCEPT_ENCODING), GZIP);
        allowed = accepted && !request.http10() && !headers.contains(HttpHeaderNames.RANGE) && !forbidsTransform(headers)
                && !(hasCredentials(request) && isCausedByAnotherSite(request));
        cachedTags = accepted ? restoreTags(headers, "If-None-Match") : "";
        restoreTags(headers, "If-Match");
    }

    /** Returns the tags as they came. */
    private static String restoreTags(HttpHeaders request, String name) {
        String tags = joined(request, name);
        if (tags.contains(TAG_END)) {
            request.set(name, tags.replace(TAG_END, "\""));
        }
        return tags;
    }

    private static boolean hasCredentials(RequestHead request) {
        return request.headers().contains(HttpHeaderNames.COOKIE) || !request.ownCookies().isEmpty()
                || request.headers().contains(HttpHeaderNames.AUTHORIZATION);
    }

    /** Such a site could guess a secret of the page by the sizes of answers (BREACH). Sibling hosts count as others. */
    private static boolean isCausedByAnotherSite(RequestHead request) {
        HttpHeaders headers = request.headers();
        String site = headers.get("Sec-Fetch-Site");
        if (site != null) {
            return !site.equals("same-origin") && !site.equals("none");
        }
        String source = headers.get(HttpHeaderNames.ORIGIN, headers.get(HttpHeaderNames.REFERER, ""));
        String[] parts = source.split("/", 4);
        return !source.isEmpty() && (parts.length < 3 || !parts[2].equalsIgnoreCase(request.target().authority()));
    }

    /** Adds what caches need to a final head. Returns whether its body should be compressed. */
    public boolean negotiate(HttpResponse answer) {
        HttpHeaders headers = answer.headers();
        if (answer.status().equals(HttpResponseStatus.NOT_MODIFIED)) {
            revalidate(headers);
            return false;
        }
        if (!TEXT.matcher(headers.get(HttpHeaderNames.CONTENT_TYPE, "")).matches() || forbidsTransform(headers)
                || BOUND_TO_BYTES.stream().anyMatch(headers::contains)) {
            return false;
        }
        vary(headers);
        return allowed && !headers.contains(HttpHeaderNames.CONTENT_RANGE)
                && !answer.status().equals(HttpResponseStatus.NO_CONTENT)
                && !answer.status().equals(HttpResponseStatus.RESET_CONTENT)
                && headers.getInt(HttpHeaderNames.CONTENT_LENGTH, MIN_BYTES) >= MIN_BYTES;
    }

    /** The headers of a 304 replace those that the cache has. So it gets no {@code Vary} that could hide the role's own. */
    private void revalidate(HttpHeaders answer) {
        String tag = compressedTag(answer);
        if (!tag.isEmpty() && cachedTags.contains(tag.substring(tag.indexOf('"')))) {
            answer.set("ETag", tag).remove(HttpHeaderNames.CONTENT_LENGTH).remove(HttpHeaderNames.ACCEPT_RANGES);
        }
        if (answer.contains(HttpHeaderNames.VARY)) {
            vary(answer);
        }
    }

    public static void markCompressed(HttpHeaders answer) {
        String tag = compressedTag(answer);
        answer.remove(HttpHeaderNames.CONTENT_LENGTH).remove(HttpHeaderNames.ACCEPT_RANGES).add("Content-Encoding", GZIP);
        if (!tag.isEmpty()) {
            answer.set("ETag", tag);
        }
    }

    /** It is empty unless the answer has an ETag in quotation marks. */
    private static String compressedTag(HttpHeaders answer) {
        String tag = answer.get(HttpHeaderNames.ETAG, "");
        return tag.endsWith("\"") ? tag.substring(0, tag.length() - 1) + TAG_END : "";
    }

    private static void vary(HttpHeaders answer) {
        String names = joined(answer, HttpHeaderNames.VARY);
        if (!names.equals("*") && !answer.containsValue(HttpHeaderNames.VARY, HttpHeaderNames.ACCEPT_ENCODING, true)) {
            answer.set("Vary", (names.isEmpty() ? "" : names + ", ") + "Accept-Encoding");
        }
    }

    private static boolean forbidsTransform(HttpHeaders headers) {
        return headers.containsValue(HttpHeaderNames.CACHE_CONTROL, "no-transform", true);
    }

    private static String joined(HttpHeaders headers, CharSequence name) {
        return String.join(", ", headers.getAll(name));
    }
}
