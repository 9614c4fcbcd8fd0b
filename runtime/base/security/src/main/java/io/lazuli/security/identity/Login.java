package io.lazuli.security.identity;

import java.util.concurrent.CompletableFuture;

/** A genuine token or cookie. What lasts, such as a stream, asks it again every few seconds. Any thread. */
public interface Login {

    /**
     * Its principal as of the last 2 s, or 45 s while the store does not answer. The result is usually complete at once, and
     * is the same instance until the directory changes. It fails with an {@link IdentityException} if the principal was disabled
     * or removed, or has signed out. It does not look at {@link #expiresAtMillis}.
     */
    CompletableFuture<Principal> current();

    /** As {@link #current}, with every change that was acknowledged. Ask this before a refusal for lack of rights. */
    CompletableFuture<Principal> newest();

    /** Whether it is a session at the cloud's own issuer that no registered client holds. */
    default boolean isInPerson() {
        return false;
    }

    long issuedAtMillis();

    long expiresAtMillis();
}
