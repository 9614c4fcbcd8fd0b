package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.packing.PageKeys;
import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.role.RequestLimits;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.WebOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
    static final String RATE_BURST = "rate-burst";

    private static final String PROTOCOL = "protocol";
    private static final String HEALTH_SERVICE = "health-service";
    private static final String COMPRESSION = "compression";
    private static final String RATE_LIMIT = "rate-limit";

    static final List<String> KEYS = List.of(PROTOCOL, HEALTH_SERVICE, COMPRESSION, CANONICAL_HOST, RESPONSE_HEADERS,
            SILENCE_TIMEOUT, STREAM_SILENCE_TIMEOUT, MAX_BODY_SIZE, RATE_LIMIT, RATE_BURST, PageKeys.ERROR, PageKeys.MAINTENANCE);

    private static final int MAX_RATE_REQUESTS = 1_000_000;
    private static final int MAX_SERVICE_CHARS = 256;
    /** It also takes nginx's form, {@code 10r/s}. */
    private static final Pattern RATE = Pattern.compile("([1-9]\\d{0,6}) ?r?/ ?(s|sec|second|m|min|minute|h|hour)");
    private static final Map<Character, Long> PERIOD_MILLIS = Map.of('s', 1_000L, 'm', 60_000L, 'h', 3_600_000L);

    private GatewayConf() {}

    /** Whether versions before format level 28 do not know this key of a role. */
    public static boolean isKey(String key) {
        return KEYS.contains(key) || key.startsWith(RESPONSE_HEADERS + ".");
    }

    /** @param program whether the role is a process of its own */
    static RoleOptions added(RoleOptions options, SettingsReader role, RoleKind kind, boolean program) {
        for (String key : KEYS) {
            if (role.has(key) && !options.servesHttp(kind)) {
                throw role.wrong(key, "is only for kind = web and entities with 'http', because other roles take no requests");
            }
        }
        HttpProtocol protocol = !role.has(PROTOCOL) ? HttpProtocol.HTTP1
                : HttpProtocol.valueOf(role.oneOf(PROTOCOL, "http1", "http2", "grpc").toUpperCase(Locale.ROOT));
        if (protocol.isHttp2() && (!program || options.web().runsWar())) {
            throw role.wrong(PROTOCOL, "is only for programs and images; remove it, since clients can use HTTP/2 with any role");
        }
        return options.withWeb(options.web().withGatewayKeys(protocol, healthService(role, protocol), new GatewayPolicy(
                role.has(COMPRESSION) && role.bool(COMPRESSION), canonicalHost(role), ResponseHeaderConf.read(role), limits(role),
                page(role, PageKeys.ERROR), page(role, PageKeys.MAINTENANCE))));
    }

    private static String healthService(SettingsReader role, HttpProtocol protocol) {
        String name = text(role, HEALTH_SERVICE);
        if (!name.isEmpty() && (protocol != HttpProtocol.GRPC || role.has("health"))) {
            throw role.wrong(HEALTH_SERVICE, "is only for gRPC's health check, which needs protocol = grpc and no 'health'");
        }
        if (name.length() > MAX_SERVICE_CHARS || !name.matches("\\p{Graph}*")) {
            throw role.wrong(HEALTH_SERVICE, "must be a name such as shop.Cart, of at most " + MAX_SERVICE_CHARS + " characters");
        }
        return name;
    }

    private static String canonicalHost(SettingsReader role) {
        String host = text(role, CANONICAL_HOST);
        String rule = "must be one host name such as www.example.org, without a scheme, a port or a path";
        if (host.contains("/") || host.contains("*")) {
            throw role.wrong(CANONICAL_HOST, rule);
        }
        try {
            return host.isEmpty() ? "" : Route.parse(host).host();
        } catch (IllegalArgumentException e) {
            throw role.wrong(CANONICAL_HOST, host.contains(":") ? rule : e.getMessage());
        }
    }

    private static RequestLimits limits(SettingsReader role) {
        if (role.has(RATE_BURST) && !role.has(RATE_LIMIT)) {
            throw role.wrong(RATE_BURST, "needs a 'rate-limit', such as 100/s");
        }
        Optional<Matcher> rate = rate(role);
        int requests = rate.map(found -> Integer.parseInt(found.group(1))).orElse(0);
        return new RequestLimits(timeoutMillis(role, SILENCE_TIMEOUT), timeoutMillis(role, STREAM_SILENCE_TIMEOUT),
                role.has(MAX_BODY_SIZE) ? role.bytesIn(MAX_BODY_SIZE, 1, MAX_BODY_BYTES) : 0,
                requests, rate.map(found -> PERIOD_MILLIS.get(found.group(2).charAt(0))).orElse(0L),
                rate.isPresent() && role.has(RATE_BURST) ? role.intIn(RATE_BURST, 1, MAX_RATE_REQUESTS) : requests);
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

    private static long timeoutMillis(SettingsReader role, String key) {
        return role.has(key) ? role.millisIn(key, MIN_TIMEOUT_MILLIS, MAX_TIMEOUT_MILLIS) : 0;
    }

    private static String page(SettingsReader role, String key) {
        if (text(role, key).contains("://")) {
            throw role.wrong(key, "must be a file of the package, such as error.html, and no URL");
        }
        return text(role, key).isEmpty() ? "" : WebConf.path(role, key);
    }

    private static String text(SettingsReader role, String key) {
        return role.has(key) ? role.stringOrEmpty(key).strip() : "";
    }

    /** The values that differ from the defaults, by their keys, as a {@code service.conf} could have them. */
    public static Map<String, String> values(WebOptions web) {
        GatewayPolicy policy = web.policy();
        RequestLimits limits = policy.limits();
        Map<String, String> values = new HashMap<>(Map.of(
                PROTOCOL, web.protocol().isHttp2() ? web.protocol().name().toLowerCase(Locale.ROOT) : "",
                HEALTH_SERVICE, web.healthService(), COMPRESSION, policy.compression() ? "on" : "",
                CANONICAL_HOST, policy.canonicalHost(), SILENCE_TIMEOUT, unlessZero(limits.silenceTimeoutMillis(), " ms"),
                STREAM_SILENCE_TIMEOUT, unlessZero(limits.streamSilenceTimeoutMillis(), " ms"),
                MAX_BODY_SIZE, unlessZero(limits.maxBodyBytes(), " bytes"), RATE_BURST, unlessZero(limits.rateBurst(), ""),
                PageKeys.ERROR, policy.errorPage().path(), PageKeys.MAINTENANCE, policy.maintenancePage().path()));
        PERIOD_MILLIS.forEach((unit, millis) -> {
            if (millis == limits.ratePeriodMillis()) {
                values.put(RATE_LIMIT, limits.rateRequests() + "/" + unit);
            }
        });
        values.values().removeIf(String::isEmpty);
        policy.responseHeaders()
                .forEach((name, value) -> values.put(RESPONSE_HEADERS + "." + name, value.isEmpty() ? "\"\"" : value));
        return values;
    }

    private static String unlessZero(long number, String unit) {
        return number == 0 ? "" : number + unit;
    }
}
