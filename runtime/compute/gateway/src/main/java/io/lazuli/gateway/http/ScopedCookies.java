package io.lazuli.gateway.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the cookies of deployments apart under {@code /.lazuli/roles} and in tunnels, where all share one host. In the browser
 * the name of each cookie ends with its deployment. The role sees only its own cookies, under the names that it gave them.
 */
public final class ScopedCookies {

    /** No name of a deployment has it. */
    private static final String MARK = "~";

    private ScopedCookies() {}

    public static void keepOwn(HttpHeaders request, String deployment) {
        String suffix = MARK + deployment;
        String own = request.getAll(HttpHeaderNames.COOKIE).stream().flatMap(line -> Stream.of(line.split(";", -1)))
                .map(cookie -> cookie.strip().split("=", 2)).filter(parts -> parts.length == 2 && parts[0].endsWith(suffix))
                .map(parts -> parts[0].substring(0, parts[0].length() - suffix.length()) + "=" + parts[1])
                .collect(Collectors.joining("; "));
        request.remove(HttpHeaderNames.COOKIE);
        if (!own.isEmpty()) {
            request.add("Cookie", own);
        }
    }

    /** A cookie without a name is dropped. */
    public static void mark(HttpHeaders answer, String deployment) {
        List<String> lines = answer.getAll(HttpHeaderNames.SET_COOKIE);
        answer.remove(HttpHeaderNames.SET_COOKIE);
        lines.stream().map(line -> line.split("=", 2))
                .filter(parts -> parts.length == 2 && !parts[0].isBlank() && !parts[0].contains(";"))
                .forEach(parts -> answer.add("Set-Cookie", parts[0].strip() + MARK + deployment + "=" + parts[1]));
    }
}
