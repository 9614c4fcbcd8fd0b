package io.lazuli.gateway.policy;

import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/** Reads the scheme {@code Basic} of RFC 7617. */
public final class BasicCredentials {

    private static final String SCHEME = "Basic ";

    private BasicCredentials() {}

    /**
     * Returns the bytes of the password in the value of an {@code Authorization} header, whatever the user's name is. It is empty
     * if the value is null, has another scheme or is malformed.
     */
    public static Optional<byte[]> password(String authorization) {
        if (authorization == null || !authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return Optional.empty();
        }
        byte[] pair;
        try {
            pair = Base64.getDecoder().decode(authorization.substring(SCHEME.length()).strip());
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
        for (int at = 0; at < pair.length; at++) {
            if (pair[at] == ':') {
                return Optional.of(Arrays.copyOfRange(pair, at + 1, pair.length));
            }
        }
        return Optional.empty();
    }
}
