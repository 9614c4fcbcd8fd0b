package io.lazuli.identity.web;

import java.util.Map;

/** An error of RFC 6749. Programs get it as JSON or in a redirect, and people as a page. */
final class OAuthException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int status;
    private final String error;

    /** @param description a sentence that begins in lower case, without its full stop */
    OAuthException(int status, String error, String description) {
        super(description, null, false, false);
        this.status = status;
        this.error = error;
    }

    static OAuthException invalidRequest(String description) {
        return new OAuthException(400, "invalid_request", description);
    }

    static OAuthException invalidGrant(String description) {
        return new OAuthException(400, "invalid_grant", description);
    }

    int status() {
        return status;
    }

    /** The RFC allows only a part of ASCII in a description. */
    Map<String, String> fields() {
        return Map.of("error", error, "error_description", getMessage().replaceAll("[^ !#-\\[\\]-~]", "?"));
    }
}
