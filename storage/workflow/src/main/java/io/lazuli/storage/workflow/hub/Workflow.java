package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Step;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.HashMap;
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
    /** Its open timers and children. */
    final Map<Integer, Step> steps = new HashMap<>();
    /** Null unless the execution has been in memory from its start, and is small. */
    CachedHistory cached;

    Workflow(String id) {
        this.id = id;
    }

    static CompletionStage<Workflow> read(HubReader rows, String id) {
        Workflow workflow = new Workflow(id);
        return rows.head(id).thenCompose(head -> {
            workflow.head = head.orElse(null);
            return head.isEmpty() || workflow.head.getStepRows() == 0 ? CompletableFuture.completedStage(workflow)
                    : rows.each(HubRows.step(id, 0), HubRows.stepsEnd(id), row -> workflow.steps.put(
                            HubRows.taskIdOf(row.key()), HubRows.parse(Step.parser(), row.value()))).thenApply(read -> workflow);
        });
    }

    boolean isOpen() {
        return head != null && !Phase.of(head).isFinished();
    }
}
