package io.lazuli.gateway.http;

import io.lazuli.api.server.ServerApi;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Keeps the console's session cookie away from roles. Cookies ignore ports, so a browser sends it to the gateway too, and
 * would let a role replace it. Headers without such a cookie stay as they are.
 */
public final class ConsoleCookie {

    private static final String PREFIX = ServerApi.COOKIE_PREFIX;

    private ConsoleCookie() {}

    static void removeFromRequest(HttpHeaders headers) {
        if (headers.contains(HttpHeaderNames.COOKIE)) {
            rewrite(headers, "Cookie", line -> Arrays.stream(line.split(";")).filter(cookie -> !isOfConsole(cookie))
                    .collect(Collectors.joining(";")).strip());
        }
    }

    public static void removeFromAnswer(HttpHeaders headers) {
        if (headers.contains(HttpHeaderNames.SET_COOKIE)) {
            rewrite(headers, "Set-Cookie", line -> isOfConsole(line) ? "" : line);
        }
    }

    /** A line that becomes empty is dropped. */
    private static void rewrite(HttpHeaders headers, String name, UnaryOperator<String> change) {
        List<String> lines = headers.getAll(name);
        if (lines.stream().anyMatch(line -> line.contains(PREFIX))) {
            headers.remove(name);
            lines.stream().map(line -> line.contains(PREFIX) ? change.apply(line) : line).filter(line -> !line.isEmpty())
                    .forEach(line -> headers.add(name, line));
        }
    }

    /** A cookie without a name is sent back as its bare value, which can then pose as a name. */
    private static boolean isOfConsole(String cookie) {
        String text = cookie.strip();
        return (text.startsWith("=") ? text.substring(1).strip() : text).startsWith(PREFIX);
    }
}
