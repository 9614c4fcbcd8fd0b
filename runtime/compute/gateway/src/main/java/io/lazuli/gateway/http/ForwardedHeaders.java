package io.lazuli.gateway.http;

import io.lazuli.kernel.AddressRange;
import io.lazuli.net.listen.SandboxClients;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebInstance;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Tells applications who is at the other end of one client connection. Only a trusted proxy may speak for others. */
public final class ForwardedHeaders {

    public static final AsciiString REQUEST_ID = AsciiString.cached("X-Request-Id");

    private static final AsciiString FORWARDED = AsciiString.cached("Forwarded");
    private static final AsciiString FOR = AsciiString.cached("X-Forwarded-For");
    private static final AsciiString HOST = AsciiString.cached("X-Forwarded-Host");
    private static final AsciiString PORT = AsciiString.cached("X-Forwarded-Port");
    private static final AsciiString PROTO = AsciiString.cached("X-Forwarded-Proto");
    private static final AsciiString PREFIX = AsciiString.cached("X-Forwarded-Prefix");
    private static final AsciiString URI = AsciiString.cached("X-Forwarded-Uri");
    /** With underscores too: CGI and WSGI servers give both spellings the same name. */
    private static final Pattern CLAIM = Pattern.compile("(?i)x[-_](forwarded[-_].*|real[-_]ip|request[-_]id)");
    /** What only the gateway may say. PHP and others read a dot or any other sign as a hyphen. */
    private static final Pattern OF_SIGN_IN =
            Pattern.compile("(?i)x[\\W_]+(ms[\\W_]+(client[\\W_]+principal|token[\\W_]).*|lazuli[\\W_]+assertion)");
    private static final Pattern OTHER_PATH = Pattern.compile("(?i)x[\\W_]+(original|rewrite)[\\W_]+url");
    private static final Pattern BY_HTTPS = Pattern.compile("(?i)([^,]*;)?\\s*proto=\"?https");
    private static final Pattern USABLE_ID = Pattern.compile("[!-~]{1,64}");
    private static final Pattern QUOTABLE = Pattern.compile("[A-Za-z0-9._~:\\[\\]-]+");
    private static final Pattern FORWARDED_FOR = Pattern.compile("(?i)^(?:.*;)?\\s*for=\"?([^\";]*).*");
    private static final Pattern NAMES_CLIENT = Pattern.compile("(?i)for=");
    private static final Pattern WITH_PORT = Pattern.compile("^(?:\\[(.*)]|([0-9.]+))(?::[0-9]+)?$");

    private final List<AddressRange> trustedProxies;
    private final Supplier<Optional<InetAddress>> peer;
    private final String address;
    private final boolean trusted;
    private final boolean local;

    public ForwardedHeaders(InetAddress remote, List<AddressRange> trustedProxies) {
        InetAddress client = SandboxClients.shown(remote);
        this.trustedProxies = trustedProxies;
        peer = () -> Optional.of(client);
        address = NetUtil.toAddressString(client);
        trusted = SandboxClients.isTrustedProxy(client, trustedProxies);
        local = client.isLoopbackAddress() && !trusted;
    }

    /** Whether the client runs on this machine, and is no proxy. */
    public boolean isLocal() {
        return local;
    }

    /** Tells on demand who has sent a request, also through trusted proxies. It must be called before {@link #addTo}. */
    public Supplier<Optional<InetAddress>> clientOf(HttpHeaders headers) {
        if (!trusted) {
            return peer;
        }
        List<String> forwardedFor = headers.getAll(FOR);
        List<String> forwarded = headers.getAll(FORWARDED);
        if (forwardedFor.isEmpty()) {
            return forwarded.isEmpty() ? peer : () -> lastUntrusted(forwarded);
        }
        // A proxy may write one header and pass on the client's other one, so the two must agree.
        return () -> lastUntrusted(forwardedFor).filter(client ->
                forwarded.stream().noneMatch(NAMES_CLIENT.asPredicate()) || lastUntrusted(forwarded).equals(Optional.of(client)));
    }

    /** Proxies append, so the client may have written all that stands before the entry of the outermost one. */
    private Optional<InetAddress> lastUntrusted(List<String> lines) {
        Optional<InetAddress> client = Optional.empty();
        for (String entry : List.of(String.join(",", lines).split(",", -1)).reversed()) {
            String node = FORWARDED_FOR.matcher(entry).replaceFirst("$1").strip();
            client = AddressRange.address(WITH_PORT.matcher(node).replaceFirst("$1$2")).map(SandboxClients::shown);
            if (client.isEmpty() || !SandboxClients.isTrustedProxy(client.get(), trustedProxies)) {
                break;
            }
        }
        return client;
    }

    /** The id that a trusted proxy gave the request, else {@code newId}. */
    public String requestId(HttpHeaders headers, String newId) {
        return trusted && USABLE_ID.matcher(headers.get(REQUEST_ID, "")).matches() ? headers.get(REQUEST_ID) : newId;
    }

    /** Whether a trusted proxy has got the request by HTTPS. */
    public boolean saysHttps(HttpHeaders headers) {
        return trusted && (headers.contains(PROTO) ? first(headers, PROTO, "").equalsIgnoreCase("https")
                : BY_HTTPS.matcher(headers.get(FORWARDED, "")).lookingAt());
    }

    /**
     * @param secure whether the connection has TLS
     * @param strippedPrefix what the gateway takes off the path; may be empty
     */
    public void addTo(RequestHead request, boolean secure, String strippedPrefix, String requestId) {
        HttpHeaders headers = request.headers();
        RequestTarget target = request.target();
        String scheme = secure ? "https" : "http";
        removeClaims(headers, trusted);
        boolean described = headers.contains(PROTO) || headers.contains(HOST) || headers.contains(FORWARDED);
        if (!headers.contains(FORWARDED) && (described || headers.contains(FOR))) {
            headers.add(FORWARDED, elementOfProxy(headers, target, scheme));
        }
        append(headers, FORWARDED, element(address, target.authority(), scheme));
        append(headers, FOR, address);
        if (!headers.contains(HOST)) {
            headers.add(HOST, target.authority());
        }
        if (!described) {
            headers.add(PROTO, scheme);
            if (!headers.contains(PORT)) {
                headers.add(PORT, target.port().isEmpty() ? secure ? "443" : "80" : target.port());
            }
        }
        if (!strippedPrefix.isEmpty() && !headers.contains(PREFIX)) {
            headers.add(PREFIX, strippedPrefix);
        }
        headers.set(REQUEST_ID, requestId);
    }

    /** Adds what the JDK's server cannot tell a handler. The headers may have been sent to another instance before. */
    public static void addForHandler(RequestHead request, WebInstance handler, String strippedPrefix, String routePrefix) {
        if (handler.rawTarget()) {
            request.headers().set(URI, request.target().rawBelow(strippedPrefix));
        }
        if (handler.site()) {
            request.headers().set(Route.PREFIX_HEADER, routePrefix);
        }
    }

    /** Some frameworks let these headers replace the path, which may have been exempt from sign-in. */
    public static void removeOtherPaths(HttpHeaders headers) {
        headers.names().stream().filter(OTHER_PATH.asMatchPredicate()).toList().forEach(headers::remove);
    }

    /** An application that prefers {@code Forwarded} must learn of HTTPS also from a proxy that sends the other headers. */
    private static String elementOfProxy(HttpHeaders headers, RequestTarget target, String scheme) {
        String proto = first(headers, PROTO, scheme).equalsIgnoreCase("https") ? "https" : "http";
        return element(first(headers, FOR, "unknown"), first(headers, HOST, target.authority()), proto);
    }

    private static String first(HttpHeaders headers, AsciiString name, String fallback) {
        String value = headers.get(name, "").split(",", 2)[0].strip();
        return QUOTABLE.matcher(value).matches() ? value : fallback;
    }

    private static String element(String client, String authority, String proto) {
        String node = client;
        if (client.contains(":")) {
            node = !client.startsWith("[") && NetUtil.isValidIpV6Address(client) ? "\"[" + client + "]\"" : "\"" + client + "\"";
        }
        return "for=" + node + ";host=\"" + authority + "\";proto=" + proto;
    }

    private static void append(HttpHeaders headers, AsciiString name, String value) {
        headers.set(name, headers.contains(name) ? String.join(", ", headers.getAll(name)) + ", " + value : value);
    }

    static void removeClaims(HttpHeaders headers, boolean trusted) {
        List<CharSequence> claims = new ArrayList<>();
        for (Iterator<Map.Entry<CharSequence, CharSequence>> all = headers.iteratorCharSequence(); all.hasNext(); ) {
            CharSequence name = all.next().getKey();
            if (AsciiString.toLowerCase(name.charAt(0)) == 'x'
                    && ((!trusted && CLAIM.matcher(name).matches()) || OF_SIGN_IN.matcher(name).matches())) {
                claims.add(name);
            }
        }
        claims.forEach(headers::remove);
        if (!trusted) {
            headers.remove(FORWARDED);
        }
    }
}
