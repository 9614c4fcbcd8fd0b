package io.lazuli.support.workflow;

import java.util.List;
import java.util.Map;

/** What an episode asks of its hub. Payloads are JSON, and null if they are absent. The last four kinds end an execution. */
public sealed interface Action {

    /** The action's id. Those of an execution count from 0. */
    int step();

    /** @param tags must come back in the {@link Task} */
    record ScheduleTask(int step, String name, String input, Map<String, String> tags) implements Action {}

    record CreateTimer(int step, long fireAtMillis) implements Action {}

    record StartChild(int step, String name, String workflowId, String input) implements Action {}

    record SendSignal(int step, String workflowId, String name, String payload) implements Action {}

    record Complete(int step, String result) implements Action {}

    /** @param compensated whether it has begun to undo something, so that it cannot be rewound */
    record Fail(int step, Failure failure, boolean compensated) implements Action {}

    /** Ends as Canceled. The failure has the reason, and is stored as that of a failed workflow is. */
    record Cancel(int step, Failure failure) implements Action {}

    /** @param version that of the next execution */
    record ContinueAsNew(int step, String input, String version, List<HistoryEvent.Signaled> carriedOver) implements Action {}
}
