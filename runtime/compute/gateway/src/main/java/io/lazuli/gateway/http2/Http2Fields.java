package io.lazuli.gateway.http2;

import io.lazuli.gateway.http.ForwardedHeaders;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** Converts between the fields of HTTP/2 and the headers that the rest of the gateway works with. */
public final class Http2Fields {

    private static final int FIELD_OVERHEAD_BYTES = 32;
    private static final AsciiString REQUEST_ID = ForwardedHeaders.REQUEST_ID.toLowerCase();
    /** An id never repeats. The size of a compressed secret would tell a sender on the same connection if it has guessed it. */
    private static final Set<AsciiString> NEVER_INDEXED =
            Set.of(REQUEST_ID, HttpHeaderNames.AUTHORIZATION, HttpHeaderNames.COOKIE, HttpHeaderNames.SET_COOKIE);

    private Http2Fields() {}

    /** Returns empty fields, which check nothing. */
    public static Http2Headers newFields() {
        return new DefaultHttp2Headers(false);
    }

    public static Http2Headers ofAnswer(HttpResponse head) {
        return add(head.headers(), newFields().status(head.status().codeAsText()));
    }

    /** Adds the headers with names in lower case and trimmed values. It omits {@code Host}, {@code TE} and connection headers. */
    public static Http2Headers add(HttpHeaders headers, Http2Headers to) {
        for (Iterator<Map.Entry<CharSequence, CharSequence>> all = headers.iteratorCharSequence(); all.hasNext(); ) {
            Map.Entry<CharSequence, CharSequence> header = all.next();
            AsciiString name = AsciiString.of(header.getKey()).toLowerCase();
            if (!HttpHeaderValidationUtil.isConnectionHeader(name, false) && !HttpHeaderNames.HOST.equals(name)) {
                to.add(name, trimmed(header.getValue()));
            }
        }
        return to;
    }

    /**
     * Returns all fields but the pseudo-headers, with the cookies joined.
     *
     * @throws IllegalArgumentException if HTTP/1 does not allow a name or a value, such as one with a line break
     */
    public static HttpHeaders headersOf(Http2Headers fields) {
        HttpHeaders headers = new DefaultHttpHeaders();
        StringJoiner cookies = null;
        for (Map.Entry<CharSequence, CharSequence> field : fields) {
            if (HttpHeaderNames.COOKIE.contentEquals(field.getKey())) {
                cookies = (cookies == null ? new StringJoiner("; ") : cookies).add(trimmed(field.getValue()));
            } else if (!Http2Headers.PseudoHeaderName.hasPseudoHeaderFormat(field.getKey())) {
                headers.add(field.getKey(), trimmed(field.getValue()));
            }
        }
        return cookies == null ? headers : headers.add(HttpHeaderNames.COOKIE, cookies.toString());
    }

    /** Returns the size that SETTINGS_MAX_HEADER_LIST_SIZE limits. */
    public static long listBytes(Http2Headers fields) {
        long bytes = 0;
        for (Map.Entry<CharSequence, CharSequence> field : fields) {
            bytes += field.getKey().length() + field.getValue().length() + FIELD_OVERHEAD_BYTES;
        }
        return bytes;
    }

    static boolean isNeverIndexed(CharSequence name) {
        return NEVER_INDEXED.contains(AsciiString.of(name));
    }

    /** Netty's own method also takes control characters and bytes above 127 for white space. */
    private static CharSequence trimmed(CharSequence value) {
        int start = 0;
        int end = value.length();
        while (start < end && isBlank(value.charAt(start))) {
            start++;
        }
        while (start < end && isBlank(value.charAt(end - 1))) {
            end--;
        }
        return end - start == value.length() ? value : value.subSequence(start, end);
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t';
    }
}
