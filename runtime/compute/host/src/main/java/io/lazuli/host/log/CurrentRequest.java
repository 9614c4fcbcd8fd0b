package io.lazuli.host.log;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The web request that a thread handles. Threads that it starts do not inherit it: they may belong to a pool. */
public final class CurrentRequest {

    private static final String REQUEST_ID = "X-Request-Id";
    private static final List<String> PASSED_ON = List.of(REQUEST_ID, "traceparent", "tracestate");

    /** Clients choose the trace headers. An unusable one is dropped, so that it cannot fail the calls of the handler. */
    private static final Pattern USABLE = Pattern.compile("[\\t -~]{1,1024}");

    private static final ThreadLocal<Map<String, List<String>>> HEADERS = new ThreadLocal<>();

    private CurrentRequest() {}

    /** The names in the map must match in any case. */
    public static void enter(Map<String, List<String>> requestHeaders) {
        HEADERS.set(requestHeaders);
    }

    public static void leave() {
        HEADERS.remove();
    }

    /** What calls on behalf of the request carry; empty if there is no request. */
    public static Map<String, String> traceHeaders() {
        Map<String, String> headers = new HashMap<>();
        PASSED_ON.forEach(name -> header(name).ifPresent(value -> headers.put(name, value)));
        return Map.copyOf(headers);
    }

    static String logPrefix() {
        return header(REQUEST_ID).map(id -> "[" + id + "] ").orElse("");
    }

    private static Optional<String> header(String name) {
        return Optional.ofNullable(HEADERS.get()).map(headers -> headers.get(name))
                .map(values -> String.join(",", values)).filter(USABLE.asMatchPredicate());
    }
}
