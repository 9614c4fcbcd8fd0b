package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.Step;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One id as its hub has it in memory. */
final class Workflow {

    /** The step that waits for a scheduled start. */
    static final int START_STEP = -1;

    final String id;
    /** Null if no workflow has the id. */
    Head head;
    /** Its open timers, children, calls of entities and critical sections. */
    final Map<Integer, Step> steps = new HashMap<>();
    /** Null unless the execution has been in memory from its start, and is small. */
    CachedHistory cached;
    /** The parent and the trace, which each round gets. */
    Started origin = Started.getDefaultInstance();

    Workflow(String id) {
        this.id = id;
    }

    static CompletionStage<Workflow> read(HubReader rows, String id) {
        Workflow workflow = new Workflow(id);
        return rows.head(id).thenCompose(head -> {
            workflow.head = head.orElse(null);
            return head.isEmpty() || workflow.head.getStepRows() == 0 ? CompletableFuture.<Void>completedStage(null)
                    : rows.each(HubRows.step(id, 0), HubRows.stepsEnd(id), row -> workflow.steps.put(
                            HubRows.taskIdOf(row.key()), HubRows.parse(Step.parser(), row.value())));
        }).thenCompose(read -> workflow.readOrigin(rows)).thenApply(read -> workflow);
    }

    static Started originOf(Started started) {
        Started.Builder origin = Started.newBuilder();
        Events.copy(started.hasParent(), started.getParent(), origin::setParent);
        Events.copy(started.hasTrace(), started.getTrace(), origin::setTrace);
        return origin.build();
    }

    /** A round that has begun before format level 21 has them only in its first event. */
    private CompletionStage<Void> readOrigin(HubReader rows) {
        if (head != null && head.getRoundMillis() == 0 && (isOpen() || head.getStatus() == Status.FAILED)) {
            return rows.values(List.of(HubRows.event(id, head.getFirstEvent()))).thenAccept(values -> values.getFirst()
                    .ifPresent(value -> origin = originOf(HubRows.parse(Event.parser(), value).getStarted())));
        }
        if (head != null) {
            Started.Builder kept = Started.newBuilder();
            Events.copy(head.hasParentInfo(), head.getParentInfo(), kept::setParent);
            Events.copy(head.hasTrace(), head.getTrace(), kept::setTrace);
            origin = kept.build();
        }
        return CompletableFuture.completedStage(null);
    }

    boolean isOpen() {
        return head != null && !Phase.of(head).isFinished();
    }
}
