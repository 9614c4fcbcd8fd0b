package io.lazuli.storage.protocol.http;

import io.lazuli.security.SigningKey;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.Delegations;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import io.lazuli.security.identity.RoleGrant;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/** Knows one user, whose token is {@code good}. A test decides what this node's copy says, and what is newest. */
final class FakeDirectory implements Authenticator, Delegations, Login {

    static final String ID = "11111111-2222-4333-8444-555555555555";

    volatile CompletableFuture<Principal> current = alice();
    volatile CompletableFuture<Principal> newest = current;
    volatile SigningKey secret = SigningKey.random(new SecureRandom());
    volatile long expiresAtMillis = Long.MAX_VALUE;
    /** Gets a permit for each question. */
    final Semaphore asked = new Semaphore(0);

    /** @param grants each a role, a blank, and what follows the account in its scope */
    static CompletableFuture<Principal> alice(String... grants) {
        return CompletableFuture.completedFuture(new Principal(Principal.Kind.USER, ID, "alice", "", "", Principal.LOCAL,
                List.of(), Stream.of(grants).map(grant -> grant.split(" ", -1))
                        .map(words -> new RoleGrant("user/alice", words[0], "account/shop" + words[1], "", "owner", 0))
                        .toList()));
    }

    void set(CompletableFuture<Principal> principal) {
        newest = principal;
        current = principal;
    }

    @Override
    public CompletableFuture<Login> verify(String token, Set<String> audiences) {
        return token.equals("good") ? CompletableFuture.completedFuture(this)
                : CompletableFuture.failedFuture(IdentityException.refused("no such token"));
    }

    @Override
    public CompletableFuture<Principal> active(String principalId, long sinceMillis) {
        throw new UnsupportedOperationException();
    }

    @Override
    public String tenantId() {
        return "TENANT";
    }

    @Override
    public String url() {
        return "https://127.0.0.1:1";
    }

    @Override
    public CompletableFuture<Principal> current() {
        CompletableFuture<Principal> now = current;
        asked.release();
        return now;
    }

    @Override
    public CompletableFuture<Delegation> current(String account, String ownerId) {
        return current().thenApply(owner -> new Delegation(secret, owner));
    }

    @Override
    public CompletableFuture<Principal> newest() {
        return newest;
    }

    @Override
    public CompletableFuture<Delegation> newest(String account, String ownerId) {
        return newest.thenApply(owner -> new Delegation(secret, owner));
    }

    @Override
    public CompletableFuture<Delegation> begin(String account, Login owner) {
        return newest(account, ID);
    }

    @Override
    public CompletableFuture<Delegation> beginLink(String account, String makerId, long issuedAtMillis) {
        return newest(account, makerId);
    }

    @Override
    public long issuedAtMillis() {
        return 0;
    }

    @Override
    public long expiresAtMillis() {
        return expiresAtMillis;
    }
}
