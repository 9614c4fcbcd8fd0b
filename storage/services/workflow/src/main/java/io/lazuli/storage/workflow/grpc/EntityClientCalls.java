package io.lazuli.storage.workflow.grpc;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.CleanReply;
import io.lazuli.storage.workflow.proto.CleanRequest;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.EntityInfoReply;
import io.lazuli.storage.workflow.proto.EntitySearch;
import io.lazuli.storage.workflow.proto.EntitySearchReply;
import io.lazuli.storage.workflow.proto.EntitySearchRequest;
import io.lazuli.storage.workflow.proto.Nothing;
import io.lazuli.storage.workflow.proto.SignalEntityRequest;
import io.lazuli.storage.workflow.proto.StateRequest;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** The calls with which a client reaches durable entities. For the port's event loop. */
final class EntityClientCalls {

    private EntityClientCalls() {}

    static CompletionStage<Nothing> signal(Call<Nothing> call, SignalEntityRequest request) {
        return call.hub.entities().signal(request).thenApply(done -> Events.NOTHING);
    }

    /** An entity exists while it has a state. */
    static CompletionStage<EntityInfoReply> get(Call<EntityInfoReply> call, StateRequest request) {
        return call.hub.entities().get(request.getId(), request.getWithPayloads())
                .thenApply(found -> found.filter(entity -> entity.head().getStateful())
                        .map(entity -> EntityInfoReply.newBuilder().setExists(true).setEntity(entity.info()).build())
                        .orElse(EntityInfoReply.getDefaultInstance()));
    }

    static CompletionStage<EntitySearchReply> query(Call<EntitySearchReply> call, EntitySearchRequest request) {
        EntitySearch query = request.getQuery();
        long fromMillis = Events.floorMillis(query.getModifiedFrom());
        long toMillis = query.hasModifiedTo() ? Events.floorMillis(query.getModifiedTo()) : Long.MAX_VALUE;
        Predicate<EntityHead> filter = head -> (head.getStateful() || query.getWithTransient())
                && head.getModifiedMillis() >= fromMillis && head.getModifiedMillis() <= toMillis;
        int max = ClientCalls.pageSize(query.getMaxResults().getValue());
        return call.hub.entities()
                .list(query.getIdPrefix().getValue(), filter, max, query.getCursor().getValue(), query.getWithState())
                .thenApply(page -> {
                    EntitySearchReply.Builder reply = EntitySearchReply.newBuilder();
                    page.values().forEach(entity -> reply.addEntities(entity.info()));
                    Events.copy(!page.cursor().isEmpty(), Events.text(page.cursor()), reply::setCursor);
                    return reply.build();
                });
    }

    /** There are no empty entities to remove, because the hub keeps none. */
    static CompletionStage<CleanReply> clean(Call<CleanReply> call, CleanRequest request) {
        if (!request.getReleaseOrphanedLocks()) {
            return call.hub.check().thenApply(exists -> CleanReply.getDefaultInstance());
        }
        return call.hub.entities().releaseOrphanedLocks(request.getCursor().getValue()).thenApply(cleaned -> {
            CleanReply.Builder reply = CleanReply.newBuilder().setReleasedLocks(cleaned.releasedLocks());
            Events.copy(!cleaned.cursor().isEmpty(), Events.text(cleaned.cursor()), reply::setCursor);
            return reply.build();
        });
    }
}
