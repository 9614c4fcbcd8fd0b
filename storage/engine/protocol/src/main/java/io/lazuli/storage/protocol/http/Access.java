package io.lazuli.storage.protocol.http;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.security.BlobSas;
import io.lazuli.security.GrantedKeys;
import io.lazuli.security.RefusedException;
import io.lazuli.security.SasGrant;
import io.lazuli.security.StoredPolicy;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import io.lazuli.security.identity.SecondLook;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.ContainerState.PublicAccess;
import io.lazuli.storage.partition.properties.AccessPolicy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * What the sender of one request may, whose credentials are genuine. A stored access policy, a container's public access and a
 * principal's roles count as they are when the operation runs, so {@link #completed} comes before anything else is done.
 * Immutable.
 */
public final class Access {

    /** From this version on who may not read without credentials is asked for them. */
    private static final String CHALLENGED_SINCE = "2019-12-12";

    private final Sender sender;
    private final Requirement requirement;

    /** Each rule switches over all kinds, so a new kind may nothing before somebody has said what. */
    private sealed interface Sender {}

    /** @param keyCheck throws {@link RefusedException} once the key that signed counts no more */
    private record KeyHolder(Runnable keyCheck) implements Sender {}

    private record Signed(SasGrant grant, Clock clock, Runnable keyCheck) implements Sender {}

    private record Bearer(RoleHolder holder) implements Sender {}

    private record Delegated(SasGrant grant, RoleHolder holder) implements Sender {}

    /** Who says nothing of himself: it is told in the words of that version what he may not. */
    private record Anonymous(boolean judged, ServiceVersion version) implements Sender {}

    private Access(Sender sender, Requirement requirement) {
        this.sender = sender;
        this.requirement = requirement;
    }

    /** Of who has signed with the account's key, and may everything. */
    static Access ofKeyHolder(Runnable keyCheck) {
        return new Access(new KeyHolder(keyCheck), null);
    }

    /** To a read of what is everybody's, whoever asks. */
    public static Access ofEverybody(Requirement requirement, ServiceVersion version) {
        return new Access(new Anonymous(true, version), requirement);
    }

    /** Of somebody unknown, to be judged by the container's public access. */
    static Access ofPublic(Requirement requirement, ServiceVersion version) {
        return new Access(new Anonymous(false, version), requirement);
    }

    /** @throws RefusedException unless a grant that is complete covers the requirement */
    static Access of(SasGrant grant, Requirement requirement, Clock clock, Runnable keyCheck) {
        Access access = new Access(new Signed(grant, clock, keyCheck), requirement);
        if (access.isComplete()) {
            access.require(requirement);
        }
        return access;
    }

    /** @param holder has been found to meet the requirement */
    static Access ofBearer(RoleHolder holder, Requirement requirement) {
        return new Access(new Bearer(holder), requirement);
    }

    /** @throws RefusedException unless both the signature and its owner's roles cover the requirement */
    static Access ofDelegation(SasGrant grant, RoleHolder owner, Requirement requirement) {
        Access access = new Access(new Delegated(grant, owner), requirement);
        access.require(requirement);
        return access;
    }

    /** Whether neither a stored access policy, nor a container's public access, nor roles are needed to judge it. */
    public boolean isComplete() {
        return switch (sender) {
            case KeyHolder key -> true;
            case Signed signed -> signed.grant().isComplete();
            case Bearer bearer -> false;
            case Delegated delegated -> false;
            case Anonymous anonymous -> anonymous.judged();
        };
    }

    /**
     * To be asked when the request runs: a body may come long after its head, and meanwhile keys are rolled and accounts deleted.
     *
     * @throws RefusedException if a key of the account has signed, and counts no more
     */
    void requireGoodKey() {
        if (sender instanceof KeyHolder key) {
            key.keyCheck().run();
        } else if (sender instanceof Signed signed) {
            signed.keyCheck().run();
        }
    }

    /**
     * To be asked after a wait. The times of a stored access policy are checked when it is read.
     *
     * @throws RefusedException if the signature or its delegation key has expired
     * @throws IdentityException if the token has
     */
    public void requireUnexpired(long nowMillis) {
        if (grant() != null && grant().isComplete()) {
            grant().inTimeAt(nowMillis);
        }
        if (login().filter(token -> token.expiresAtMillis() <= nowMillis).isPresent()) {
            throw IdentityException.refused("the token has expired");
        }
    }

    /** Whether the request has brought no credentials. */
    public boolean isAnonymous() {
        return sender instanceof Anonymous;
    }

    /**
     * This access judged as things are now. Fails with {@code RefusedException} unless the requirement that it was asked for
     * with is met, or throws it if the key that signed counts no more.
     *
     * @param policies reads those of the container, queue or table (in lower case) that the signature is for, linearizably; called only if needed
     * @param publicAccess reads a container's, linearizably; called only if needed
     */
    public CompletionStage<Access> completed(
            Function<String, CompletionStage<List<AccessPolicy>>> policies, Function<String, CompletionStage<PublicAccess>> publicAccess) {
        requireGoodKey();
        if (isComplete()) {
            return CompletableFuture.completedStage(this);
        }
        return switch (sender) {
            case KeyHolder key -> CompletableFuture.completedStage(this);
            case Signed(SasGrant grant, Clock clock, Runnable keyCheck) -> policies.apply(grant.resource())
                    .exceptionally(failure -> ifResourceIsGone(failure, List.of()))
                    .thenApply(found ->
                            of(grant.completedBy(named(grant, found), clock.epochMillis()), requirement, clock, keyCheck));
            case Bearer bearer -> withRolesNow();
            case Delegated delegated -> withRolesNow();
            case Anonymous anonymous -> publicAccess.apply(requirement.resource())
                    .exceptionally(failure -> ifResourceIsGone(failure, PublicAccess.NONE))
                    .thenApply(level -> judged(level, anonymous.version()));
        };
    }

    /** The same for a service without containers. */
    public CompletionStage<Access> completed(Function<String, CompletionStage<List<AccessPolicy>>> policies) {
        return completed(policies, container -> CompletableFuture.completedStage(PublicAccess.NONE));
    }

    /** Fails if it depends on a principal's roles, and these do not allow the request any more. */
    public CompletionStage<Access> withRolesNow() {
        return dependsOnRoles()
                ? holder().meeting(requirement.ofRoles()).thenApply(this::with) : CompletableFuture.completedStage(this);
    }

    boolean dependsOnRoles() {
        return holder() != null;
    }

    private RoleHolder holder() {
        return sender instanceof Bearer bearer ? bearer.holder()
                : sender instanceof Delegated delegated ? delegated.holder() : null;
    }

    private Access with(RoleHolder newer) {
        return new Access(grant() == null ? new Bearer(newer) : new Delegated(grant(), newer), requirement);
    }

    private SasGrant grant() {
        return sender instanceof Signed signed ? signed.grant()
                : sender instanceof Delegated delegated ? delegated.grant() : null;
    }

    /**
     * Runs work that calls {@link #require} before it does anything. If roles are lacking, it runs once more with the newest.
     */
    public <T> CompletionStage<T> attempt(Function<Access, CompletionStage<T>> work) {
        try {
            return work.apply(this);
        } catch (RefusedException refused) {
            if (!dependsOnRoles()) {
                throw refused;
            }
            return holder().newest().thenApply(this::with).thenCompose(work);
        }
    }

    /** Older clients learn no more than that there is nothing for them. */
    private Access judged(PublicAccess level, ServiceVersion version) {
        if (level.compareTo(requirement.ofPublic()) < 0) {
            throw new StorageException(version.isSince(CHALLENGED_SINCE)
                    ? StorageErrorCode.NO_AUTHENTICATION_INFORMATION : StorageErrorCode.RESOURCE_NOT_FOUND);
        }
        return ofEverybody(requirement, version);
    }

    /**
     * The policies went with their container, queue or table. This is no error of its own, because who asks may not
     * know what exists.
     */
    private static <T> T ifResourceIsGone(Throwable failure, T none) {
        Throwable cause = Failures.cause(failure);
        boolean gone = cause instanceof StorageException refused
                && (refused.error() == StorageErrorCode.QUEUE_NOT_FOUND || refused.error() == StorageErrorCode.TABLE_NOT_FOUND
                        || refused.error() == StorageErrorCode.CONTAINER_NOT_FOUND);
        if (gone) {
            return none;
        }
        throw Failures.unchecked(cause);
    }

    private static StoredPolicy named(SasGrant grant, List<AccessPolicy> policies) {
        for (AccessPolicy policy : policies) {
            if (policy.id().equals(grant.policy())) {
                return new StoredPolicy(policy.start(), policy.expiry(), policy.permission());
            }
        }
        return null;
    }

    /**
     * For one of several operations in a request.
     *
     * @throws RefusedException unless it is allowed
     * @throws IllegalStateException if it still needs its stored access policy
     */
    public void require(Requirement operation) {
        switch (sender) {
            case KeyHolder key -> { }
            case Signed signed -> require(signed.grant(), operation);
            case Bearer bearer -> bearer.holder().require(operation.ofRoles());
            case Delegated delegated -> {
                require(delegated.grant(), operation);
                delegated.holder().require(operation.ofRoles());
            }
            case Anonymous anonymous -> {
                if (operation.ofPublic() != requirement.ofPublic()) {
                    throw new StorageException(StorageErrorCode.NO_AUTHENTICATION_INFORMATION);
                }
            }
        }
    }

    private static void require(SasGrant grant, Requirement operation) {
        grant.require(operation.resourceType(), operation.resource(), operation.ofAccount(), operation.ofService());
    }

    /** Whether these credentials also allow that on another resource of the account. A signature is only for its own address. */
    public CompletionStage<Boolean> alsoAllows(Requirement other) {
        return switch (sender) {
            case KeyHolder key -> CompletableFuture.completedStage(true);
            case Bearer bearer -> bearer.holder().meeting(other.ofRoles()).handle((holder, failure) -> {
                if (failure != null && !SecondLook.isRefusal(failure)) {
                    throw Failures.unchecked(Failures.cause(failure));
                }
                return failure == null;
            });
            case Signed signed -> CompletableFuture.completedStage(false);
            case Delegated delegated -> CompletableFuture.completedStage(false);
            case Anonymous anonymous -> CompletableFuture.completedStage(false);
        };
    }

    /** Whose token the request has brought; empty for other credentials. */
    public Optional<Principal> bearer() {
        return sender instanceof Bearer bearer ? Optional.of(bearer.holder().principal()) : Optional.empty();
    }

    /** Whether it has brought the account's key or a token. Anybody may hold a signature. */
    public boolean isIdentified() {
        return sender instanceof KeyHolder || sender instanceof Bearer;
    }

    /** Whether the credentials are also for another blob of the request's container. It says nothing of their permissions. */
    public boolean reachesBlob(String name) {
        return switch (sender) {
            case KeyHolder key -> true;
            case Bearer bearer -> true;
            case Signed signed -> signed.grant().reachesBlob(name);
            case Delegated delegated -> delegated.grant().reachesBlob(name);
            case Anonymous anonymous -> requirement.ofPublic() == PublicAccess.CONTAINER;
        };
    }

    /** Of the token that the request has brought; empty for other credentials. */
    public Optional<Login> login() {
        return sender instanceof Bearer bearer ? bearer.holder().source().login() : Optional.empty();
    }

    /** Whose roles have allowed the request; empty if it needed none. */
    public Optional<Principal> principal() {
        return Optional.ofNullable(holder()).map(RoleHolder::principal);
    }

    /** @throws RefusedException unless that entity may be asked for or changed */
    public void requireKey(String partitionKey, String rowKey) {
        if (grant() != null) {
            grant().requireKey(partitionKey, rowKey);
        }
    }

    /** What answers to reads of blobs say instead of what the blobs say. */
    public BlobSas.ResponseHeaders responseHeaders() {
        return grant() == null ? BlobSas.ResponseHeaders.NONE : grant().responseHeaders();
    }

    /** The entities that may be seen and changed; what a query finds beyond is left out. */
    public GrantedKeys grantedKeys() {
        return grant() == null ? GrantedKeys.ALL : grant().grantedKeys();
    }
}
