package io.lazuli.storage.workflow.grpc;

import io.lazuli.kernel.Clock;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.BearerToken;
import io.lazuli.security.RefusedException;
import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import io.lazuli.security.identity.SecondLook;
import io.lazuli.storage.workflow.AccessToken;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.Right;
import io.lazuli.storage.workflow.SignedHubName;
import io.lazuli.storage.workflow.client.HubClient;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.client.LegacyHubs;
import io.vertx.grpc.common.GrpcStatus;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides by the metadata of a call which hub it means, and whether it may do what it asks.
 *
 * @param homeAccount whose hubs are meant if neither a token nor the call names another
 * @param legacyHubs empty in production mode, which has none
 */
public record Gate(Hubs hubs, AccountKeys keys, Optional<Authenticator> identities, String homeAccount, Mode mode,
        Optional<LegacyHubs> legacyHubs, Clock clock) {

    /** Hubs appear at their first use, except in production. Only {@code OPEN} takes calls without a credential. */
    public enum Mode { OPEN, SECURED, PRODUCTION }

    private static final Set<String> AUDIENCES = Set.of(Audiences.WORKFLOWS, Audiences.STORAGE);
    private static final Pattern JWT = Pattern.compile("[\\w-]*\\.([\\w-]*)\\.[\\w-]*");

    /** @param login null unless the roles of a principal have admitted the call */
    record Pass(HubClient hub, Login login) {}

    /**
     * The result is usually complete at once. It fails if the call is refused.
     *
     * @param hubHeader null or empty for the token's hub, or else for {@code default}
     * @param authorization may be null
     * @param right null if any will do
     */
    CompletableFuture<Pass> admit(String hubHeader, String authorization, Right right) {
        String bearer = Objects.requireNonNullElse(BearerToken.of(authorization), "");
        String named = hubHeader == null ? "" : hubHeader.strip();
        try {
            Optional<SignedHubName> signed = SignedHubName.parse(named);
            if (signed.isPresent() && !bearer.startsWith(AccessToken.PREFIX) && !isOfIssuer(bearer)) {
                return bySignedName(signed.get(), right);
            }
            String plain = signed.map(name -> name.hub().name()).orElse(named);
            return isOfIdentity(bearer) ? byRoles(plain, bearer, right)
                    : CompletableFuture.completedFuture(new Pass(byKey(plain, bearer, right), null));
        } catch (RuntimeException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    /** A client that was set up for Azure sends a token of Entra, which an open cloud does not need. */
    private boolean isOfIdentity(String bearer) {
        if (identities.isEmpty() || bearer.startsWith(AccessToken.PREFIX) || bearer.indexOf('.') < 0) {
            return false;
        }
        return mode != Mode.OPEN || isOfIssuer(bearer);
    }

    private boolean isOfIssuer(String bearer) {
        return identities.filter(issuer -> claimsOf(bearer).contains(issuer.tenantId())).isPresent();
    }

    /** The text of a JWT's claims, not verified; empty if it is no JWT. */
    private static String claimsOf(String bearer) {
        Matcher parts = JWT.matcher(bearer);
        return parts.matches() && parts.group(1).length() % 4 != 1
                ? new String(Base64.getUrlDecoder().decode(parts.group(1)), StandardCharsets.UTF_8) : "";
    }

    private CompletableFuture<Pass> byRoles(String named, String bearer, Right right) {
        return identities.orElseThrow().verify(bearer, AUDIENCES).thenCompose(login ->
                SecondLook.judge(login.current(), login::newest, principal -> {
                    HubName hub = HubRoles.hubOf(named, principal, homeAccount);
                    require(principal, hub, right);
                    boolean creates = mode != Mode.PRODUCTION || principal.kind() == Principal.Kind.DEPLOYMENT
                            && hub.deployment().filter(principal.name()::equals).isPresent();
                    return new Pass(creates ? hubs.creatingClient(hub, () -> isStillIn(login, hub)) : hubs.client(hub), login);
                }));
    }

    private boolean isStillIn(Login login, HubName hub) {
        return !login.current().isCompletedExceptionally() && !keys.keysOf(hub.account()).isEmpty();
    }

    private Principal require(Principal principal, HubName hub, Right right) {
        if (!HubRoles.actionOf(right).on(hub.name()).isMetBy(principal, hub.account()) || keys.keysOf(hub.account()).isEmpty()) {
            throw RefusedException.of(RefusedException.Reason.PERMISSION);
        }
        return principal;
    }

    /** Fails unless the roles that have admitted a call give this right now. */
    CompletableFuture<?> review(Pass pass, Right right) {
        Login login = pass.login();
        return SecondLook.judge(login.current(), login::newest, principal -> require(principal, pass.hub().name(), right));
    }

    /** @throws CallException if the time has come; 0 is none */
    void requireBefore(long endMillis) {
        if (endMillis != 0 && endMillis <= clock.epochMillis()) {
            throw new CallException(GrpcStatus.UNAUTHENTICATED, "the token has ended at " + Instant.ofEpochMilli(endMillis));
        }
    }

    private CompletableFuture<Pass> bySignedName(SignedHubName name, Right right) {
        if (!name.isSignedBy(keys)) {
            throw new CallException(GrpcStatus.UNAUTHENTICATED,
                    "the connection string is none of this cloud, or its account key was rolled");
        }
        requireKeysOn(name.hub().account());
        if (right != null && !SignedHubName.RIGHTS.contains(right)) {
            throw new CallException(GrpcStatus.PERMISSION_DENIED, "a connection string lacks the right '" + right.word() + "'");
        }
        Pass own = new Pass(hubs.creatingClient(name.hub(), () -> name.isSignedBy(keys)), null);
        return legacyHubs.map(legacy -> legacy.inPlaceOf(name.hub())
                        .thenApply(found -> found.map(hub -> new Pass(hubs.client(hub), null)).orElse(own)))
                .orElseGet(() -> CompletableFuture.completedFuture(own));
    }

    private HubClient byKey(String named, String bearer, Right right) {
        if (mode == Mode.OPEN && !bearer.startsWith(AccessToken.PREFIX)) {
            return hubs.creatingClient(new HubName(homeAccount, named.isEmpty() ? HubName.DEFAULT : named));
        }
        AccessToken token = verified(bearer);
        HubName hub =
                new HubName(token.account(), !named.isEmpty() ? named : token.hub().isEmpty() ? HubName.DEFAULT : token.hub());
        if (!token.hub().isEmpty() && !token.hub().equals(hub.name())) {
            throw new CallException(GrpcStatus.PERMISSION_DENIED,
                    "the token is for the hub " + token.hub() + ", not for " + hub.name());
        }
        if (right != null && !token.rights().contains(right)) {
            throw new CallException(GrpcStatus.PERMISSION_DENIED, "the token lacks the right '" + right.word() + "'");
        }
        return mode != Mode.PRODUCTION || hub.deployment().isPresent() && !token.hub().isEmpty()
                ? hubs.creatingClient(hub, () -> AccessToken.verified(bearer, keys).isPresent()) : hubs.client(hub);
    }

    private AccessToken verified(String bearer) {
        if (bearer.isEmpty()) {
            throw new CallException(GrpcStatus.UNAUTHENTICATED,
                    "this cloud needs a bearer token; 'lazuli workflow token' makes one");
        }
        AccessToken token = AccessToken.verified(bearer, keys).orElseThrow(() -> new CallException(GrpcStatus.UNAUTHENTICATED,
                "the token is none of this cloud, or its account key was rolled; 'lazuli workflow token' makes one"));
        requireBefore(token.endMillis());
        requireKeysOn(token.account());
        return token;
    }

    private void requireKeysOn(String account) {
        if (keys.areOff(account)) {
            throw new CallException(GrpcStatus.PERMISSION_DENIED, "KeyBasedAuthenticationNotPermitted: account '"
                    + account + "' has switched its keys off, so it needs the token of an identity");
        }
    }
}
