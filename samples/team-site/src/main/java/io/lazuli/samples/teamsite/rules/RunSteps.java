package io.lazuli.samples.teamsite.rules;

import java.time.Duration;

/**
 * What the workflow of a run can do. Each step looks up in the database where the run stands. So it may be repeated at any later
 * time, as after the restore of a hub.
 */
public interface RunSteps {

    /** What the workflow does next. */
    sealed interface Next {}

    /** The run has ended, or the database does not know it. */
    record End() implements Next {}

    /** It waits so long for news. */
    record Wait(Duration time) implements Next {}

    /** It calls the webhook that is the run's action with this index. */
    record Call(int position) implements Next {}

    /** Does all that needs only the database. */
    Next advance(String workflowId);

    /** Makes one attempt, and throws if another one may help. */
    void call(String workflowId, Call call) throws InterruptedException;

    /** Fails the run after the last attempt. */
    void giveUp(String workflowId, Call call);
}
