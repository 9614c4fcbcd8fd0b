package io.lazuli.security.identity;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Checks bearer tokens: those of the cloud's issuer, and those of outside providers that are trusted for it. Every node has
 * one. Any thread. Nothing here blocks; results fail with an {@link IdentityException} within 10 s, and complete on any thread.
 */
public interface Authenticator {

    /** Of a token, in characters. */
    int MAX_TOKEN_LENGTH = 12 << 10;

    /**
     * Checks signature, issuer, audience and time. The result is complete at once for a token that was seen before, so callers
     * need no cache. They must still ask the login for its principal.
     *
     * @param audiences of {@link Audiences}; one must fit
     */
    CompletableFuture<Login> verify(String token, Set<String> audiences);

    /**
     * The principal with this id, as {@link Login#current} tells it. It is refused if that is disabled or removed, or if all its
     * sessions were ended after {@code sinceMillis}.
     */
    CompletableFuture<Principal> active(String principalId, long sinceMillis);

    /** A GUID. */
    String tenantId();

    /** Where this node sends clients to sign in, such as {@code https://login.example.org}. It ends without a slash. */
    String url();

    /** The {@code iss} of the tokens that this node makes, from which OpenID Connect's discovery starts. */
    default String issuer() {
        return url() + "/" + tenantId() + "/v2.0";
    }
}
