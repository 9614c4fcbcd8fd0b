package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.EntityIds;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.CriticalSection;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.OperationResult;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.proto.Step;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Mends the calls and critical sections of the open workflows in a damaged hub. It collects them first, so that
 * {@link EntityMending} can make the locks agree with the sections, and tell which calls are still in a queue.
 */
final class EntityStepMending {

    private static final OperationResult LOST = EntityMail.failed(Events.failure("EntityOperationLost",
            "the operation or its result was lost with a damaged disk; it may or may not have run"));

    /** @param taskIds of the calls that neither a queue nor the mail is known to have */
    private record OpenCalls(long firstExecution, long execution, Set<Integer> taskIds) {}

    /** By their holders. */
    final Map<Parent, CriticalSection> sections = new LinkedHashMap<>();

    private final DamagedHub hub;
    /** By the ids of their workflows. */
    private final Map<String, OpenCalls> calls = new LinkedHashMap<>();

    EntityStepMending(DamagedHub hub) {
        this.hub = hub;
    }

    /** Of an open workflow. */
    void collect(Head head) {
        String id = head.getId();
        boolean rebuilt = hub.isHit(HubRows.step(id, 0), HubRows.stepsEnd(id)) && !hub.isHistoryHit(id);
        // The hub reads no steps of a head that counts none.
        if (head.getStepRows() == 0 && !rebuilt) {
            return;
        }
        Map<Integer, Step> steps = storedSteps(id);
        if (rebuilt) {
            steps.keySet().forEach(taskId -> hub.delete(HubRows.step(id, taskId)));
            steps = head.getStepRows() == 0 ? Map.of() : stepsOfHistory(id);
            steps.forEach((taskId, step) -> hub.put(HubRows.step(id, taskId), step));
        }
        long firstExecution = head.getRewoundFrom() == 0 ? head.getExecution() : head.getRewoundFrom();
        steps.forEach((taskId, step) -> {
            hub.noteEntities();
            if (step.hasSection()) {
                sections.put(sender(id, head.getExecution(), taskId), step.getSection());
            } else {
                calls.computeIfAbsent(id, first -> new OpenCalls(firstExecution, head.getExecution(), new HashSet<>()))
                        .taskIds().add(taskId);
            }
        });
    }

    /** Notes the calls and answers that are on their way. Requests and grants of locks go, since {@link #finish} asks again. */
    void reviewMail(byte[] key, Command mail) {
        if (mail.hasEntity()) {
            hub.noteEntities();
        }
        if (mail.hasLockAcquired() || mail.getEntity().hasLock()) {
            hub.delete(key);
        } else if (mail.getEntity().hasOperation()) {
            noteSurvivor(mail.getEntity().getOperation().getSender());
        } else if (mail.getOutcome().hasEntityCompleted() || mail.getOutcome().hasEntityFailed()) {
            noteSurvivor(sender(mail.getId(), mail.getExecution(), Events.stepOf(mail.getOutcome())));
        }
    }

    /** The operation of this sender, or its answer, still exists. */
    void noteSurvivor(Parent sender) {
        hub.noteNumber(sender.getExecution());
        OpenCalls open = calls.get(sender.getId());
        if (open != null && sender.getExecution() >= open.firstExecution() && sender.getExecution() <= open.execution()) {
            open.taskIds().remove(sender.getTaskId());
        }
    }

    /**
     * Repeats the request of each section that waits, and fails the calls that nothing would answer. They are not sent again,
     * because they may have run.
     *
     * @param failed is told each workflow with such a call
     */
    void finish(Consumer<String> failed) {
        sections.forEach((holder, section) -> {
            if (section.getAcquired() < section.getEntitiesCount()) {
                hub.send(EntityMail.lock(section.getEntities(section.getAcquired()), holder));
            }
        });
        calls.forEach((id, open) -> {
            if (!open.taskIds().isEmpty()) {
                fail(id, open);
                failed.accept(id);
            }
        });
    }

    private void fail(String id, OpenCalls lost) {
        hub.eachAction(id, event -> {
            if (event.hasEntityCalled() && lost.taskIds().contains(event.getId())) {
                hub.send(EntityMail.answer(QueuedOperation.newBuilder().setRequestId(event.getEntityCalled().getRequestId())
                        .setSender(sender(id, lost.execution(), event.getId())).build(), LOST));
            }
        });
    }

    private Map<Integer, Step> storedSteps(String id) {
        Map<Integer, Step> steps = new TreeMap<>();
        hub.each(HubRows.step(id, 0), HubRows.stepsEnd(id), row -> {
            Step step = HubRows.parse(Step.parser(), row.value());
            if (step.hasSection() || !step.getEntityId().isEmpty()) {
                steps.put(HubRows.taskIdOf(row.key()), step);
            }
        });
        return steps;
    }

    /** A section without a grant begins again with its first entity. */
    private Map<Integer, Step> stepsOfHistory(String id) {
        Map<Integer, Step> steps = new TreeMap<>();
        Map<String, Integer> sectionTaskIds = new HashMap<>();
        hub.eachAction(id, event -> {
            if (event.hasEntityCalled()) {
                String entityId = EntityIds.normalized(event.getEntityCalled().getTarget().getValue());
                steps.put(event.getId(), Step.newBuilder().setEntityId(entityId).build());
            } else if (event.hasLockRequested()) {
                sectionTaskIds.put(event.getLockRequested().getSectionId(), event.getId());
                steps.put(event.getId(), Step.newBuilder().setSection(CriticalSections.of(event.getLockRequested())).build());
            } else if (event.hasUnlockSent()) {
                Optional.ofNullable(sectionTaskIds.remove(event.getUnlockSent().getSectionId())).ifPresent(steps::remove);
            }
        });
        if (!steps.isEmpty()) {
            hub.each(HubRows.event(id, Long.MIN_VALUE), HubRows.event(id, Long.MAX_VALUE),
                    row -> steps.computeIfPresent(Events.stepOf(HubRows.parse(Event.parser(), row.value())),
                            (taskId, step) -> step.hasSection() ? granted(step.getSection()) : null));
        }
        return steps;
    }

    private static Step granted(CriticalSection section) {
        return Step.newBuilder().setSection(section.toBuilder().setAcquired(section.getEntitiesCount())).build();
    }

    private static Parent sender(String id, long execution, int taskId) {
        return Parent.newBuilder().setId(id).setExecution(execution).setTaskId(taskId).build();
    }
}
