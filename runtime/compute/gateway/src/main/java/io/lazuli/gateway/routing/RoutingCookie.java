package io.lazuli.gateway.routing;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A cookie by which the gateway routes a browser. It has another name over HTTPS, because browsers let no plain answer replace a
 * Secure cookie, and one port may speak both.
 *
 * @param value that the request has; empty if it has no valid one
 * @param stored whether the browser has the value under this name
 */
record RoutingCookie(String name, boolean secure, String value, boolean stored) {

    private static final String SECURE_SUFFIX = "-tls";

    static RoutingCookie read(HttpHeaders request, String plainName, boolean secure, Pattern valid) {
        String name = plainName + (secure ? SECURE_SUFFIX : "");
        String own = find(request, name, valid);
        return new RoutingCookie(name, secure, own.isEmpty() && secure ? find(request, plainName, valid) : own, !own.isEmpty());
    }

    private static String find(HttpHeaders request, String name, Pattern valid) {
        String start = name + "=";
        return request.getAll(HttpHeaderNames.COOKIE).stream().flatMap(line -> Stream.of(line.split(";", -1))).map(String::strip)
                .filter(cookie -> cookie.startsWith(start)).map(cookie -> cookie.substring(start.length()))
                .filter(valid.asMatchPredicate()).findFirst().orElse("");
    }

    /** A sign-in at another site comes back by a POST, which has no cookie with Lax. Browsers take None only with Secure. */
    String setCookieLine(String newValue) {
        return name + "=" + newValue + "; Path=/; HttpOnly; " + (secure ? "SameSite=None; Secure" : "SameSite=Lax");
    }
}
