package io.lazuli.storage.workflow.hub;

import io.lazuli.kernel.Failures;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.FindChildren;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.rows.Ancestry;
import io.lazuli.storage.workflow.rows.HistoryRows;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The read of a command that needs more rows than a hub has in memory: a rewind needs the history, and a recursive terminate the
 * children. Its workflow is paused from before the read until the command is applied.
 */
final class Lookup {

    private static final int CHILDREN_PER_PAGE = 1_000;
    private static final long INDEX_RETRY_MILLIS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(Lookup.class);

    /** The command with what its read has found. */
    interface Result {
        HubReply apply(Transition change);
    }

    private Lookup() {}

    static boolean isNeededBy(Command command) {
        return command.hasRewind() || command.hasRejoin() || command.hasFindChildren();
    }

    /**
     * @param rows in which the head is durable
     * @param head null if no workflow has the id
     * @param indexed whether the index of terms is complete in these rows
     */
    static CompletionStage<Result> read(HubReader rows, HubName hub, Command command, Head head, boolean indexed) {
        if (command.hasFindChildren()) {
            return indexed ? children(rows, command.getFindChildren()) : CompletableFuture.completedStage(change -> {
                change.hub.schedule(command.toBuilder(), change.nowMillis + INDEX_RETRY_MILLIS, change.nowMillis);
                return HubReply.UNCHANGED;
            });
        }
        if (command.hasRewind()) {
            return plan(rows, hub, head != null && head.getStatus() == Status.FAILED ? head : null)
                    .thenApply(plan -> change -> rewind(change, command, plan));
        }
        return plan(rows, hub, Rewinding.isRejoined(head, command) && Phase.of(head).isFinished() ? head : null)
                .thenApply(plan -> change -> Rewinding.rejoin(change, command, plan));
    }

    private static HubReply rewind(Transition change, Command command, Optional<RewindPlan> plan) {
        if (change.head == null) {
            return Commands.noWorkflow(change.id);
        }
        String why = change.head.getStatus() != Status.FAILED ? RewindPlan.notFailed(change.head.build())
                : command.getExecution() != change.head.getExecution() ? "has changed meanwhile; look at it again"
                : plan.isEmpty() ? "has a history that cannot be read" : null;
        return why != null ? new HubReply.Rejected(Reason.WRONG_STATUS, "the workflow '" + change.id + "' " + why)
                : Rewinding.rewind(change, plan.get(), command.getRewind());
    }

    /** Empty without a head, and for a damaged history, which must not stop the hub. */
    private static CompletionStage<Optional<RewindPlan>> plan(HubReader rows, HubName hub, Head head) {
        return head == null ? CompletableFuture.completedStage(Optional.empty()) : HistoryRows.read(rows, head)
                .thenApply(read -> read.map(history -> new RewindPlan(history, hub.deployment().isPresent())))
                .exceptionallyCompose(failure -> {
                    if (!(Failures.cause(failure) instanceof IllegalStateException damage)) {
                        return CompletableFuture.failedStage(failure);
                    }
                    LOG.warn("the hub {} cannot rewind a workflow: {}", hub, damage.getMessage());
                    return CompletableFuture.completedStage(Optional.empty());
                });
    }

    private static CompletionStage<Result> children(HubReader rows, FindChildren search) {
        return rows.page(Ancestry.children(search.getAncestor().getId(), search.getFrom().toByteArray(), CHILDREN_PER_PAGE))
                .thenApply(page -> change -> Commands.terminateChildren(change, search, page));
    }
}
