package io.lazuli.storage.protocol.http;

import io.lazuli.kernel.Failures;
import io.lazuli.security.DelegatedSas;
import io.lazuli.security.DelegationVerifier;
import io.lazuli.security.QueryString;
import io.lazuli.security.RefusedException;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.lazuli.security.identity.Delegations;
import io.lazuli.security.identity.Principal;
import io.lazuli.security.identity.SecondLook;
import java.util.Optional;

/** A request's signature by a user delegation key. It names its owner for as long as the owner's secret fits it. Any thread. */
final class DelegatedRequest {

    private final DelegationVerifier verifier;
    private final String account;
    private final String signature;
    private final DelegatedSas usual;
    /** With plus signs read literally; the same as the usual one if that changes nothing. */
    private final DelegatedSas literal;
    private volatile SigningKey fitting;
    private volatile boolean signedLiterally;

    /** @throws RefusedException if the signature is not in its form */
    DelegatedRequest(
            DelegationVerifier verifier, StorageService service, String account, QueryString query, Requirement requirement) {
        this.verifier = verifier;
        this.account = account;
        this.signature = query.first("sig");
        this.usual = DelegatedSas.of(service, query, requirement.resource(), requirement.blob());
        this.literal = query == query.literal() ? usual
                : DelegatedSas.of(service, query.literal(), requirement.resource(), requirement.blob());
    }

    /** The reading that was signed, or the usual one before that is known. */
    DelegatedSas sas() {
        return signedLiterally ? literal : usual;
    }

    boolean isSignedLiterally() {
        return signedLiterally;
    }

    RoleHolder.Source owner(Delegations delegations) {
        String id = usual.key().ownerId();
        return new RoleHolder.Source(Optional.empty(), () -> delegations.current(account, id).handle(this::owner),
                () -> delegations.newest(account, id).handle(this::owner));
    }

    /** A stranger does not learn whether the owner exists. */
    private Principal owner(Delegations.Delegation delegation, Throwable failure) {
        if (failure != null && !SecondLook.isRefusal(failure)) {
            throw Failures.unchecked(Failures.cause(failure));
        }
        if (failure != null || !fits(delegation.secret())) {
            throw RefusedException.failed("Signature did not match, or its key was revoked. String to sign used was "
                    + usual.stringToSign(account));
        }
        return delegation.owner();
    }

    private boolean fits(SigningKey secret) {
        if (secret == fitting) {
            return true;
        }
        if (!verifier.isGenuine(usual, signature, account, secret)) {
            if (literal == usual || !verifier.isGenuine(literal, signature, account, secret)) {
                return false;
            }
            signedLiterally = true;
        }
        fitting = secret;
        return true;
    }
}
