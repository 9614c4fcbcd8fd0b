package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.EntityIds;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.CriticalSection;
import io.lazuli.storage.workflow.proto.LockAcquired;
import io.lazuli.storage.workflow.proto.LockGranted;
import io.lazuli.storage.workflow.proto.LockRequested;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.Step;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The locks of a workflow. A section is an open step, which asks its entities one by one in the order of their ids. So no two
 * sections wait for each other, and each unlock is mailed behind its request.
 */
final class CriticalSections {

    /** The SDKs nest none. An episode may begin one and end another. */
    static final int MAX_OPEN = 2;

    private CriticalSections() {}

    static void begin(Transition change, int taskId, LockRequested request) {
        advance(change, taskId, of(request));
    }

    /** A section that has no lock yet. */
    static CriticalSection.Builder of(LockRequested request) {
        return CriticalSection.newBuilder().setId(request.getSectionId())
                .addAllEntities(EntityIds.inLockOrder(request.getEntitiesList()));
    }

    /** A lock that no open section wants is given back. */
    static HubReply acquired(Transition change, LockAcquired grant) {
        Parent holder = grant.getHolder();
        CriticalSection section = change.isOpen() && change.head.getExecution() == holder.getExecution()
                ? change.workflow.steps.getOrDefault(holder.getTaskId(), Step.getDefaultInstance()).getSection()
                : CriticalSection.getDefaultInstance();
        int position = section.getEntitiesList().indexOf(grant.getEntityId());
        if (position < 0) {
            change.hub.send(EntityMail.unlock(grant.getEntityId(), holder));
        }
        if (position != section.getAcquired()) {
            return HubReply.UNCHANGED;
        }
        advance(change, holder.getTaskId(), section.toBuilder().setAcquired(position + 1));
        change.save();
        return HubReply.CHANGED;
    }

    /** The SDKs release a section as a whole, with one unlock for each entity. Python may omit some, so the first ends it. */
    static void end(Transition change, String sectionId) {
        openOf(change.workflow).forEach((taskId, section) -> {
            if (section.getId().equals(sectionId)) {
                release(change, taskId, section);
                change.closeStep(taskId);
            }
        });
    }

    /** The execution ends. The caller closes the steps. */
    static void releaseAll(Transition change) {
        openOf(change.workflow).forEach((taskId, section) -> release(change, taskId, section));
    }

    /** A copy, by the ids of their actions. */
    static Map<Integer, CriticalSection> openOf(Workflow workflow) {
        return workflow.steps.entrySet().stream().filter(step -> step.getValue().hasSection())
                .collect(Collectors.toMap(Map.Entry::getKey, step -> step.getValue().getSection()));
    }

    private static void advance(Transition change, int taskId, CriticalSection.Builder section) {
        change.openStep(taskId, Step.newBuilder().setSection(section));
        if (section.getAcquired() < section.getEntitiesCount()) {
            change.hub.send(EntityMail.lock(section.getEntities(section.getAcquired()), change.asSender(taskId)));
        } else {
            change.receive(Events.at(change.nowMillis)
                    .setLockGranted(LockGranted.newBuilder().setSectionId(section.getId()).setTaskId(taskId)).build());
        }
    }

    private static void release(Transition change, int taskId, CriticalSection section) {
        section.getEntitiesList().stream().limit(section.getAcquired() + 1L)
                .forEach(entity -> change.hub.send(EntityMail.unlock(entity, change.asSender(taskId))));
    }
}
