package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.workflow.WorkflowApi.HistoryEvent;
import io.lazuli.api.workflow.WorkflowDetail.Wait;
import io.lazuli.storage.workflow.client.EntitySnapshot;
import io.lazuli.storage.workflow.client.HubClient;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.rows.EntityQueue;
import io.lazuli.storage.workflow.rows.History;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Tells why the calls and lock requests of a workflow are still open.
 *
 * @param byStep the entities at which the first of them wait
 */
record EntityWaits(Map<Integer, Awaited> byStep) {

    static final EntityWaits UNKNOWN = new EntityWaits(Map.of());

    private static final HubReply.OpenWork NO_WORK = new HubReply.OpenWork(false, List.of());

    /** @param head has only an id if the entity does not exist, or was not read */
    record Awaited(EntityHead head, HubReply.OpenWork work) {}

    static CompletionStage<EntityWaits> read(HubClient hub, History history) {
        if (Phase.of(history.head()).isFinished()
                || history.past().stream().noneMatch(event -> event.hasEntityCalled() || event.hasLockRequested())) {
            return CompletableFuture.completedStage(UNKNOWN);
        }
        Map<Integer, CompletableFuture<Awaited>> reads = new HashMap<>();
        Timeline.of(history).stream().filter(Line::isOpen).map(line -> line.last().action)
                .filter(action -> action.entityIds() != null).limit(Views.MAX_WAITS).forEach(action ->
                        reads.put(action.step(), awaited(hub, history.head(), action.entityIds()).toCompletableFuture()));
        return CompletableFuture.allOf(reads.values().toArray(CompletableFuture<?>[]::new)).thenApply(done -> new EntityWaits(
                reads.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, read -> read.getValue().join()))));
    }

    /** An idle entity does not wake its hub. */
    static CompletionStage<HubReply.OpenWork> openWork(HubClient hub, EntityHead entity) {
        return entity.hasHolder() || EntityQueue.waiting(entity) > 0 ? hub.openWork(entity.getId())
                : CompletableFuture.completedStage(NO_WORK);
    }

    static boolean isUnserved(HubReply.OpenWork work) {
        return work.items().stream().anyMatch(batch -> batch.outSinceMillis() == 0 && !batch.served());
    }

    /** @param line an open call or lock request of the workflow */
    Wait of(Head workflow, Line line) {
        HistoryEvent action = line.last().action;
        Awaited awaited = byStep.getOrDefault(action.step(), new Awaited(bare(action.entityIds().getFirst()), NO_WORK));
        EntityHead entity = awaited.head();
        String holder = entity.hasHolder() && !holds(workflow, entity) ? entity.getHolder().getId() : null;
        Optional<HubReply.WorkView> batch = awaited.work().items().stream().findAny().filter(item -> holder == null);
        Optional<HubReply.WorkView> out = batch.filter(item -> item.outSinceMillis() != 0);
        boolean stuck = isUnserved(awaited.work());
        String text = (line.kind.equals("lock") ? "the lock" : "the operation '" + action.name() + "'")
                + " of the entity '" + entity.getId() + "'"
                + (holder == null ? "" : ", which the workflow '" + holder + "' holds")
                + out.map(item -> ", which runs at " + item.worker()).orElse("")
                + (stuck ? "; no worker serves that entity" : "");
        return new Wait(line.kind, text, action.timeMillis(), stuck, action.name(), holder, null,
                out.map(HubReply.WorkView::worker).orElse(null), out.map(HubReply.WorkView::outSinceMillis).orElse(null),
                batch.map(HubReply.WorkView::deliveries).orElse(null), null, entity.getId());
    }

    /** Locks are taken in the order of the ids, so a request waits at the first entity that its workflow does not hold. */
    private static CompletionStage<Awaited> awaited(HubClient hub, Head workflow, List<String> ids) {
        return hub.entities().get(ids.getFirst(), false)
                .thenApply(found -> found.map(EntitySnapshot::head).orElse(bare(ids.getFirst())))
                .thenCompose(entity -> ids.size() > 1 && holds(workflow, entity)
                        ? awaited(hub, workflow, ids.subList(1, ids.size()))
                        : openWork(hub, entity).thenApply(work -> new Awaited(entity, work)));
    }

    private static boolean holds(Head workflow, EntityHead entity) {
        return entity.hasHolder() && entity.getHolder().getExecution() == workflow.getExecution();
    }

    private static EntityHead bare(String id) {
        return EntityHead.newBuilder().setId(id).build();
    }
}
