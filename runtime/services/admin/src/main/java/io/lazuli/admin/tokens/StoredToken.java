package io.lazuli.admin.tokens;

import io.lazuli.api.Omittable;

/**
 * A named token as the cloud keeps it.
 *
 * @param id random, and never shown; sessions are signed with it, so a later token of this name has none of them
 * @param hash {@link TokenText#hash} of what its holder sends
 * @param home the scope in which it was made, whose owners manage it
 * @param makerId of the user, client or deployment that has made it, also through other tokens. It ends with all sessions
 *     of that. Null if there is none
 */
public record StoredToken(String name, String id, String hash, Scope home, String createdBy, long createdAtMillis,
        long expiresAtMillis, Serial serial, @Omittable String makerId) {

    static final String PRINCIPAL_PREFIX = "token/";

    /**
     * Tells a restore whether a cloud has ever known a token.
     *
     * @param origin stands for the cloud that has made it
     * @param number counts the tokens of that origin, from 1
     */
    public record Serial(String origin, long number) {}

    public String principal() {
        return PRINCIPAL_PREFIX + name;
    }

    public boolean hasEndedAt(long nowMillis) {
        return nowMillis >= expiresAtMillis;
    }

    StoredToken movedTo(Scope other) {
        return new StoredToken(name, id, hash, other, createdBy, createdAtMillis, expiresAtMillis, serial, makerId);
    }
}
