package io.lazuli.api.workflow;

import io.lazuli.api.Omittable;
import java.util.List;
import java.util.Map;

/**
 * One workflow, as of its present execution.
 *
 * @param status Pending, Running, Suspended, Held, Completed, Failed, Canceled or Terminated
 * @param cancelable whether it is open, and of a role of the kind workflow
 * @param historyEvents with the inbox, and so {@code historyBytes}
 * @param waits the first of {@code waitCount}, those that need a person before the others
 * @param timeline a part of all {@code timelineEntries}, which begins at the index {@code timelineFrom}
 * @param rounds the last ten that have continued as new, the oldest first
 * @param roundMillis when the present round has begun, if there are earlier ones
 */
public record WorkflowDetail(
        String id, String name, @Omittable String version, String executionId, String status, long createdMillis,
        long updatedMillis, @Omittable Long completedMillis, @Omittable String parentId, Map<String, String> tags,
        @Omittable String input, @Omittable String output, @Omittable String customStatus, @Omittable Failure failure,
        boolean cancelable, int historyEvents, long historyBytes, List<String> warnings, List<Wait> waits, int waitCount,
        List<Entry> timeline, int timelineFrom, int timelineEntries, @Omittable List<Round> rounds,
        @Omittable Long roundMillis) {

    /** One execution that has ended by continuing as new. */
    public record Round(long startMillis, long endMillis, int historyEvents) {}

    /**
     * Something that an open workflow or a durable entity waits for.
     *
     * @param kind hub, resume, code, start, worker, step, child, timer, signal, or the call or lock of a durable entity
     * @param text says it to people, and follows "It waits for"
     * @param stuck whether it lasts until a person acts or another worker comes
     * @param name of the workflow, step, child or operation
     * @param workflowId of the child, or of the holder of the entity's lock
     * @param untilMillis of a timer or a scheduled start
     * @param worker that has the item, since {@code outSinceMillis}
     * @param deliveries of the item since its hub has last moved
     * @param crashes of instances that have run the step, if there were any
     */
    public record Wait(String kind, String text, long sinceMillis, boolean stuck, @Omittable String name,
            @Omittable String workflowId, @Omittable Long untilMillis, @Omittable String worker, @Omittable Long outSinceMillis,
            @Omittable Integer deliveries, @Omittable Integer crashes, @Omittable String entityId) {}

    /**
     * One thing that has happened. The attempts of a step or child are one entry, with the timers between them.
     *
     * @param kind started, step, child, timer, signal, sent, suspended, resumed, rewound, limit or ended; and for durable
     *     entities sent, call, lock or unlock
     * @param state open, done, failed, or dropped if the workflow has ended first. A signal is open until the code has got it
     * @param name of the workflow, step, child, signal or operation; the status of an end
     * @param workflowId of the child, or of the receiver of a signal
     * @param input also the payload of a signal, the reason of a suspension or a rewind, and the limit that was passed
     * @param shortened whether a text has lost its end. The history has all of it
     * @param attempts the last ones of {@code attemptCount}
     * @param entityIds of the durable entities that it addresses
     */
    public record Entry(String kind, String state, @Omittable String name, long startMillis, @Omittable Long endMillis,
            @Omittable Long fireAtMillis, @Omittable String workflowId, @Omittable String input, @Omittable String result,
            @Omittable Failure failure, boolean shortened, int attemptCount, List<Attempt> attempts,
            @Omittable List<String> entityIds) {}

    /**
     * @param step the id of its action in the history
     * @param error the type and message of its failure
     */
    public record Attempt(int step, long startMillis, @Omittable Long endMillis, @Omittable String error) {}
}
