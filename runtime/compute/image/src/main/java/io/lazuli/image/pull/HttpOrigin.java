package io.lazuli.image.pull;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;

/** The server of a URL. Credentials and the owner's list hold for exactly one. */
record HttpOrigin(boolean plain, String host, int port) {

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int MAX_PORT = 65_535;

    static HttpOrigin of(URI url) {
        boolean plain = url.getScheme().equalsIgnoreCase("http");
        int usualPort = plain ? HTTP_PORT : HTTPS_PORT;
        return new HttpOrigin(plain, url.getHost().toLowerCase(Locale.ROOT), url.getPort() < 0 ? usualPort : url.getPort());
    }

    /** It is empty unless the text is a URL of HTTP or HTTPS without a user. */
    static Optional<URI> resolve(URI base, String text) {
        try {
            return Optional.of(base.resolve(new URI(text))).filter(url -> !text.isEmpty() && url.getScheme().matches("(?i)https?")
                    && url.getHost() != null && url.getRawUserInfo() == null && url.getPort() <= MAX_PORT);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** As the owner would list it. */
    @Override
    public String toString() {
        return port == (plain ? HTTP_PORT : HTTPS_PORT) ? host : host + ":" + port;
    }
}
