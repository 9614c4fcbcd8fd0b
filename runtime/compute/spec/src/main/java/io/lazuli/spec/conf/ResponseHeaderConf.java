package io.lazuli.spec.conf;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the block {@code response-headers} of a role. */
final class ResponseHeaderConf {

    private static final String KEY = GatewayConf.RESPONSE_HEADERS;
    private static final String NAME = "[A-Za-z][\\w-]{0,127}";

    static final Pattern OF_HEADER = Pattern.compile(KEY + "\\.(" + NAME + ")");

    private static final int MAX_HEADERS = 32;
    /** Names and values together. Many clients refuse a head of twice this size. */
    private static final int MAX_BYTES = 8 << 10;
    private static final Pattern RESERVED = Pattern.compile("(?i)connection|keep-alive|proxy-connection|te|trailer|upgrade"
            + "|transfer-encoding|content-(length|encoding|range)|set-cookie|http2-settings|sec-websocket-.*|grpc-.*");

    private ResponseHeaderConf() {}

    static Map<String, String> read(SettingsReader role, String key) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        role.stringsByName(key).forEach((name, text) -> {
            if (!name.matches(NAME)) {
                throw role.wrong(KEY, "the name of a header has only letters, digits, - and _, as in X-Frame-Options = DENY");
            }
            if (RESERVED.matcher(name).matches()) {
                throw role.wrong(KEY, "cannot change " + name + ", which belongs to one answer or connection; remove it");
            }
            if (headers.put(name, value(role, name, text)) != null) {
                throw role.wrong(KEY, "has " + name + " twice; join the values with a comma");
            }
        });
        int bytes = headers.entrySet().stream().mapToInt(header -> header.getKey().length() + header.getValue().length()).sum();
        if (headers.size() > MAX_HEADERS || bytes > MAX_BYTES) {
            throw role.wrong(KEY, "can have at most " + MAX_HEADERS + " headers of " + MAX_BYTES + " bytes together, not "
                    + headers.size() + " of " + bytes);
        }
        return headers;
    }

    /** The lines of a long value are joined with spaces. */
    private static String value(SettingsReader role, String name, String text) {
        String value = text.lines().map(String::strip).filter(line -> !line.isEmpty()).collect(Collectors.joining(" "));
        if (!value.matches("[\\p{Print}\\t]*")) {
            throw role.wrong(KEY + "." + name, "can have only printable ASCII; use plain quotes, and percent-encode URLs");
        }
        return value;
    }

    /** Removes the header from the block at this path, whatever the case of its name there. */
    static Config without(Config all, String blockPath, String name) {
        return !all.hasPath(blockPath) ? all : all.getObject(blockPath).keySet().stream().filter(name::equalsIgnoreCase)
                .findAny().map(written -> all.withoutPath(blockPath + "." + written)).orElse(all);
    }
}
