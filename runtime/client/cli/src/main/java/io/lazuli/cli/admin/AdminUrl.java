package io.lazuli.cli.admin;

import io.lazuli.cli.terminal.CliException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Set;

/** The address of a management API, as people write it. */
public final class AdminUrl {

    private static final int DEFAULT_PORT = 10_080;
    private static final int MAX_PORT = 65_535;

    private AdminUrl() {}

    /** The base URL. Without a scheme it is HTTP, and then the port is {@value #DEFAULT_PORT} unless another is named. */
    public static String parse(String text) {
        return parse(text, false);
    }

    /** @param https whether an address without a scheme means HTTPS */
    public static String parse(String text, boolean https) {
        boolean hasScheme = text.contains("://");
        try {
            URI url = new URI(hasScheme ? text.strip() : (https ? "https://" : "http://") + text.strip());
            String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
            if (!Set.of("http", "https").contains(scheme) || url.getHost() == null || url.getPort() > MAX_PORT
                    || url.getRawAuthority().endsWith(":") || url.getRawQuery() != null || url.getRawFragment() != null) {
                throw invalid(text);
            }
            String port = hasScheme || url.getPort() >= 0 ? "" : ":" + DEFAULT_PORT;
            return scheme + "://" + url.getRawAuthority() + port + url.getRawPath().replaceFirst("(/api/v1)?/*$", "");
        } catch (URISyntaxException e) {
            throw invalid(text);
        }
    }

    static CliException invalid(String text) {
        return new CliException("'" + text + "' is not the URL of an admin endpoint, for example http://host:10080");
    }
}
