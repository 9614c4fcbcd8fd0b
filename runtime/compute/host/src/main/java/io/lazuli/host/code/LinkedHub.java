package io.lazuli.host.code;

import io.lazuli.host.link.WorkflowMessage;
import io.lazuli.role.WorkflowException;
import io.lazuli.role.WorkflowException.Reason;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import io.lazuli.support.link.WorkflowRequest;
import io.lazuli.support.workflow.WorkflowBackend;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** The hub of a run's deployment, by way of its node. */
record LinkedHub(Endpoint node) implements WorkflowBackend {

    /** The node ends calls earlier. This is for a node that stands still. */
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    @Override
    public boolean start(String name, String id, String input) {
        return ((WorkflowMessage.Stored) call(new WorkflowMessage.Start(name, id, input))).changed();
    }

    @Override
    public void signal(String id, String name, String payload) {
        call(new WorkflowMessage.Signal(id, name, payload));
    }

    @Override
    public Optional<Snapshot> get(String id) {
        return look(id, 0);
    }

    /** It waits in rounds, so that the node soon forgets a caller that has given up. A hub that is away does not end it. */
    @Override
    public Optional<Snapshot> awaitEnd(String id, Duration timeout) {
        long endMillis = NodeAccess.nowMillis() + timeout.toMillis();
        while (true) {
            try {
                Optional<Snapshot> found =
                        look(id, Math.clamp(endMillis - NodeAccess.nowMillis(), 0, WorkflowMessage.Look.MAX_WAIT_MILLIS));
                if (found.isEmpty() || found.get().status().isFinished() || NodeAccess.nowMillis() >= endMillis) {
                    return found;
                }
            } catch (WorkflowException e) {
                if (e.reason() != Reason.BUSY || NodeAccess.nowMillis() + RETRY_PAUSE.toMillis() >= endMillis) {
                    throw e;
                }
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        }
    }

    private Optional<Snapshot> look(String id, long waitMillis) {
        return ((WorkflowMessage.Found) call(new WorkflowMessage.Look(id, waitMillis))).workflow();
    }

    private WorkflowMessage call(WorkflowMessage.Call call) {
        try {
            WorkflowMessage answer = WorkflowMessage.of(node.ask(new WorkflowRequest.Call(call.toBytes()), Reply.Result.class)
                    .toCompletableFuture().get(CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
            if (answer instanceof WorkflowMessage.Refused refused) {
                throw new WorkflowException(refused.reason(), refused.message());
            }
            return answer;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WorkflowException(Reason.OUTCOME_UNKNOWN, "the thread was interrupted while it waited for the hub");
        } catch (ExecutionException e) {
            throw new WorkflowException(Reason.OUTCOME_UNKNOWN, RequestException.messageOf(e.getCause()));
        } catch (TimeoutException e) {
            throw new WorkflowException(Reason.OUTCOME_UNKNOWN, "the node has not answered");
        }
    }
}
