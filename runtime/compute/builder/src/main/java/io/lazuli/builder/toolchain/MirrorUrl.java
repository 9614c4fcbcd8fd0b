package io.lazuli.builder.toolchain;

import io.lazuli.api.ApiException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;

/**
 * The URL of a mirror, split into what may be shown and what may not. No refusal quotes it.
 *
 * @param credentials as they stand before the at sign; may be empty
 */
record MirrorUrl(String address, String credentials) {

    private static final int MAX_CHARS = 4_096;
    private static final int MAX_PORT = 65_535;
    private static final String AFTER_SCHEME = "://";

    static MirrorUrl parse(String text) {
        if (text == null || text.length() > MAX_CHARS || !text.matches("https?://[!-~&&[^?#]]+")) {
            throw refusal();
        }
        try {
            URI url = new URI(text);
            // A password with a slash would pass for a part of the path.
            if (url.getHost() == null || url.getPort() == 0 || url.getPort() > MAX_PORT || url.getRawPath().contains("@")) {
                throw refusal();
            }
            return new MirrorUrl(text.replaceFirst("//.*@", "//"), Objects.toString(url.getRawUserInfo(), ""));
        } catch (URISyntaxException quotesThePassword) {
            throw refusal();
        }
    }

    private static ApiException refusal() {
        return ApiException.invalid("a mirror's URL is http[s]://[USER:PASSWORD@]HOST[:PORT][/PATH], without a query, in at most "
                + MAX_CHARS + " characters; encode special characters, such as @ as %40 and a password's / as %2F");
    }

    URI withCredentials() {
        int host = address.indexOf(AFTER_SCHEME) + AFTER_SCHEME.length();
        return URI.create(address.substring(0, host) + (credentials.isEmpty() ? "" : credentials + "@")
                + address.substring(host));
    }

    @Override
    public String toString() {
        return address;
    }
}
