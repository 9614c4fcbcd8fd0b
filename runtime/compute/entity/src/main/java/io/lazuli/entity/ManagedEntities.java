package io.lazuli.entity;

import io.lazuli.api.Call;
import io.lazuli.entity.EntityOperations.LiveKey;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.state.StoredKey;
import io.lazuli.kernel.Asking;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** Entities for the management API. It asks the deployment for its roles, since a node without instances is told none. */
record ManagedEntities(ActorSystem<?> system, FabricService fabric, EntityCalls calls, ShardRegion region, StoredKeys storedKeys)
        implements EntityOperations {

    private static final Duration DESCRIBE_TIMEOUT = Duration.ofSeconds(3);
    private static final int MAX_LISTED = 100;

    @Override
    public EntityOperations on(Call call) {
        return new ManagedEntities(system, fabric.on(call), calls, region, storedKeys);
    }

    @Override
    public CompletionStage<CallableRole> role(String deployment, String name) {
        return fabric.updates().callableRoles(deployment).thenApply(roles -> roles.stream()
                .filter(role -> role.hasKeys() && role.role().equals(name))
                .findFirst().orElseThrow(() -> new FabricException(FabricErrorCode.ROLE_NOT_FOUND, "deployment '" + deployment
                        + "' has no entity or actor role '" + name + "'; it has "
                        + roles.stream().map(CallableRole::role).toList())));
    }

    @Override
    public CompletionStage<Reply.Result> ask(CallableRole role, String key, byte[] command, long timeoutMillis) {
        return calls.call(Optional.of(role), new EntityRequest.Call(role.role(), key, command, timeoutMillis));
    }

    @Override
    public CompletionStage<Listing> list(CallableRole role, String key) {
        List<CompletableFuture<Listing>> parts = (key.isEmpty() ? ShardId.all(role.deployment(), role.role())
                : Stream.of(ShardId.ofKey(role.deployment(), role.role(), key))).map(id -> describe(id, key)).toList();
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new)).thenApply(done -> {
            List<Listing> all = parts.stream().map(CompletableFuture::join).toList();
            return new Listing(all.stream().mapToInt(Listing::live).sum(), all.stream().mapToInt(Listing::unservedShards).sum(),
                    all.stream().flatMap(part -> part.keys().stream()).sorted(LiveKey.MOST_NOTABLE_FIRST).limit(MAX_LISTED)
                            .toList());
        });
    }

    @Override
    public CompletionStage<StoredKey> stored(CallableRole role, String key, long beforeSequenceNr, int maxEvents) {
        return storedKeys.read(role.deployment(), role.role(), key, beforeSequenceNr, maxEvents);
    }

    private CompletableFuture<Listing> describe(ShardId id, String key) {
        return region.ref().map(shards -> Asking.<ShardActor.Addressed, ShardActor.Described>ask(
                                shards, replyTo -> new ShardActor.Describe(id, key, replyTo), DESCRIBE_TIMEOUT, system)
                        .handle((described, failure) -> failure == null ? described.listing() : Listing.UNSERVED))
                .orElseGet(() -> CompletableFuture.completedFuture(Listing.UNSERVED));
    }
}
