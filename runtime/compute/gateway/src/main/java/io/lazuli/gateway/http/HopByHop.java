package io.lazuli.gateway.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The headers that describe one connection, and so are not passed on to the next. */
public final class HopByHop {

    private static final AsciiString KEEP_ALIVE = AsciiString.cached("keep-alive");
    private static final List<AsciiString> NAMES = List.of(
            HttpHeaderNames.CONNECTION, KEEP_ALIVE, AsciiString.cached("proxy-connection"), HttpHeaderNames.TE,
            HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderNames.UPGRADE, AsciiString.cached("http2-settings"),
            HttpHeaderNames.PROXY_AUTHORIZATION, HttpHeaderNames.PROXY_AUTHENTICATE);
    private static final Pattern TIMEOUT = Pattern.compile("(?i)\\btimeout\\s*=\\s*\"?([0-9]{1,9})");
    private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private HopByHop() {}

    /** Removes those of the last connection and adds those of the next. */
    public static void replace(HttpHeaders headers, boolean chunked, boolean webSocket) {
        for (String list : headers.getAll(HttpHeaderNames.CONNECTION)) {
            for (String option : list.split(",")) {
                String name = option.strip();
                // Without these the receiver would read another message than the gateway did.
                if (!name.equalsIgnoreCase("content-length") && !name.equalsIgnoreCase("host")) {
                    headers.remove(name);
                }
            }
        }
        for (AsciiString name : NAMES) {
            headers.remove(name);
        }
        if (chunked) {
            headers.add("Transfer-Encoding", "chunked");
        }
        if (webSocket) {
            headers.add("Connection", "Upgrade").add("Upgrade", "websocket");
        }
    }

    public static boolean upgradesToWebSocket(HttpHeaders headers) {
        return headers.contains(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true)
                && headers.containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE, true);
    }

    /** Whether there is a transfer coding other than a single {@code chunked}. */
    public static boolean hasUnknownCoding(HttpHeaders headers) {
        return headers.contains(HttpHeaderNames.TRANSFER_ENCODING)
                && !String.join(",", headers.getAll(HttpHeaderNames.TRANSFER_ENCODING)).equalsIgnoreCase("chunked");
    }

    /** How long the connection can safely stay unused after this answer; 0 if it must be closed. */
    public static long idleNanos(HttpResponse answer, long defaultNanos) {
        if (!HttpUtil.isKeepAlive(answer)) {
            return 0;
        }
        String keepAlive = answer.headers().get(KEEP_ALIVE);
        if (keepAlive == null) {
            return defaultNanos;
        }
        Matcher seconds = TIMEOUT.matcher(keepAlive);
        return seconds.find() ? Math.min(MAX_IDLE_NANOS, TimeUnit.SECONDS.toNanos(Long.parseLong(seconds.group(1))) / 2)
                : defaultNanos;
    }
}
