package io.lazuli.security.identity;

import io.lazuli.security.SigningKey;
import java.util.concurrent.CompletableFuture;

/** The secrets from which user delegation keys are derived. No key is stored. Results behave as those of {@link Login}. */
public interface Delegations {

    /**
     * @param secret of this owner in this account. It changes when the account's keys are revoked or the owner's sessions are
     *     ended, and is the same instance while the directory does not change
     * @param owner as it is now
     */
    record Delegation(SigningKey secret, Principal owner) {}

    /**
     * For a new key. It may write to the store. The caller has checked that the owner may have one. It is refused if the login
     * has ended since.
     */
    CompletableFuture<Delegation> begin(String account, Login owner);

    /**
     * For a link that an operator of the account makes through the management API. Its owner has all data roles on the account,
     * as long as the maker is active and operates it.
     *
     * @param makerId of a user, client or deployment; {@link Principal#PLATFORM_ID} for the holder of a management token
     * @param issuedAtMillis of the maker's login
     */
    CompletableFuture<Delegation> beginLink(String account, String makerId, long issuedAtMillis);

    /** For a signature that names this owner. It is refused if the owner is unknown or disabled. */
    CompletableFuture<Delegation> current(String account, String ownerId);

    /** As {@link #current}, with every change that was acknowledged. Ask this before a refusal. */
    CompletableFuture<Delegation> newest(String account, String ownerId);
}
