package io.lazuli.identity.web;

import io.lazuli.identity.directory.IdentityNames;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A request to the issuer, read whole.
 *
 * @param parameters of the form in a POST, else of the query
 * @param headers by their names in lower case; those of one name are joined
 * @param origin scheme, host and port at which the client has asked
 * @param client its address, as one client
 */
record WebRequest(String method, String path, Map<String, String> parameters, Map<String, String> headers, String origin,
        String client) {

    /** @throws OAuthException if it is malformed, or repeats a name, which OAuth forbids */
    static Map<String, String> parse(String form) {
        Map<String, String> values = new HashMap<>();
        for (String pair : form.split("&")) {
            String[] parts = pair.split("=", 2);
            String name = decoded(parts[0]);
            String value = parts.length < 2 ? "" : decoded(parts[1]);
            if (!value.isEmpty() && values.put(name, value) instanceof String before && !before.equals(value)) {
                throw OAuthException.invalidRequest(
                        "the parameter '" + IdentityNames.cleaned(name) + "' is given more than once");
            }
        }
        return values;
    }

    static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw OAuthException.invalidRequest("a parameter has a % that begins no escape");
        }
    }

    /** Empty if it is not given. */
    String get(String name) {
        return parameters.getOrDefault(name, "");
    }

    /** Empty if it is not given. */
    String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** The credentials of that scheme in {@code Authorization}. */
    Optional<String> authorization(String scheme) {
        String header = header("authorization");
        return header.regionMatches(true, 0, scheme + " ", 0, scheme.length() + 1)
                ? Optional.of(header.substring(scheme.length()).strip()) : Optional.empty();
    }

    Optional<String> cookie(String name) {
        return Stream.of(header("cookie").split(";")).map(String::strip).filter(cookie -> cookie.startsWith(name + "="))
                .map(cookie -> cookie.substring(name.length() + 1)).filter(value -> !value.isEmpty()).findFirst();
    }
}
