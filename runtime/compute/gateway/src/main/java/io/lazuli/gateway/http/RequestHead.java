package io.lazuli.gateway.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.Set;

/**
 * The checked head of a client's request.
 *
 * @param headers as they go to an instance: without those of the client's connection
 * @param bodyBytes or {@link #CHUNKED}
 * @param ownCookies that {@link OwnCookies} has taken out of the headers
 */
public record RequestHead(
        HttpMethod method, RequestTarget target, HttpHeaders headers, long bodyBytes, boolean http10, boolean keepAlive,
        boolean expectsContinue, boolean webSocket, List<String> ownCookies) {

    public static final long CHUNKED = -1;

    private static final int MAX_METHOD_CHARS = 32;
    private static final AsciiString IDEMPOTENCY_KEY = AsciiString.cached("Idempotency-Key");
    private static final Set<HttpMethod> IDEMPOTENT = Set.of(
            HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS, HttpMethod.TRACE, HttpMethod.PUT, HttpMethod.DELETE);

    /** Takes the request's headers over and changes them. */
    public static RequestHead of(HttpRequest request) throws Refusal {
        checkSyntax(request);
        HttpHeaders headers = request.headers();
        boolean http10 = request.protocolVersion().minorVersion() == 0;
        List<String> hosts = headers.getAll(HttpHeaderNames.HOST);
        if (hosts.size() > 1 || hosts.isEmpty() && !http10) {
            throw Refusal.badRequest("A request has exactly one Host header.");
        }
        String host = hosts.isEmpty() ? "" : hosts.getFirst();
        RequestTarget target = RequestTarget.parse(request.uri(), host);
        long bodyBytes = bodyBytes(request, http10);
        boolean webSocket = !http10 && bodyBytes == 0 && request.method().equals(HttpMethod.GET)
                && HopByHop.upgradesToWebSocket(headers);
        RequestHead head = new RequestHead(
                request.method(), target, headers, bodyBytes, http10, HttpUtil.isKeepAlive(request),
                bodyBytes != 0 && HttpUtil.is100ContinueExpected(request), webSocket, OwnCookies.takeFromRequest(headers));
        HopByHop.replace(headers, head.chunked(), webSocket);
        headers.remove(HttpHeaderNames.EXPECT);
        if (hosts.isEmpty() || !host.equals(target.authority())) {
            headers.set("Host", target.authority());
        }
        return head;
    }

    private static void checkSyntax(HttpRequest request) throws Refusal {
        if (request.decoderResult().isFailure()) {
            throw switch (request.decoderResult().cause()) {
                case TooLongHttpLineException e -> new Refusal(HttpResponseStatus.REQUEST_URI_TOO_LONG, e.getMessage());
                case TooLongHttpHeaderException e ->
                        new Refusal(HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE, e.getMessage());
                default -> Refusal.badRequest("The request line or a header is not valid HTTP.");
            };
        }
        if (request.protocolVersion().majorVersion() != 1) {
            throw new Refusal(HttpResponseStatus.HTTP_VERSION_NOT_SUPPORTED, "This connection speaks HTTP/1.1 and HTTP/1.0.");
        }
        if (request.method().equals(HttpMethod.CONNECT) || request.method().name().length() > MAX_METHOD_CHARS) {
            throw new Refusal(HttpResponseStatus.NOT_IMPLEMENTED, "The gateway does not pass this method on.");
        }
    }

    /** Refuses whatever two servers could read as different lengths. */
    private static long bodyBytes(HttpRequest request, boolean http10) throws Refusal {
        HttpHeaders headers = request.headers();
        if (headers.contains(HttpHeaderNames.SEC_WEBSOCKET_KEY1)) {
            // The decoder assumes a body that no header announces.
            throw Refusal.badRequest("Drafts of the WebSocket protocol are not supported.");
        }
        if (!headers.contains(HttpHeaderNames.TRANSFER_ENCODING)) {
            return HttpUtil.getContentLength(request, 0L);
        }
        if (http10 || headers.contains(HttpHeaderNames.CONTENT_LENGTH) || HopByHop.hasUnknownCoding(headers)) {
            throw Refusal.badRequest("Transfer-Encoding must be 'chunked', in HTTP/1.1, and without a Content-Length.");
        }
        return CHUNKED;
    }

    /** Only for a host under which the gateway serves roles by name. */
    public RequestHead withRoleSecretApart() {
        return new RequestHead(method, target.withRoleSecretApart(), headers, bodyBytes, http10, keepAlive, expectsContinue,
                webSocket, ownCookies);
    }

    public boolean chunked() {
        return bodyBytes == CHUNKED;
    }

    public boolean isHead() {
        return method.equals(HttpMethod.HEAD);
    }

    /** Whether it has a body although HTTP gives that no meaning for its method. */
    public boolean hasUnusualBody() {
        return bodyBytes != 0 && IDEMPOTENT.contains(method) && !method.equals(HttpMethod.PUT);
    }

    /** Whether it does no harm if the application gets the request twice. */
    public boolean idempotent() {
        return IDEMPOTENT.contains(method) || !headers.get(IDEMPOTENCY_KEY, "").isEmpty();
    }
}
