package io.lazuli.storage.workflow.client;

import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.hub.RewindPlan;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Round;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.rows.Ancestry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Tells before a rewind whether the whole family can go on. The hub decides for one workflow at a time. It would rewind a parent
 * whose child then refuses, and a child whose failure its parent has acted on.
 */
record RewindCheck(HubAccess hub) {

    /** Fails with {@code WRONG_STATUS} and the reason. */
    CompletionStage<Void> of(Head head) {
        String subject = "the workflow '" + head.getId() + "' ";
        if (head.getStatus() != Status.FAILED) {
            throw refused(subject + RewindPlan.notFailed(head));
        }
        CompletionStage<Void> ofParent = !head.hasParent() ? CompletableFuture.completedStage(null)
                : hub.read(rows -> rows.head(head.getParent().getId()), Optional::isEmpty).thenAccept(parent -> {
                    if (parent.filter(found -> hadEndedBefore(found, head)).isEmpty()) {
                        throw refused(subject + "is a child of '" + head.getParent().getId()
                                + "', which may have acted on its failure; rewind that, or restart this one");
                    }
                });
        return ofParent.thenCompose(allowed -> withChildren(head, subject));
    }

    /** Whether the round that has started the child was over when that failed. */
    private static boolean hadEndedBefore(Head parent, Head child) {
        long endMillis = Ancestry.isOfLastRound(parent, child) ? parent.getCompletedMillis() : parent.getRoundsList().stream()
                .filter(round -> round.getEndedMillis() > child.getCreatedMillis()).mapToLong(Round::getEndedMillis).findFirst()
                .orElse(parent.getRoundMillis());
        return Ancestry.isChildOf(Ancestry.of(parent), child) && endMillis != 0 && endMillis < child.getCompletedMillis();
    }

    private CompletionStage<Void> withChildren(Head head, String subject) {
        return hub.read(rows -> hub.hubs().histories.readRows(rows, head), Optional::isEmpty).thenCompose(history -> {
            if (history.isEmpty()) {
                return CompletableFuture.completedStage(null);
            }
            RewindPlan plan = new RewindPlan(history.get(), hub.name().deployment().isPresent());
            plan.refusal().ifPresent(why -> {
                throw refused(subject + why);
            });
            List<String> ids = plan.children().stream().filter(RewindPlan.Rejoined::rewinds)
                    .map(child -> child.created().event().getChildCreated().getId()).toList();
            return children(head, ids);
        });
    }

    /** One after the other, because each reads a history. */
    private CompletionStage<Void> children(Head parent, List<String> ids) {
        CompletionStage<Void> checked = CompletableFuture.completedStage(null);
        for (String id : ids) {
            String subject = "its child '" + id + "' ";
            checked = checked.thenCompose(before -> hub.read(rows -> rows.head(id), Optional::isEmpty)).thenCompose(found -> {
                Optional<Head> child = found.filter(head -> Ancestry.isChildOf(Ancestry.of(parent), head));
                if (child.isEmpty()) {
                    throw refused(subject + "was purged or has lost its id, so its steps are not known; restart the workflow");
                }
                return child.filter(head -> head.getStatus() == Status.FAILED).map(head -> withChildren(head, subject))
                        .orElse(CompletableFuture.completedStage(null));
            });
        }
        return checked;
    }

    private static WorkflowException refused(String message) {
        return new WorkflowException(Reason.WRONG_STATUS, message);
    }
}
