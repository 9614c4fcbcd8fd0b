package io.lazuli.gateway.http2;

import io.lazuli.gateway.http.Refusal;
import io.lazuli.gateway.http.RequestDecoder;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.http.RequestTrailers;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/** Checks the fields of a client's stream, so that an instance that speaks HTTP/1 reads the same request as the gateway. */
public final class StreamRequests {

    private static final int FIELD_SEPARATOR_BYTES = ": ".length();
    private static final AsciiString HOST = AsciiString.cached("Host");
    private static final Set<HttpMethod> METHODS_WITH_BODY = Set.of(HttpMethod.POST, HttpMethod.PUT, HttpMethod.PATCH);

    private StreamRequests() {}

    /** Whether a head that leaves its stream open probably has no body. Some clients end such a request with an empty frame. */
    public static boolean expectsNoBody(Http2Headers fields) {
        CharSequence length = fields.get(HttpHeaderNames.CONTENT_LENGTH);
        return length != null ? AsciiString.contentEquals(length, "0") : !fields.contains(HttpHeaderNames.EXPECT)
                && (hasMethod(fields, HttpMethod.GET) || hasMethod(fields, HttpMethod.HEAD));
    }

    public static boolean hasMethod(Http2Headers fields, HttpMethod method) {
        return method.asciiName().contentEquals(fields.method());
    }

    /** The codec has refused connection headers, and compares the body with its {@code content-length}. */
    public static RequestHead head(Http2Headers fields, boolean hasBody, int maxHeadBytes) throws Refusal {
        HttpMethod method = method(fields);
        String path = method.equals(HttpMethod.CONNECT) ? "/" : path(fields, maxHeadBytes);
        HttpHeaders headers = headersOf(fields);
        CharSequence authority = fields.authority();
        if (authority != null) {
            for (String host : headers.getAll(HOST)) {
                if (!AsciiString.contentEqualsIgnoreCase(host, authority)) {
                    throw Refusal.badRequest("The Host header differs from :authority.");
                }
            }
            if (HttpHeaderValidationUtil.validateValidHeaderValue(authority) >= 0) {
                throw Refusal.badRequest("The :authority is not a name or address with an optional port.");
            }
            headers.set(HOST, authority);
        }
        checkSize(headers, maxHeadBytes);
        if (!headers.contains(HttpHeaderNames.CONTENT_LENGTH)) {
            if (hasBody) {
                headers.set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
            } else if (METHODS_WITH_BODY.contains(method)) {
                headers.set(HttpHeaderNames.CONTENT_LENGTH, HttpHeaderValues.ZERO);
            }
        }
        // This constructor leaves the path to RequestHead, which names what is wrong with it.
        return RequestHead.of(new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, path, headers, false));
    }

    public static HttpHeaders trailers(Http2Headers fields, int maxHeadBytes) throws Refusal {
        HttpHeaders trailers = headersOf(fields);
        checkSize(trailers, maxHeadBytes);
        return RequestTrailers.filtered(trailers);
    }

    private static HttpMethod method(Http2Headers fields) throws Refusal {
        CharSequence name = fields.method();
        if (name == null || name.isEmpty() || HttpHeaderValidationUtil.validateToken(name) >= 0) {
            throw Refusal.badRequest("The :method is missing or not valid HTTP.");
        }
        return HttpMethod.valueOf(name.toString());
    }

    private static String path(Http2Headers fields, int maxHeadBytes) throws Refusal {
        String path = fields.path() == null ? "" : fields.path().toString();
        if (fields.scheme() == null || !(path.startsWith("/") || path.equals("*"))) {
            throw Refusal.badRequest("A request needs a :scheme, and a :path that begins with a slash.");
        }
        if (path.length() > maxHeadBytes) {
            throw new Refusal(HttpResponseStatus.REQUEST_URI_TOO_LONG, "An address has at most " + maxHeadBytes + " bytes.");
        }
        return path;
    }

    private static HttpHeaders headersOf(Http2Headers fields) throws Refusal {
        try {
            return Http2Fields.headersOf(fields);
        } catch (IllegalArgumentException invalid) {
            throw Refusal.badRequest("A header is not valid HTTP.");
        }
    }

    private static void checkSize(HttpHeaders headers, int maxHeadBytes) throws Refusal {
        int bytes = 0;
        for (Iterator<Map.Entry<CharSequence, CharSequence>> all = headers.iteratorCharSequence(); all.hasNext(); ) {
            Map.Entry<CharSequence, CharSequence> header = all.next();
            bytes += header.getKey().length() + FIELD_SEPARATOR_BYTES + header.getValue().length();
        }
        if (bytes > maxHeadBytes || headers.size() > RequestDecoder.MAX_HEADERS) {
            throw new Refusal(HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
                    "A request has at most " + RequestDecoder.MAX_HEADERS + " headers, with " + maxHeadBytes + " bytes in all.");
        }
    }
}
