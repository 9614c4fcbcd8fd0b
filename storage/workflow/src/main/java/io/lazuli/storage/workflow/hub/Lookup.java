package io.lazuli.storage.workflow.hub;

import io.lazuli.kernel.Failures;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.EpisodeRow;
import io.lazuli.storage.workflow.proto.FindChildren;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.Start;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.rows.Ancestry;
import io.lazuli.storage.workflow.rows.HistoryRows;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The read of a command that needs more rows than a hub has in memory: a rewind needs the history, and a recursive terminate the
 * children. The read begins once the head is durable. The command is applied only if that head has not changed meanwhile.
 */
final class Lookup {

    private static final int CHILDREN_PER_PAGE = 1_000;
    private static final long INDEX_RETRY_MILLIS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(Lookup.class);

    /**
     * What the read has found.
     *
     * @param isCurrent whether it still holds for a head, which may be null
     */
    record Result(Predicate<Head> isCurrent, Function<Transition, HubReply> apply) {}

    private Lookup() {}

    static boolean isNeededBy(Command command) {
        return command.hasRewind() || command.hasRejoin() || command.hasFindChildren();
    }

    /**
     * @param head null if no workflow has the id
     * @param indexed whether the index of terms is complete in these rows
     */
    static CompletionStage<Result> read(HubReader rows, HubName hub, Command command, Head head, boolean indexed) {
        if (command.hasFindChildren()) {
            return indexed ? children(rows, command.getFindChildren()) : CompletableFuture.completedStage(always(change ->
                    change.hub.schedule(command.toBuilder(), change.nowMillis + INDEX_RETRY_MILLIS, change.nowMillis)));
        }
        if (command.hasRewind()) {
            boolean failed = head != null && head.getStatus() == Status.FAILED;
            return plan(rows, hub, failed ? head : null).thenApply(plan -> new Result(
                    now -> failed ? head.equals(now) : now == null || now.getStatus() != Status.FAILED,
                    change -> rewind(change, command, plan)));
        }
        boolean rejoined = Rewinding.isRejoined(head, command);
        boolean finished = rejoined && Phase.of(head).isFinished();
        return plan(rows, hub, finished ? head : null).thenCombine(
                rejoined || !command.getRejoin().getRestarts() ? CompletableFuture.completedStage(Optional.<Start>empty())
                        : restart(rows, command),
                (plan, restart) -> new Result(now -> finished ? head.equals(now) : Rewinding.isRejoined(now, command) == rejoined
                        && (!rejoined || !Phase.of(now).isFinished()),
                        change -> Rewinding.rejoin(change, command, plan, restart)));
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

    /** Empty if the parent has gone on or ended meanwhile. */
    private static CompletionStage<Optional<Start>> restart(HubReader rows, Command command) {
        Parent parent = command.getParent();
        // The head comes last. If it still has the execution, the row before it was of that.
        return rows.values(List.of(HubRows.episode(parent.getId(), command.getRejoin().getEpisodeRow()),
                HubRows.head(parent.getId()))).thenApply(values -> values.get(1).map(value -> HubRows.parse(Head.parser(), value))
                        .filter(head -> head.getExecution() == parent.getExecution() && !Phase.of(head).isFinished())
                        .flatMap(head -> values.get(0).stream()
                                .flatMap(value -> HubRows.parse(EpisodeRow.parser(), value).getEventsList().stream())
                                .filter(event -> event.hasChildCreated() && event.getId() == parent.getTaskId()).findAny()
                                .map(created -> EpisodeRecording.startOfChild(head, created))));
    }

    private static CompletionStage<Result> children(HubReader rows, FindChildren search) {
        return rows.page(Ancestry.children(search.getAncestor().getId(), search.getFrom().toByteArray(), CHILDREN_PER_PAGE))
                .thenApply(page -> always(change -> Commands.terminateChildren(change, search, page)));
    }

    private static Result always(Consumer<Transition> apply) {
        return new Result(head -> true, change -> {
            apply.accept(change);
            return HubReply.CHANGED;
        });
    }
}
