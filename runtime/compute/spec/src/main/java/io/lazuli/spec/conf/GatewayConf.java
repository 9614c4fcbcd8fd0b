package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.role.RequestLimits;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the keys of a role in {@code service.conf} that become its {@link HttpProtocol} and its {@link GatewayPolicy}. */
public final class GatewayConf {

    public static final String CANONICAL_HOST = "canonical-host";
    public static final String RESPONSE_HEADERS = "response-headers";
    public static final String SILENCE_TIMEOUT = "silence-timeout";
    public static final String STREAM_SILENCE_TIMEOUT = "stream-silence-timeout";
    public static final String MAX_BODY_SIZE = "max-body-size";
    public static final long MIN_TIMEOUT_MILLIS = 100;
    public static final long MAX_TIMEOUT_MILLIS = 86_400_000;
    public static final long MAX_BODY_BYTES = 1L << 50;
    static final int MAX_RATE_REQUESTS = 1_000_000;

    private static final String RATE_LIMIT = "rate-limit";
    private static final int MAX_SERVICE_CHARS = 256;
    /** It also takes nginx's form, {@code 10r/s}. */
    private static final Pattern RATE = Pattern.compile("([1-9]\\d{0,6}) ?r?/ ?(s|sec|second|m|min|minute|h|hour)");
    private static final Map<Character, Long> PERIOD_MILLIS = Map.of('s', 1_000L, 'm', 60_000L, 'h', 3_600_000L);

    private GatewayConf() {}

    static HttpProtocol protocol(RoleDraft role, String key) {
        HttpProtocol protocol = HttpProtocol.valueOf(role.oneOf(key, "http1", "http2", "grpc").toUpperCase(Locale.ROOT));
        if (protocol.isHttp2() && (!role.options().isProgram() || role.options().web().runsWar())) {
            throw role.wrong(key, "is only for programs and images; remove it, since clients can use HTTP/2 with any role");
        }
        return protocol;
    }

    static String healthService(RoleDraft role, String key) {
        String name = text(role, key);
        if (!name.isEmpty() && (role.options().web().protocol() != HttpProtocol.GRPC || role.has("health"))) {
            throw role.wrong(key, "is only for gRPC's health check, which needs protocol = grpc and no 'health'");
        }
        if (name.length() > MAX_SERVICE_CHARS || !name.matches("\\p{Graph}*")) {
            throw role.wrong(key, "must be a name such as shop.Cart, of at most " + MAX_SERVICE_CHARS + " characters");
        }
        return name;
    }

    static String canonicalHost(SettingsReader role, String key) {
        String host = text(role, key);
        String rule = "must be one host name such as www.example.org, without a scheme, a port or a path";
        if (host.contains("/") || host.contains("*")) {
            throw role.wrong(key, rule);
        }
        try {
            return host.isEmpty() ? "" : Route.parse(host).host();
        } catch (IllegalArgumentException e) {
            throw role.wrong(key, host.contains(":") ? rule : e.getMessage());
        }
    }

    static int rateRequests(SettingsReader role, String key) {
        return rate(role).map(found -> Integer.parseInt(found.group(1))).orElse(0);
    }

    static long ratePeriodMillis(SettingsReader role) {
        return rate(role).map(found -> PERIOD_MILLIS.get(found.group(2).charAt(0))).orElse(0L);
    }

    /** As a {@code service.conf} could have it. */
    static String rateText(RoleSpec role) {
        RequestLimits limits = role.options().web().policy().limits();
        return PERIOD_MILLIS.keySet().stream().filter(unit -> PERIOD_MILLIS.get(unit) == limits.ratePeriodMillis())
                .map(unit -> limits.rateRequests() + "/" + unit).collect(Collectors.joining());
    }

    private static Optional<Matcher> rate(SettingsReader role) {
        String text = text(role, RATE_LIMIT);
        if (text.isEmpty() || VolumeConf.OFF.contains(text)) {
            return Optional.empty();
        }
        Matcher rate = RATE.matcher(text);
        if (!rate.matches() || Integer.parseInt(rate.group(1)) > MAX_RATE_REQUESTS) {
            throw role.wrong(RATE_LIMIT, "must be off, or 1 to " + MAX_RATE_REQUESTS + " requests as in 100/s, 30/m or 5000/h");
        }
        return Optional.of(rate);
    }

    static String page(SettingsReader role, String key) {
        if (text(role, key).contains("://")) {
            throw role.wrong(key, "must be a file of the package, such as error.html, and no URL");
        }
        return text(role, key).isEmpty() ? "" : WebConf.path(role, key);
    }

    private static String text(SettingsReader role, String key) {
        return role.has(key) ? role.stringOrEmpty(key).strip() : "";
    }
}
