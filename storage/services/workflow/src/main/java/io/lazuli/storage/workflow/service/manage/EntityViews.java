package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.workflow.DurableEntityApi;
import io.lazuli.api.workflow.WorkflowDetail.Wait;
import io.lazuli.storage.workflow.EntityIds;
import io.lazuli.storage.workflow.client.EntitySnapshot;
import io.lazuli.storage.workflow.client.HubEntities;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.proto.EntityFault;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.rows.EntityQueue;
import java.util.ArrayList;
import java.util.List;

/** Puts durable entities into the API's form. Pure. */
public final class EntityViews {

    private EntityViews() {}

    /** Without its @. */
    static String nameOf(String id) {
        return EntityIds.markedName(id).substring(1);
    }

    /** @param lanes of its hub, as far as they are known */
    public static DurableEntityApi.EntitySummary summary(EntityHead head, List<HubReply.LaneView> lanes) {
        String name = EntityIds.markedName(head.getId());
        return summary(head, EntityQueue.waiting(head) > 0
                && lanes.stream().anyMatch(lane -> lane.entities() && !lane.served() && lane.name().equals(name)));
    }

    public static DurableEntityApi.EntityDetail detail(
            EntitySnapshot entity, HubEntities.Waiting waiting, HubReply.OpenWork work) {
        EntityHead head = entity.head();
        long sinceMillis = waiting.operations().isEmpty() ? head.getModifiedMillis()
                : waiting.operations().getFirst().getMillis();
        return new DurableEntityApi.EntityDetail(summary(head, EntityWaits.isUnserved(work)), entity.state().orElse(null),
                waits(head, sinceMillis, work), waiting.operations().stream().map(EntityViews::operation).toList(),
                waiting.lockRequests().stream()
                        .map(lock -> new DurableEntityApi.LockRequest(lock.getHolder().getId(), lock.getSinceMillis())).toList());
    }

    private static DurableEntityApi.EntitySummary summary(EntityHead head, boolean unserved) {
        String id = head.getId();
        EntityFault fault = head.getLastFault();
        return new DurableEntityApi.EntitySummary(id, nameOf(id), id.substring(EntityIds.markedName(id).length() + 1),
                head.getModifiedMillis(), head.getStateful() ? head.getStateBytes() : null,
                head.hasHolder() ? head.getHolder().getId() : null, head.hasHolder() ? head.getLockedMillis() : null,
                EntityQueue.waiting(head), head.getLockRequests(), unserved,
                !head.hasLastFault() ? null : new DurableEntityApi.EntityFault(
                        fault.getOperation().isEmpty() ? null : fault.getOperation(), fault.getMessage(), fault.getMillis()));
    }

    private static List<Wait> waits(EntityHead head, long sinceMillis, HubReply.OpenWork work) {
        List<Wait> waits = new ArrayList<>();
        if (work.paused()) {
            waits.add(Waits.pausedHub(sinceMillis));
        }
        String name = nameOf(head.getId());
        work.items().forEach(batch -> waits.add(Waits.item("worker", "the entity '" + name + "'", name, sinceMillis, batch)));
        if (head.hasHolder()) {
            String holder = head.getHolder().getId();
            waits.add(new Wait("lock", "the workflow '" + holder + "' to release its lock", head.getLockedMillis(), false, null,
                    holder, null, null, null, null, null, null));
        }
        return waits;
    }

    private static DurableEntityApi.WaitingOperation operation(QueuedOperation queued) {
        String input = queued.getInput().getValue();
        String shown = Line.cut(input);
        return new DurableEntityApi.WaitingOperation(queued.getCall() ? "call" : "signal", queued.getName(), queued.getMillis(),
                queued.hasSender() ? queued.getSender().getId() : null, queued.hasInput() ? shown : null, !shown.equals(input));
    }
}
