package io.lazuli.identity.token;

import io.lazuli.identity.directory.Draft;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** A genuine credential. It finds its principal anew in each revision of the directory. */
public final class LeasedLogin implements Login {

    /** It names no snapshot, so a cached login keeps no old one in memory. */
    private record Found(long revision, CompletableFuture<Principal> principal) {}

    private final DirectoryLease lease;
    private final Function<Snapshot, Principal> find;
    private final Consumer<Draft> enrolment;
    private final Optional<Session> session;
    private final long issuedAtMillis;
    private final long expiresAtMillis;
    private volatile Found found = new Found(-1, null);

    /**
     * Of an outside provider's token.
     *
     * @param find throws an {@link IdentityException} if the credential does not count in that snapshot
     * @param enrolment stores its user, whom a delegation key needs in the directory
     */
    public LeasedLogin(DirectoryLease lease, Function<Snapshot, Principal> find, Consumer<Draft> enrolment, long issuedAtMillis,
            long expiresAtMillis) {
        this(lease, find, enrolment, Optional.empty(), issuedAtMillis, expiresAtMillis);
    }

    private LeasedLogin(DirectoryLease lease, Function<Snapshot, Principal> find, Consumer<Draft> enrolment,
            Optional<Session> session, long issuedAtMillis, long expiresAtMillis) {
        this.enrolment = enrolment;
        this.lease = lease;
        this.find = find;
        this.session = session;
        this.issuedAtMillis = issuedAtMillis;
        this.expiresAtMillis = expiresAtMillis;
    }

    /**
     * Of what one of the issuer's keys has signed or sealed. It ends with that key.
     *
     * @param revocationId under which it would be revoked; empty for a cookie
     */
    static LeasedLogin of(DirectoryLease lease, String keyId, Session session, String revocationId, long issuedAtMillis,
            long expiresAtMillis) {
        return new LeasedLogin(lease, snapshot -> {
            if (snapshot.key(keyId).isEmpty()) {
                throw IdentityException.refused("the issuer's keys were revoked; sign in again");
            }
            snapshot.requireUnrevoked(revocationId);
            return snapshot.active(session);
        }, draft -> { }, Optional.of(session), issuedAtMillis, expiresAtMillis);
    }

    @Override
    public CompletableFuture<Principal> current() {
        CompletableFuture<Snapshot> leased = lease.leased();
        Found last = found;
        return leased.isDone() && !leased.isCompletedExceptionally()
                && leased.join().directory().revision() == last.revision() ? last.principal() : lease.decide(this::in);
    }

    @Override
    public CompletableFuture<Principal> newest() {
        return lease.newest().thenApply(this::in);
    }

    Principal in(Snapshot snapshot) {
        Found last = found;
        if (last.revision() != snapshot.directory().revision()) {
            last = new Found(snapshot.directory().revision(), CompletableFuture.completedFuture(find.apply(snapshot)));
            found = last;
        }
        return last.principal().join();
    }

    Consumer<Draft> enrolment() {
        return enrolment;
    }

    /** Empty for the token of an outside provider. */
    Optional<Session> session() {
        return session;
    }

    @Override
    public boolean isInPerson() {
        return session.filter(own -> own.clientId().isEmpty()).isPresent();
    }

    @Override
    public long issuedAtMillis() {
        return issuedAtMillis;
    }

    @Override
    public long expiresAtMillis() {
        return expiresAtMillis;
    }
}
