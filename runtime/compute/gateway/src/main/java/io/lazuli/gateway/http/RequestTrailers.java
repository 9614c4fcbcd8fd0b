package io.lazuli.gateway.http;

import io.lazuli.spec.role.Route;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;

/** Some servers merge trailers into the headers. So a trailer must not say what the gateway checks or sets in a head. */
public final class RequestTrailers {

    private static final List<CharSequence> ONLY_IN_HEADS = List.of(
            HttpHeaderNames.HOST, HttpHeaderNames.CONTENT_LENGTH, HttpHeaderNames.EXPECT, HttpHeaderNames.TRAILER,
            HttpHeaderNames.COOKIE, HttpHeaderNames.AUTHORIZATION, HttpHeaderNames.ORIGIN, Route.PREFIX_HEADER);

    private RequestTrailers() {}

    /** Changes the trailers, and returns them. */
    public static HttpHeaders filtered(HttpHeaders trailers) {
        if (!trailers.isEmpty()) {
            HopByHop.replace(trailers, false, false);
            ONLY_IN_HEADS.forEach(trailers::remove);
            ForwardedHeaders.removeClaims(trailers, false);
            ForwardedHeaders.removeOtherPaths(trailers);
        }
        return trailers;
    }
}
