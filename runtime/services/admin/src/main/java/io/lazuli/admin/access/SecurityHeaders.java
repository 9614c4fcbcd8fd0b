package io.lazuli.admin.access;

import io.vertx.core.http.HttpServerResponse;

/** What every answer of the management port tells a browser: no other origin may frame, embed or reinterpret it. */
public final class SecurityHeaders {

    private static final String POLICY = "Content-Security-Policy";
    private static final String OF_PAGES = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob: data:;"
            + " font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";
    /** A browser lays out a lone image or text with inline styles of its own. */
    private static final String OF_USER_DATA = "sandbox; default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

    private SecurityHeaders() {}

    public static void add(HttpServerResponse response) {
        response.putHeader(POLICY, OF_PAGES)
                .putHeader("X-Frame-Options", "DENY")
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Cross-Origin-Resource-Policy", "same-origin")
                .putHeader("Referrer-Policy", "same-origin");
    }

    /** For what users have stored: it runs no script and has no origin. */
    public static void sandbox(HttpServerResponse response) {
        response.putHeader(POLICY, OF_USER_DATA);
    }
}
