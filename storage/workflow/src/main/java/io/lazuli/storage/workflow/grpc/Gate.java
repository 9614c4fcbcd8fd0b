package io.lazuli.storage.workflow.grpc;

import io.lazuli.kernel.Clock;
import io.lazuli.security.AccountKeys;
import io.lazuli.storage.workflow.AccessToken;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.Right;
import io.lazuli.storage.workflow.client.HubClient;
import io.lazuli.storage.workflow.client.Hubs;
import io.vertx.grpc.common.GrpcStatus;
import java.time.Instant;

/**
 * Decides by the metadata of a call which hub it means, and whether it may do what it asks.
 *
 * @param homeAccount whose hubs are meant in development mode if no token names another
 */
public record Gate(Hubs hubs, AccountKeys keys, String homeAccount, boolean development, Clock clock) {

    private static final String BEARER = "Bearer ";

    /**
     * @param hubHeader null or empty for the token's hub, or else for {@code default}
     * @param authorization may be null
     * @throws CallException if the call is refused
     */
    HubClient admit(String hubHeader, String authorization, Right right) {
        String bearer = authorization != null && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? authorization.substring(BEARER.length()).strip() : "";
        String named = hubHeader == null ? "" : hubHeader.strip();
        // A client that was set up for Azure sends a token of Entra, which development mode does not need.
        if (development && !bearer.startsWith(AccessToken.PREFIX)) {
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
        return development || hub.deployment().isPresent() && !token.hub().isEmpty()
                ? hubs.creatingClient(hub, () -> AccessToken.verified(bearer, keys).isPresent()) : hubs.client(hub);
    }

    private AccessToken verified(String bearer) {
        if (bearer.isEmpty()) {
            throw new CallException(GrpcStatus.UNAUTHENTICATED,
                    "this cloud needs a bearer token; 'lazuli workflow token' makes one");
        }
        AccessToken token = AccessToken.verified(bearer, keys).orElseThrow(() -> new CallException(GrpcStatus.UNAUTHENTICATED,
                "the token is none of this cloud, or its account key was rolled; 'lazuli workflow token' makes one"));
        if (token.endMillis() != 0 && token.endMillis() <= clock.epochMillis()) {
            throw new CallException(GrpcStatus.UNAUTHENTICATED,
                    "the token has ended at " + Instant.ofEpochMilli(token.endMillis()));
        }
        return token;
    }
}
