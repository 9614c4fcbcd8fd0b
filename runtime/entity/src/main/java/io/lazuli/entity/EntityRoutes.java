package io.lazuli.entity;

import io.lazuli.admin.AdminErrors;
import io.lazuli.admin.Answer;
import io.lazuli.admin.Parameters;
import io.lazuli.host.CallableRole;
import io.lazuli.host.RoleKind;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Commands to entities and actors, and the list of live keys. Their JSON travels as text, so that no number is rounded. */
public record EntityRoutes(EntityOperations entities, long requestTimeoutMillis) {

    private static final long DEFAULT_TIMEOUT_MILLIS = 10_000;
    private static final long STATE_TIMEOUT_MILLIS = 5_000;
    private static final long RESERVE_MILLIS = 500;

    /** Ends before the request does, whose time-out is a 503 that clients repeat. */
    public CompletionStage<Answer> ask(RoutingContext request) {
        long beganNanos = System.nanoTime();
        String key = Parameters.text(request, "key", "");
        long wantedMillis = Parameters.number(request, "timeoutMillis", DEFAULT_TIMEOUT_MILLIS, 1, Integer.MAX_VALUE);
        byte[] command = request.body().isEmpty() ? new byte[0] : request.body().buffer().getBytes();
        return role(request).thenCompose(role -> {
            long leftMillis =
                    requestTimeoutMillis - RESERVE_MILLIS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
            if (leftMillis < 1) {
                throw AdminErrors.busy("the deployment has answered too late");
            }
            return entities.ask(role, key, command, Math.min(wantedMillis, leftMillis));
        }).thenApply(result -> result.failure()
                .map(reason -> AdminErrors.answer(reason.httpStatus(), reason.code(), result.text()))
                .orElseGet(() -> Answer.ok(new JsonObject().put("answer", result.text()))));
    }

    public CompletionStage<Answer> list(RoutingContext request) {
        String key = Parameters.text(request, "key", "");
        return role(request).thenCompose(role -> {
            if (role.kind() != RoleKind.ENTITY) {
                throw AdminErrors.invalid("'" + role.role() + "' is an actor role; 'lazuli ps' shows its instances");
            }
            return entities.list(role, key).thenCompose(listing -> withState(json(listing), role, key));
        }).thenApply(Answer::ok);
    }

    private CompletionStage<JsonObject> withState(JsonObject listing, CallableRole role, String key) {
        if (key.isEmpty() || role.stateCommand().isEmpty()) {
            return CompletableFuture.completedFuture(listing);
        }
        byte[] command = new JsonObject().put("type", role.stateCommand()).toBuffer().getBytes();
        return entities.ask(role, key, command, STATE_TIMEOUT_MILLIS)
                .thenApply(result -> listing.put(result.failure().isEmpty() ? "state" : "stateError", result.text()));
    }

    private CompletionStage<CallableRole> role(RoutingContext request) {
        return entities.role(Parameters.deployment(request.pathParam("name")), Parameters.role(request.pathParam("role")));
    }

    private static JsonObject json(EntityOperations.Listing listing) {
        return new JsonObject().put("live", listing.live()).put("unservedShards", listing.unservedShards())
                .put("keys", new JsonArray(listing.keys().stream().map(key -> new JsonObject()
                        .put("key", key.key()).put("live", key.live()).put("node", key.node()).put("instance", key.instance())
                        .put("mailbox", key.mailbox()).put("idleMillis", key.idleMillis()).put("lastError", key.lastError()))
                        .toList()));
    }
}
