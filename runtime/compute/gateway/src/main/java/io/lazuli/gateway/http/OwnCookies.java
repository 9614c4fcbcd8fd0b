package io.lazuli.gateway.http;

import io.lazuli.api.server.ServerApi;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * Keeps the cookies of the console, the issuer and the sign-in away from roles. Cookies ignore ports, so a browser sends them all
 * to the gateway, and would let a role replace them. Headers without such a cookie stay as they are.
 */
public final class OwnCookies {

    public static final String SIGN_IN_PREFIX = "lazuli-auth-";
    /** Browsers take such a cookie only by HTTPS, and only from the host itself. */
    public static final String HOST_ONLY = "__Host-";

    private static final List<String> PREFIXES = List.of(ServerApi.COOKIE_PREFIX, SIGN_IN_PREFIX, HOST_ONLY + SIGN_IN_PREFIX);

    private OwnCookies() {}

    /** Returns what it has removed, each as {@code NAME=VALUE}. */
    static List<String> takeFromRequest(HttpHeaders headers) {
        if (!headers.contains(HttpHeaderNames.COOKIE)) {
            return List.of();
        }
        List<String> taken = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (String line : headers.getAll(HttpHeaderNames.COOKIE)) {
            lines.add(line.contains("lazuli-") ? without(line, taken) : line);
        }
        if (!taken.isEmpty()) {
            headers.remove(HttpHeaderNames.COOKIE);
            for (String line : lines) {
                if (!line.isEmpty()) {
                    headers.add("Cookie", line);
                }
            }
        }
        return taken;
    }

    private static String without(String line, List<String> taken) {
        StringJoiner others = new StringJoiner(";");
        for (String cookie : line.split(";", -1)) {
            if (isOwn(cookie)) {
                taken.add(cookie.strip());
            } else {
                others.add(cookie);
            }
        }
        return others.toString().strip();
    }

    public static void removeFromAnswer(HttpHeaders headers) {
        if (headers.contains(HttpHeaderNames.SET_COOKIE)) {
            List<String> lines = headers.getAll(HttpHeaderNames.SET_COOKIE);
            if (lines.stream().anyMatch(OwnCookies::isOwn)) {
                headers.remove(HttpHeaderNames.SET_COOKIE);
                lines.stream().filter(line -> !isOwn(line)).forEach(line -> headers.add("Set-Cookie", line));
            }
        }
    }

    /** A cookie without a name is sent back as its bare value, which can then pose as a name. */
    public static boolean isOwn(String cookie) {
        String text = cookie.strip();
        String name = text.startsWith("=") ? text.substring(1).strip() : text;
        for (String prefix : PREFIXES) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }
}
