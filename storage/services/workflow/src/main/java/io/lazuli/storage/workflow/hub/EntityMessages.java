package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.EntityIds;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.EntityCall;
import io.lazuli.storage.workflow.proto.EntityMessage;
import io.lazuli.storage.workflow.proto.EntitySignal;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.proto.Step;
import java.util.List;
import java.util.Optional;

/** Turns the actions by which a workflow addresses entities into events, steps and mail. */
final class EntityMessages {

    private static final int MAX_UNLOCKS = CriticalSections.MAX_OPEN * WorkflowLimits.MAX_LOCKED_ENTITIES;

    private EntityMessages() {}

    static Event eventOf(Event.Builder event, EntityMessage message) {
        return (switch (message.getKindCase()) {
            case SIGNAL -> event.setEntitySignaled(message.getSignal());
            case CALL -> event.setEntityCalled(message.getCall().toBuilder().clearCallerId().clearCallerExecutionId());
            case LOCK -> event.setLockRequested(message.getLock());
            case UNLOCK -> event.setUnlockSent(message.getUnlock());
            case KIND_NOT_SET -> throw new IllegalArgumentException("a message to an entity has no kind");
        }).build();
    }

    /** A workflow with a lock is not throttled, since the operations of the hub may wait for that lock. */
    static boolean mustWait(Transition change, Lease lease, EpisodeAnswer answer) {
        return change.hub.throttles(lease) && CriticalSections.openOf(change.workflow).isEmpty()
                && answer.getActionsList().stream().anyMatch(Action::hasEntityMessage);
    }

    /** Says which limit the sections would pass with these events. */
    static Optional<String> excess(Transition change, List<Event> events) {
        long begun = events.stream().filter(Event::hasLockRequested).count();
        if (begun > 0 && begun + CriticalSections.openOf(change.workflow).size() > CriticalSections.MAX_OPEN) {
            return Optional.of("a workflow has at most " + CriticalSections.MAX_OPEN + " open critical sections");
        }
        return events.stream().filter(Event::hasUnlockSent).count() > MAX_UNLOCKS
                ? Optional.of("one episode unlocks at most " + MAX_UNLOCKS + " entities") : Optional.empty();
    }

    static void send(Transition change, Event event) {
        change.hub.noteEntities();
        if (event.hasEntitySignaled()) {
            signal(change, event);
        } else if (event.hasEntityCalled()) {
            call(change, event);
        } else if (event.hasLockRequested()) {
            CriticalSections.begin(change, event.getId(), event.getLockRequested());
        } else {
            CriticalSections.end(change, event.getUnlockSent().getSectionId());
        }
    }

    static void call(Transition change, Event event) {
        EntityCall call = event.getEntityCalled();
        QueuedOperation.Builder operation = QueuedOperation.newBuilder().setRequestId(call.getRequestId())
                .setName(call.getOperation()).setCall(true).setSender(change.asSender(event.getId()))
                .setSenderExecutionId(change.head.getExecutionId());
        Events.copy(call.hasInput(), call.getInput(), operation::setInput);
        change.hub.send(EntityMail.operation(awaitAnswer(change, event), operation));
    }

    /** Opens the step of a call, and returns the id of its entity. */
    static String awaitAnswer(Transition change, Event call) {
        String entityId = EntityIds.normalized(call.getEntityCalled().getTarget().getValue());
        change.openStep(call.getId(), Step.newBuilder().setEntityId(entityId));
        return entityId;
    }

    private static void signal(Transition change, Event event) {
        EntitySignal signal = event.getEntitySignaled();
        QueuedOperation.Builder operation = QueuedOperation.newBuilder().setRequestId(signal.getRequestId())
                .setName(signal.getOperation()).setSender(change.asSender(event.getId()))
                .setMillis(Events.millis(signal.getDue()));
        Events.copy(signal.hasInput(), signal.getInput(), operation::setInput);
        EntityMail.signal(change.hub, EntityIds.normalized(signal.getTarget().getValue()), operation, change.nowMillis);
    }
}
