package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.ApiException;
import io.lazuli.api.workflow.DurableEntityApi;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.client.EntitySnapshot;
import io.lazuli.storage.workflow.client.HubClient;
import io.lazuli.storage.workflow.client.HubEntities;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.SignalEntityRequest;
import io.lazuli.storage.workflow.rows.EntityQueue;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** What people do with durable entities, in the words of {@link HubEntities}. */
public record EntityAdmin(Backing backing) implements EntityOperations {

    @Override
    public CompletionStage<DurableEntityApi.EntityPage> list(DurableEntityApi.ListEntities request) {
        String prefix = Words.entityPrefix(request.name(), request.prefix());
        Predicate<EntityHead> filter = head -> (!request.locked() || head.hasHolder())
                && (!request.waiting() || EntityQueue.waiting(head) + head.getLockRequests() > 0);
        return client(request.account(), request.hub()).thenCompose(hub -> hub.entities()
                .list(prefix, filter, request.maxResults(), request.marker(), false)
                .thenCompose(page -> summaries(hub, page.values().stream().map(EntitySnapshot::head).toList())
                        .thenApply(found -> new DurableEntityApi.EntityPage(found, marker(page.cursor())))));
    }

    @Override
    public CompletionStage<DurableEntityApi.EntityDetail> show(DurableEntityApi.OfEntity request) {
        String id = Words.entityId(request.id());
        return client(request.account(), request.hub()).thenCompose(hub -> hub.entities().get(id, true)
                .thenApply(found -> found.orElseThrow(() -> missing(hub, id)))
                .thenCompose(entity -> hub.entities().waiting(entity.head()).thenCombine(
                        EntityWaits.openWork(hub, entity.head()), (waiting, work) -> EntityViews.detail(entity, waiting, work))));
    }

    @Override
    public CompletionStage<Void> signal(DurableEntityApi.SignalEntity request) {
        HubName hub = backing.name(request.account(), request.hub());
        SignalEntityRequest.Builder signal =
                SignalEntityRequest.newBuilder().setId(Words.entityId(request.id())).setOperation(request.operation());
        Words.payload(request.input()).ifPresent(signal::setInput);
        Optional.ofNullable(request.atMillis()).map(Events::timestamp).ifPresent(signal::setDue);
        boolean creates = backing.development() && hub.deployment().isEmpty();
        return (creates ? backing.hubs().creatingClient(hub) : backing.hubs().client(hub)).entities().signal(signal.build());
    }

    @Override
    public CompletionStage<Void> delete(DurableEntityApi.OfEntity request) {
        String id = Words.entityId(request.id());
        return client(request.account(), request.hub()).thenCompose(hub -> hub.entities().delete(id).thenAccept(existed -> {
            if (!existed) {
                throw missing(hub, id);
            }
        }));
    }

    @Override
    public CompletionStage<DurableEntityApi.Cleaned> clean(DurableEntityApi.CleanEntities request) {
        return client(request.account(), request.hub()).thenCompose(hub -> hub.entities().releaseOrphanedLocks(request.marker()))
                .thenApply(page -> new DurableEntityApi.Cleaned(page.releasedLocks(), marker(page.cursor())));
    }

    /** A cloud with old nodes says so, rather than that it has no entities. */
    private CompletionStage<HubClient> client(String account, String name) {
        HubClient hub = backing.client(account, name);
        return hub.entities().checkLevel().thenApply(reached -> hub);
    }

    /** Idle entities do not wake their hub. */
    private static CompletionStage<List<DurableEntityApi.EntitySummary>> summaries(HubClient hub, List<EntityHead> heads) {
        CompletionStage<Optional<HubReply.Overview>> overview = heads.stream().anyMatch(head -> EntityQueue.waiting(head) > 0)
                ? Backing.overview(hub) : CompletableFuture.completedStage(Optional.empty());
        return overview.thenApply(known -> known.map(HubReply.Overview::lanes).orElse(List.of()))
                .thenApply(lanes -> heads.stream().map(head -> EntityViews.summary(head, lanes)).toList());
    }

    private static String marker(String cursor) {
        return cursor.isEmpty() ? null : cursor;
    }

    private static ApiException missing(HubClient hub, String id) {
        return new ApiException(404, "EntityNotFound", "the hub " + hub.name().name() + " has no durable entity '" + id
                + "'; one exists while it has a state, a lock, or operations that are due");
    }
}
