package io.lazuli.identity.directory;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks and builds the URLs of sign-ins. Pure. */
public final class Urls {

    public static final int MAX_LENGTH = 1_024;

    private static final Pattern LOOPBACK = Pattern.compile("(?i)([a-z0-9.-]+\\.)?localhost|127(\\.[0-9]{1,3}){3}|\\[::1]");

    private Urls() {}

    /** Empty unless it is absolute, of ASCII, and has neither a user nor a fragment. */
    public static Optional<URI> parse(String text) {
        try {
            return Optional.of(new URI(text)).filter(url -> text.length() <= MAX_LENGTH && url.isAbsolute() && !url.isOpaque()
                    && url.getRawUserInfo() == null && url.getRawFragment() == null && url.toASCIIString().equals(text));
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    /** Empty unless it is HTTPS, or HTTP on loopback. */
    public static Optional<URI> secure(String text) {
        return parse(text).filter(url -> url.getHost() != null && (url.getScheme().equals("https") || isPlainLoopback(url)));
    }

    public static boolean isPlainLoopback(URI url) {
        return url.getScheme().equals("http") && url.getHost() != null && LOOPBACK.matcher(url.getHost()).matches();
    }

    /** Whether a role on another port can get the cookies of this origin. On a real name with HTTPS it needs a certificate. */
    public static boolean sharesCookies(String origin) {
        return !origin.startsWith("https://") || LOOPBACK.matcher(origin.replaceAll("^https://|\\.?(:[0-9]+)?$", "")).matches();
    }

    /** Adds to the query. Empty values are left out. */
    public static String with(String url, Map<String, String> parameters) {
        String query = form(parameters);
        return query.isEmpty() ? url : url + (url.contains("?") ? "&" : "?") + query;
    }

    /** In the order of the names. Empty values are left out. */
    public static String form(Map<String, String> parameters) {
        return new TreeMap<>(parameters).entrySet().stream().filter(parameter -> !parameter.getValue().isEmpty())
                .map(parameter -> encoded(parameter.getKey()) + "=" + encoded(parameter.getValue()))
                .collect(Collectors.joining("&"));
    }

    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
