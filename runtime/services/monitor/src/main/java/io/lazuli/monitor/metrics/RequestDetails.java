package io.lazuli.monitor.metrics;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * What the log and a span say of one request.
 *
 * @param name of the span
 * @param fields strings, longs and doubles, in the order in which they were added
 */
record RequestDetails(String name, Map<String, Object> fields) {

    static final String METHOD = "method";
    static final String PATH = "path";
    static final String STATUS = "status";

    private static final int MAX_TEXT_CHARS = 200;
    private static final Pattern INVISIBLE = Pattern.compile("[^!-~]");

    RequestDetails(String name) {
        this(name, new LinkedHashMap<>());
    }

    /** The path has no query, which may hold a signature. */
    RequestDetails http(String method, String path, int status) {
        return text(METHOD, method).text(PATH, path).count(STATUS, status);
    }

    /** A client's text cannot pass for another field or line. Null and empty text are left out. */
    RequestDetails text(String key, String value) {
        if (value != null && !value.isEmpty()) {
            fields.put(key, INVISIBLE.matcher(value.substring(0, Math.min(value.length(), MAX_TEXT_CHARS))).replaceAll("?"));
        }
        return this;
    }

    RequestDetails count(String key, long value) {
        fields.put(key, value);
        return this;
    }

    /** Shown in milliseconds. */
    RequestDetails time(String key, long nanos) {
        fields.put(key, TimeUnit.NANOSECONDS.toMicros(nanos) / 1e3);
        return this;
    }
}
