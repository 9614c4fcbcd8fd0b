package io.lazuli.security;

/** Reads the scheme {@code Bearer} of RFC 6750. */
public final class BearerToken {

    private static final String SCHEME = "Bearer ";

    private BearerToken() {}

    /** The token in the value of an {@code Authorization} header; null if the value is null or has another scheme. */
    public static String of(String authorization) {
        return authorization != null && authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
                ? authorization.substring(SCHEME.length()).strip() : null;
    }
}
