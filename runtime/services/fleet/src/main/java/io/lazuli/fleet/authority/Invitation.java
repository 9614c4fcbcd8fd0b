package io.lazuli.fleet.authority;

import io.lazuli.api.fleet.AuthorityApi.NodeInvitation;
import io.lazuli.kernel.files.Sha256;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The stored form of a token that admits one machine.
 *
 * @param publicKey of the first machine that has shown the token; empty before
 * @param node that it has admitted; empty before
 */
record Invitation(String secretHash, long madeAtMillis, List<String> duties, String faultDomain, String publicKey, String node,
        boolean revoked) {

    static final Duration LIFE = Duration.ofHours(1);
    private static final int ID_CHARS = 8;

    static Invitation of(String secret, long nowMillis, List<String> duties, String faultDomain) {
        return new Invitation(Sha256.of(secret), nowMillis, duties, faultDomain, "", "", false);
    }

    static String idOf(String secret) {
        return Sha256.of(secret).substring(0, ID_CHARS);
    }

    String id() {
        return secretHash.substring(0, ID_CHARS);
    }

    /** One that was made by a clock far ahead does not last until that time. */
    boolean hasExpired(long nowMillis) {
        return Math.abs(nowMillis - madeAtMillis) >= LIFE.toMillis();
    }

    /** Why it does not admit the machine with this key. */
    Optional<String> refusal(String key, long nowMillis) {
        if (revoked) {
            return Optional.of("is revoked");
        }
        if (!publicKey.isEmpty() && !publicKey.equals(key)) {
            return Optional.of("was used by another machine");
        }
        return hasExpired(nowMillis) ? Optional.of("has expired") : Optional.empty();
    }

    Invitation boundTo(String key, String name) {
        return new Invitation(secretHash, madeAtMillis, duties, faultDomain, key, name, revoked);
    }

    Invitation revoke() {
        return new Invitation(secretHash, madeAtMillis, duties, faultDomain, publicKey, node, true);
    }

    NodeInvitation describe(long nowMillis) {
        return new NodeInvitation(id(), state(nowMillis), madeAtMillis + LIFE.toMillis(), duties, faultDomain, node);
    }

    private String state(long nowMillis) {
        if (!node.isEmpty() || revoked) {
            return node.isEmpty() ? "revoked" : "used";
        }
        if (hasExpired(nowMillis)) {
            return "expired";
        }
        return publicKey.isEmpty() ? "open" : "claimed";
    }
}
