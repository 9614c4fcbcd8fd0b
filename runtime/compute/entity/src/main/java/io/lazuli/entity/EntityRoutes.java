package io.lazuli.entity;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Call;
import io.lazuli.api.Routes;
import io.lazuli.api.entity.EntityApi;
import io.lazuli.kernel.Failures;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.support.entity.EntityLimits;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Commands to entities and actors, the list of live keys, and what a key has stored. */
public record EntityRoutes(EntityOperations entities) {

    private static final long STATE_TIMEOUT_MILLIS = 5_000;
    private static final long RESERVE_MILLIS = 500;

    public void addTo(Routes routes) {
        routes.serve(EntityApi.LIST, this::list);
        routes.serve(EntityApi.ASK, this::ask);
        routes.serve(EntityApi.STORED, this::stored);
    }

    /** Ends before the request does, whose time-out is a 503 that clients repeat. */
    private CompletionStage<EntityApi.Answered> ask(EntityApi.Ask request, Call call) {
        long beganNanos = System.nanoTime();
        long allowedMillis = call.timeoutMillis() - RESERVE_MILLIS;
        return entities.on(call).role(request.name(), request.role()).thenCompose(role -> {
            long leftMillis = allowedMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
            if (leftMillis < 1) {
                throw ApiException.busy("the deployment has answered too late");
            }
            return entities.ask(role, request.key(), request.command(), Math.min(request.timeoutMillis(), leftMillis));
        }).thenApply(result -> {
            result.failure().ifPresent(reason -> {
                throw new ApiException(reason.httpStatus(), reason.code(), result.text());
            });
            return new EntityApi.Answered(result.text());
        });
    }

    private CompletionStage<EntityApi.Keys> list(EntityApi.ListKeys request, Call call) {
        return entityRole(request.name(), request.role(), call).thenCompose(role -> entities.list(role, request.key())
                .thenCompose(listing -> request.state() ? withState(listing, role, request.key())
                        : CompletableFuture.completedFuture(keys(listing, null, null))));
    }

    private CompletionStage<EntityApi.Stored> stored(EntityApi.ReadStored request, Call call) {
        try {
            EntityLimits.key(request.key());
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid(e.getMessage());
        }
        long beforeSequenceNr = Objects.requireNonNullElse(request.before(), Long.MAX_VALUE);
        return entityRole(request.name(), request.role(), call)
                .thenCompose(role -> entities.stored(role, request.key(), beforeSequenceNr, request.events()))
                .thenApply(StoredKeyReply::of).exceptionally(failure -> {
                    throw Failures.cause(failure) instanceof StoreUnavailableException away
                            ? ApiException.busy("the store cannot be read now: " + away.getMessage())
                            : Failures.unchecked(failure);
                });
    }

    private CompletionStage<CallableRole> entityRole(String deployment, String name, Call call) {
        return entities.on(call).role(deployment, name).thenApply(role -> {
            if (role.kind() != RoleKind.ENTITY) {
                throw ApiException.invalid("'" + role.role() + "' is an actor role; 'lazuli ps' shows its instances");
            }
            return role;
        });
    }

    private CompletionStage<EntityApi.Keys> withState(EntityOperations.Listing listing, CallableRole role, String key) {
        if (key.isEmpty() || role.stateCommand().isEmpty()) {
            return CompletableFuture.completedFuture(keys(listing, null, null));
        }
        return entities.ask(role, key, ApiJson.write(Map.of("type", role.stateCommand())), STATE_TIMEOUT_MILLIS).thenApply(
                result -> result.failure().isEmpty() ? keys(listing, result.text(), null) : keys(listing, null, result.text()));
    }

    private static EntityApi.Keys keys(EntityOperations.Listing listing, String state, String stateError) {
        List<EntityApi.Key> keys = listing.keys().stream().map(key -> new EntityApi.Key(
                key.key(), key.live(), key.node(), key.instance(), key.mailbox(), key.idleMillis(), key.lastError())).toList();
        return new EntityApi.Keys(listing.live(), listing.unservedShards(), keys, state, stateError);
    }
}
