package io.lazuli.identity.token;

import io.lazuli.api.Resource;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Draft;
import io.lazuli.identity.directory.Fact.Salt;
import io.lazuli.identity.directory.IdentityNames;
import io.lazuli.kernel.Blocking;
import io.lazuli.security.SigningKey;
import io.lazuli.security.identity.Delegations;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import io.lazuli.security.identity.RoleGrant;
import io.lazuli.service.projects.Projects;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Derives the secret of an owner in an account from the issuer's root, the account's salt and the owner's epoch. */
public final class DelegationSecrets implements Delegations {

    private static final int MAX_AT_ONCE = 256;
    private static final long MAX_CACHED_CHARACTERS = 4 << 20;

    /** The owner of a link has its maker's id, with this in place of the GUID's version. No principal has such an id. */
    private static final char LINK_VERSION = 'a';
    private static final int VERSION_INDEX = 14;

    private record Derived(long revision, Delegation delegation) {}

    private final Keys keys;
    private final DirectoryLease lease;
    private final Projects projects;
    private final IdentityExecutor executor = new IdentityExecutor("requests for delegation keys", MAX_AT_ONCE);
    private final ClearingCache<Derived> derived = new ClearingCache<>(MAX_CACHED_CHARACTERS);

    public DelegationSecrets(Keys keys, Projects projects) {
        this.keys = keys;
        this.lease = keys.lease();
        this.projects = projects;
    }

    @Override
    public CompletableFuture<Delegation> begin(String account, Login owner) {
        LeasedLogin login = (LeasedLogin) owner;
        return executor.run(() -> {
            // The login must count in the very snapshot that gives the epoch. Else a key could outlast a reset.
            Snapshot snapshot = prepared(account, login.enrolment());
            return in(snapshot, account, login.in(snapshot).id());
        });
    }

    @Override
    public CompletableFuture<Delegation> beginLink(String account, String makerId, long issuedAtMillis) {
        return executor.run(() -> {
            Snapshot snapshot = prepared(account, draft -> { });
            return in(snapshot, account, makerId.equals(Principal.PLATFORM_ID) ? makerId
                    : withVersion(snapshot.activeSince(makerId, issuedAtMillis).id(), LINK_VERSION));
        });
    }

    private Snapshot prepared(String account, Consumer<Draft> more) {
        keys.founded();
        lease.apply(draft -> {
            more.accept(draft);
            if (draft.before().find(Salt.class, account).isEmpty()) {
                draft.put(new Salt(account, keys.randoms().secret(),
                        Blocking.await(projects.of(Resource.account(account))).orElse("")));
            }
        });
        return lease.now();
    }

    @Override
    public CompletableFuture<Delegation> current(String account, String ownerId) {
        return lease.decide(snapshot -> in(snapshot, account, ownerId));
    }

    @Override
    public CompletableFuture<Delegation> newest(String account, String ownerId) {
        return lease.newest().thenApply(snapshot -> in(snapshot, account, ownerId));
    }

    private Delegation in(Snapshot snapshot, String account, String ownerId) {
        Directory directory = snapshot.directory();
        String name = account + " " + ownerId;
        if (derived.get(name) instanceof Derived known && known.revision() == directory.revision()) {
            return known.delegation();
        }
        Salt salt = directory.find(Salt.class, account).filter(any -> !snapshot.keys().isEmpty())
                .orElseThrow(() -> IdentityException.refused("the delegation keys of the account were revoked"));
        boolean ofLink = IdentityNames.isGuid(ownerId) && ownerId.charAt(VERSION_INDEX) == LINK_VERSION;
        String principalId = ofLink ? withVersion(ownerId, '8') : ownerId;
        Principal owner = ownerId.equals(Principal.PLATFORM_ID) ? Principal.platform(account)
                : ofLink ? linkOwner(ownerId, snapshot.active(principalId), salt) : snapshot.active(ownerId);
        SigningKey secret = new SigningKey(snapshot.keys().getLast()
                .derive("delegation " + name + " " + salt.value() + " " + directory.validityOf(principalId).epoch()));
        // Callers may compare secrets by identity.
        if (derived.get(name) instanceof Derived before && before.delegation().secret().matches("", secret.sign(""))) {
            secret = before.delegation().secret();
        }
        return derived.put(name, new Derived(directory.revision(), new Delegation(secret, owner)), 1 << 10).delegation();
    }

    private static Principal linkOwner(String id, Principal maker, Salt salt) {
        List<String> scopes = List.of("cloud", "project/" + salt.project(), "account/" + salt.id());
        boolean operates = maker.grants().stream()
                .anyMatch(grant -> List.of("operator", "owner").contains(grant.role()) && scopes.contains(grant.scope()));
        return new Principal(maker.kind(), id, maker.name(), maker.displayName(), maker.mail(), maker.provider(), maker.groups(),
                operates ? RoleGrant.ofAllData(maker.text(), salt.id(), salt.project()) : List.of());
    }

    private static String withVersion(String guid, char version) {
        return guid.substring(0, VERSION_INDEX) + version + guid.substring(VERSION_INDEX + 1);
    }
}
