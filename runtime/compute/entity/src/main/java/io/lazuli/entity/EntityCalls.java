package io.lazuli.entity;

import io.lazuli.kernel.Clock;
import io.lazuli.role.EntityException;
import io.lazuli.role.EntityException.Reason;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.support.entity.Call;
import io.lazuli.support.entity.EntityLimits;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.Reply;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.pekko.actor.typed.ActorRef;

/** Checks the calls of this node's roles, gateway and management API, and bounds their bytes. Safe for any thread. */
final class EntityCalls {

    private static final int MAX_OPEN_BYTES = 64 << 20;
    private static final int CALL_OVERHEAD_BYTES = 1 << 10;
    private static final Pattern INDEX = Pattern.compile("[0-9]{1,9}");

    private final Lanes<ActorRef<ShardRouter.Command>> routers;
    private final Clock clock;
    private final Map<String, Integer> bytesByDeployment = new HashMap<>();
    private int openBytes;

    EntityCalls(Lanes<ActorRef<ShardRouter.Command>> routers, Clock clock) {
        this.routers = routers;
        this.clock = clock;
    }

    /** @param role empty if the deployment has none of the name */
    CompletionStage<Reply.Result> call(Optional<CallableRole> role, EntityRequest.Call asked) {
        return call(asked, key -> shardOf(role.orElseThrow(() -> new EntityException(
                Reason.NOT_FOUND, "the deployment has no entity or actor role '" + asked.role() + "'")), key));
    }

    /** @param shards finds the shard of a valid key */
    CompletionStage<Reply.Result> call(EntityRequest.Call asked, Function<String, ShardId> shards) {
        try {
            Call call = Call.of(EntityLimits.key(asked.key()), EntityLimits.message(asked.command()),
                    EntityLimits.timeoutMillis(Duration.ofMillis(asked.timeoutMillis())), clock.nanos());
            ShardId id = shards.apply(call.key());
            int bytes = call.command().length + CALL_OVERHEAD_BYTES;
            if (!take(id.deployment(), bytes)) {
                throw new EntityException(Reason.BUSY, "too many commands of this node are under way");
            }
            routers.of(id).tell(new ShardRouter.Send(id, call));
            return call.result().whenComplete((result, failure) -> count(id.deployment(), -bytes));
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(Reply.Result.failed(Reason.INVALID, e.getMessage()));
        } catch (EntityException e) {
            return CompletableFuture.completedFuture(Reply.Result.failed(e.reason(), e.getMessage()));
        }
    }

    /** A deployment gets at most as much as it leaves free, so one whose calls pile up leaves room for the others. */
    private synchronized boolean take(String deployment, int bytes) {
        boolean fits = bytesByDeployment.getOrDefault(deployment, 0) + bytes <= MAX_OPEN_BYTES - openBytes;
        if (fits) {
            count(deployment, bytes);
        }
        return fits;
    }

    private synchronized void count(String deployment, int bytes) {
        openBytes += bytes;
        bytesByDeployment.merge(deployment, bytes, (held, more) -> held + more == 0 ? null : held + more);
    }

    private static ShardId shardOf(CallableRole role, String key) {
        if (role.instances() == 0) {
            throw new EntityException(Reason.UNAVAILABLE, "role '" + role.role() + "' is scaled to 0 instances, or is stopped");
        }
        if (role.kind() == RoleKind.ENTITY) {
            return ShardId.ofKey(role.deployment(), role.role(), key);
        }
        if (!INDEX.matcher(key).matches() || Integer.parseInt(key) >= role.instances()) {
            throw new EntityException(Reason.NOT_FOUND,
                    "actor role '" + role.role() + "' has the instances 0 to " + (role.instances() - 1) + ", not '" + key + "'");
        }
        return new ShardId(role.deployment(), role.role(), Integer.parseInt(key));
    }
}
