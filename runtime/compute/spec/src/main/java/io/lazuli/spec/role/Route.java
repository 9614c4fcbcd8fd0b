package io.lazuli.spec.role;

import java.net.IDN;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Requests that a web role takes: those for a host name whose path is the prefix or lies below it.
 *
 * @param host in lower case and ASCII, without a port; empty for the names of the deployment, such as {@code shop.localhost}.
 *     A wildcard, such as {@code *.example.org}, stands for all names with exactly one label in the place of its star
 * @param pathPrefix whole segments, such as {@code /api/v2}; {@code /} for all paths
 */
public record Route(String host, String pathPrefix) {

    public static final int MAX_PER_ROLE = 250;
    /** An instance knows only the first routes of its role, for health checks. All instances of a node share one message. */
    public static final int MAX_PER_INSTANCE = 16;
    public static final String ALL_PATHS = "/";
    /** Tells a static site the prefix of the route that took a request. */
    public static final String PREFIX_HEADER = "X-Forwarded-Route";
    /** What {@link #needGatewayLevel} looks for, for people. */
    public static final String OF_GATEWAY_LEVEL = "wildcard routes and more than 16 routes for a role";

    /** What nodes before the format level {@code GATEWAY} allow. */
    private static final int EARLIER_MAX_PER_ROLE = 16;
    private static final String WILDCARD = "*.";
    /** Two labels or more, and no part of an IP address. */
    private static final Pattern WILDCARD_DOMAIN = Pattern.compile(".+\\.(?![0-9]+$)[^.]+");
    private static final int MAX_HOST_CHARS = 253;
    private static final int MAX_PREFIX_CHARS = 256;
    private static final Pattern SEGMENT = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._~-]+");

    /**
     * @param text {@code shop.example.com}, {@code shop.example.com/api}, {@code *.example.com} or {@code /api}
     * @throws IllegalArgumentException with a sentence for the user
     */
    public static Route parse(String text) {
        String route = text.strip();
        if (route.isEmpty() || route.contains(":")) {
            throw invalid(text, "write HOST, HOST/PREFIX or /PREFIX, without a scheme and a port");
        }
        int slash = route.indexOf('/');
        return slash < 0 ? new Route(host(text, route), ALL_PATHS)
                : new Route(host(text, route.substring(0, slash)), prefix(text, route.substring(slash)));
    }

    public boolean isWildcard() {
        return isWildcardHost(host);
    }

    public static boolean isWildcardHost(String host) {
        return host.startsWith(WILDCARD);
    }

    /** The only wildcard that can stand for this host; empty if the host has no label before a domain. */
    public static String wildcardFor(String host) {
        int dot = host.indexOf('.');
        return dot < 1 ? "" : WILDCARD + host.substring(dot + 1);
    }

    /** Whether the second is a wildcard, and the host or wildcard lies below its domain, at any depth. */
    public static boolean isBelow(String host, String wildcard) {
        return isWildcardHost(wildcard) && host.endsWith(wildcard.substring(1));
    }

    /** Whether one of the two is a wildcard, and the other lies below its domain. */
    public static boolean overlap(String host, String other) {
        return isBelow(host, other) || isBelow(other, host);
    }

    /** Whether a role with these routes waits for the format level {@code GATEWAY}. */
    public static boolean needGatewayLevel(List<Route> routes) {
        return routes.size() > EARLIER_MAX_PER_ROLE || routes.stream().anyMatch(Route::isWildcard);
    }

    private static String host(String text, String name) {
        String star = isWildcardHost(name) ? WILDCARD : "";
        if (name.indexOf('*', star.length()) >= 0) {
            throw invalid(text, "a star can only be the whole first part of a host name, as in *.example.org");
        }
        String domain = domain(text, name.substring(star.length()));
        if (star.length() + domain.length() > MAX_HOST_CHARS || domain.isEmpty() != name.isEmpty()) {
            throw invalid(text, "a host name has 1 to " + MAX_HOST_CHARS + " characters");
        }
        if (!star.isEmpty() && !WILDCARD_DOMAIN.matcher(domain).matches()) {
            throw invalid(text, "a star needs a domain name of two parts or more, as in *.example.org");
        }
        return star + domain;
    }

    private static String domain(String text, String name) {
        String ascii;
        try {
            ascii = IDN.toASCII(name, IDN.USE_STD3_ASCII_RULES).toLowerCase(Locale.ROOT);
        } catch (IllegalArgumentException e) {
            throw invalid(text, "each part of a host name has 1 to 63 letters, digits and inner hyphens");
        }
        // The JDK maps these letters as IDNA 2003 does, browsers as IDNA 2008 does: the names would differ.
        if (name.contains("ß") || name.contains("ς")) {
            throw invalid(text, "write a host name with ß or ς in its form with xn--");
        }
        return ascii.endsWith(".") ? ascii.substring(0, ascii.length() - 1) : ascii;
    }

    private static String prefix(String text, String path) {
        if (path.equals(ALL_PATHS)) {
            return path;
        }
        String prefix = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        if (prefix.length() > MAX_PREFIX_CHARS) {
            throw invalid(text, "a prefix has at most " + MAX_PREFIX_CHARS + " characters");
        }
        for (String segment : prefix.substring(1).split("/", -1)) {
            if (!SEGMENT.matcher(segment).matches()) {
                throw invalid(text, "each part of a prefix consists of A-Z a-z 0-9 . _ ~ - and is neither '.' nor '..'");
            }
        }
        return prefix;
    }

    private static IllegalArgumentException invalid(String text, String rule) {
        return new IllegalArgumentException("'" + text + "' is no route: " + rule);
    }

    /** What {@link #parse} reads. */
    @Override
    public String toString() {
        return pathPrefix.equals(ALL_PATHS) && !host.isEmpty() ? host : host + pathPrefix;
    }
}
