package io.lazuli.storage.protocol.http;

import io.lazuli.kernel.Clock;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.BearerToken;
import io.lazuli.security.DelegatedSas;
import io.lazuli.security.DelegationVerifier;
import io.lazuli.security.Permission;
import io.lazuli.security.QueryString;
import io.lazuli.security.RefusedException;
import io.lazuli.security.ResourceType;
import io.lazuli.security.SasGrant;
import io.lazuli.security.SasVerifier;
import io.lazuli.security.SharedKeyVerifier;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.DataAction;
import io.lazuli.security.identity.Login;
import io.lazuli.storage.partition.blob.ContainerState.PublicAccess;
import io.lazuli.storage.protocol.http.StorageProtocol.PlannedRequest;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Finds out who sends a request and whether he may: by the {@code Authorization} header (SharedKey, SharedKeyLite, Bearer), else
 * by a shared access signature in the URI. One per event loop and service; keeps nothing but a bounded number of verified
 * signatures and delegation keys.
 */
public final class Authorizer {

    private static final String BEARER_SINCE = "2017-11-09";
    private static final Set<String> AUDIENCES = Set.of(Audiences.STORAGE);

    private final StorageService service;
    private final AccountKeys accounts;
    private final Optional<StorageIdentities> identities;
    private final Clock clock;
    private final SharedKeyVerifier sharedKey;
    private final SharedKeyVerifier nodeKey;
    private final SasVerifier signatures;
    private final DelegationVerifier delegated;

    /** @param identities without them only the accounts' keys count */
    public Authorizer(StorageService service, AccountKeys accounts, Optional<StorageIdentities> identities, Clock clock) {
        this.service = service;
        this.accounts = accounts;
        this.identities = identities;
        this.clock = clock;
        this.sharedKey = new SharedKeyVerifier(accounts, clock);
        this.nodeKey = new SharedKeyVerifier(account -> accounts.nodeKey().stream().toList(), clock);
        this.signatures = new SasVerifier(service, accounts, clock);
        this.delegated = new DelegationVerifier(service, clock);
    }

    /** Whether there is such an account. */
    public boolean isAccount(String account) {
        return !accounts.keysOf(account).isEmpty();
    }

    /** Tells a client without good credentials which are wanted. */
    String challenge() {
        return identities.map(StorageIdentities::challenge).orElse("SharedKey realm=\"storage\"");
    }

    /**
     * Verifies credentials and, unless a stored access policy must be read first, that they cover the operation. Without any,
     * the access is judged by the container's public access when the operation runs, if that could allow it.
     *
     * @param planner plans the request once it is allowed. If the directory must be asked first, the plan is a postponed one
     * @throws RefusedException if the credentials are not genuine or do not cover it
     */
    public PlannedRequest plan(ServiceRequest request, Requirement requirement, Function<Access, PlannedRequest> planner) {
        String authorization = request.header("Authorization");
        String token = BearerToken.of(authorization);
        if (token != null && identities.isPresent()) {
            if (!request.version().isSince(BEARER_SINCE)) {
                throw RefusedException.failed("Authentication scheme Bearer needs x-ms-version " + BEARER_SINCE + " or later.");
            }
            return planned(byToken(token, request.account(), requirement), access -> {
                request.authorized(FinishedRequest.Credentials.TOKEN, access);
                return planner.apply(access);
            });
        }
        if (authorization == null && DelegatedSas.isIn(request.query()) && identities.isPresent()) {
            DelegatedRequest signed = new DelegatedRequest(delegated, service, request.account(), request.query(), requirement);
            return planned(byDelegation(signed, request, request.account(), requirement), access -> {
                if (signed.isSignedLiterally()) {
                    request.readLiterally();
                }
                request.authorized(FinishedRequest.Credentials.DELEGATION_SAS, access);
                return planner.apply(access);
            });
        }
        return planner.apply(inEitherReading(request.isAmbiguous(), () -> authorizeAsRead(request, requirement), () -> {
            request.readLiterally();
            return authorizeAsRead(request, requirement);
        }));
    }

    /** The same for a user whose password the protocol has verified. */
    public PlannedRequest plan(ServiceRequest request, Login login, DataAction.Need need, Supplier<PlannedRequest> planner) {
        Requirement requirement = new Requirement(ResourceType.OBJECT, need.name(), Permission.NONE, Permission.NONE, need);
        return planned(byLogin(login, request.account(), requirement), access -> {
            request.authorized(FinishedRequest.Credentials.PASSWORD, access);
            return planner.get();
        });
    }

    private static PlannedRequest planned(CompletableFuture<Access> access, Function<Access, PlannedRequest> planner) {
        return access.isDone() ? planner.apply(access.join())
                : PlannedRequest.postponed(access.thenApply(allowed -> () -> planner.apply(allowed)));
    }

    private CompletableFuture<Access> byToken(String token, String account, Requirement requirement) {
        return identities.orElseThrow().tokens().verify(token, AUDIENCES)
                .thenCompose(login -> byLogin(login, account, requirement));
    }

    private CompletableFuture<Access> byLogin(Login login, String account, Requirement requirement) {
        return RoleHolder.meeting(requirement.ofRoles(), new RoleHolder.Source(login), accounts, account)
                .thenApply(holder -> Access.ofBearer(holder, requirement));
    }

    private CompletableFuture<Access> byDelegation(
            DelegatedRequest signed, ServiceRequest request, String account, Requirement requirement) {
        String address = request.remoteAddress();
        boolean https = request.isHttps();
        SasGrant usual = delegated.claimedBy(signed.sas(), () -> address, https);
        return RoleHolder.meeting(requirement.ofRoles(), signed.owner(identities.orElseThrow().delegations()), accounts, account)
                .thenApply(owner -> Access.ofDelegation(
                        signed.isSignedLiterally() ? delegated.claimedBy(signed.sas(), () -> address, https) : usual,
                        owner, requirement));
    }

    /** The signature decides what an ambiguous request means. If it fits neither reading, the error is that of the usual one. */
    private static <T> T inEitherReading(boolean ambiguous, Supplier<T> usual, Supplier<T> literal) {
        try {
            return usual.get();
        } catch (RefusedException first) {
            if (!ambiguous || first.reason() != RefusedException.Reason.AUTHENTICATION_FAILED) {
                throw first;
            }
            try {
                return literal.get();
            } catch (RefusedException second) {
                throw second.reason() == first.reason() ? first : second;
            }
        }
    }

    private Access authorizeAsRead(ServiceRequest request, Requirement requirement) {
        if (request.header("Authorization") == null && SasVerifier.isSigned(request.query())) {
            SasGrant grant = signatures.verify(
                    request.query(), request.account(), requirement.resource(), requirement.blob(), request::remoteAddress, request.isHttps());
            Runnable keyCheck = checked(request.account(), grant.signer());
            request.authenticated(FinishedRequest.Credentials.SAS);
            return Access.of(grant, requirement, clock, keyCheck);
        }
        if (request.header("Authorization") == null && requirement.ofPublic() != PublicAccess.NONE) {
            request.authenticated(FinishedRequest.Credentials.ANONYMOUS);
            return Access.ofPublic(requirement, request.version());
        }
        Runnable keyCheck = request.header(AccountKeys.NODE_KEY_HEADER) == null
                ? checked(request.account(), sharedKey.verify(service, request.account(), request)) : checkedForNode(request);
        request.authenticated(FinishedRequest.Credentials.SHARED_KEY);
        return Access.ofKeyHolder(keyCheck);
    }

    /**
     * For a blob of this cloud that a request copies: what the signature in the copied address grants. Any thread.
     *
     * @param request that copies
     * @return fails with {@link RefusedException}, or throws it, if it is not genuine or does not cover the requirement
     */
    public CompletionStage<Access> authorizeSource(ServiceRequest request, RequestTarget source, Requirement requirement) {
        QueryString usual = source.query();
        if (DelegatedSas.isIn(usual) && identities.isPresent()) {
            return byDelegation(new DelegatedRequest(delegated, service, source.account(), usual, requirement),
                    request, source.account(), requirement);
        }
        Function<QueryString, SasGrant> verify = query -> signatures.verify(
                query, source.account(), requirement.resource(), requirement.blob(), request::remoteAddress, request.isHttps());
        SasGrant grant = inEitherReading(usual != usual.literal(), () -> verify.apply(usual), () -> verify.apply(usual.literal()));
        return CompletableFuture.completedStage(Access.of(grant, requirement, clock, checked(source.account(), grant.signer())));
    }

    /** The same by the value of {@code x-ms-copy-source-authorization}, which must be a bearer token. */
    public CompletionStage<Access> authorizeSource(String authorization, String account, Requirement requirement) {
        String token = BearerToken.of(authorization);
        return token == null || identities.isEmpty()
                ? CompletableFuture.failedStage(RefusedException.of(RefusedException.Reason.UNSUPPORTED_SCHEME))
                : byToken(token, account, requirement);
    }

    private Runnable checkedForNode(ServiceRequest request) {
        String account = request.account();
        nodeKey.verify(service, account, request);
        Runnable check = () -> {
            if (!isAccount(account)) {
                throw RefusedException.failed("There is no such account.");
            }
        };
        check.run();
        return check;
    }

    /** Checks that the key counts, and returns that check for later. */
    private Runnable checked(String account, SigningKey signer) {
        Runnable check = () -> {
            if (!accounts.keysOf(account).contains(signer)) {
                throw RefusedException.failed("The key that signed the request is no key of the account any more.");
            }
            if (accounts.areOff(account)) {
                throw RefusedException.of(RefusedException.Reason.KEYS_OFF);
            }
        };
        check.run();
        return check;
    }
}
