package io.lazuli.workflow;

import io.lazuli.host.link.WorkflowMessage;
import io.lazuli.kernel.Failures;
import io.lazuli.role.WorkflowException.Reason;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.client.HubClient;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.client.Snapshot;
import io.lazuli.storage.workflow.proto.Signal;
import io.lazuli.storage.workflow.proto.Started;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Starts, signals and awaits workflows for a role of any kind. Only a start makes the hub, so a wait that outlives its
 * deployment cannot bring the hub back.
 *
 * @param roles the workflow roles of the deployment
 */
record RoleCalls(Hubs hubs, HubName name, Supplier<List<String>> roles) {

    CompletionStage<WorkflowMessage> answer(WorkflowMessage.Call call) {
        CompletionStage<WorkflowMessage> answer = switch (call) {
            case WorkflowMessage.Start start -> start(start);
            case WorkflowMessage.Signal signal -> signal(signal);
            case WorkflowMessage.Look look -> look(look.id(), look.waitMillis())
                    .thenApply(found -> new WorkflowMessage.Found(found.map(FromHub::snapshot)));
        };
        return answer.exceptionally(failure -> {
            if (Failures.cause(failure) instanceof WorkflowException known) {
                return failed(call, known);
            }
            throw new CompletionException(Failures.cause(failure));
        });
    }

    private CompletionStage<WorkflowMessage> start(WorkflowMessage.Start start) {
        List<String> known = roles.get();
        if (!known.contains(start.role())) {
            return CompletableFuture.completedStage(new WorkflowMessage.Refused(Reason.REFUSED, "the deployment has no role '"
                    + start.role() + "' of kind workflow" + (known.isEmpty() ? "" : "; it has " + String.join(", ", known))));
        }
        Started.Builder started = Started.newBuilder().setName(start.role());
        ToHub.payload(start.input(), started::setInput);
        return hubs.creatingClient(name).start(start.id(), started.build(), List.of())
                .thenApply(id -> new WorkflowMessage.Stored(true));
    }

    private CompletionStage<WorkflowMessage> signal(WorkflowMessage.Signal call) {
        Signal.Builder signal = Signal.newBuilder().setName(call.name());
        ToHub.payload(call.payload(), signal::setInput);
        return hubs.client(name).signal(call.id(), signal.build()).thenApply(WorkflowMessage.Stored::new);
    }

    private CompletionStage<Optional<Snapshot>> look(String id, long waitMillis) {
        HubClient hub = hubs.client(name);
        if (waitMillis <= 0) {
            return hub.get(id, true);
        }
        CompletableFuture<Optional<Snapshot>> ended = new CompletableFuture<>();
        hub.await(id, true, true, () -> !ended.isDone()).whenComplete((found, failure) -> {
            if (failure == null) {
                ended.complete(found);
            } else {
                ended.completeExceptionally(failure);
            }
        });
        return ended.orTimeout(Math.min(waitMillis, WorkflowMessage.Look.MAX_WAIT_MILLIS), TimeUnit.MILLISECONDS)
                .exceptionallyCompose(failure -> failure instanceof TimeoutException ? hub.get(id, true)
                        : CompletableFuture.failedStage(failure));
    }

    private static WorkflowMessage failed(WorkflowMessage.Call call, WorkflowException failure) {
        boolean reads = call instanceof WorkflowMessage.Look;
        return switch (failure.reason()) {
            case EXISTS -> new WorkflowMessage.Stored(false);
            case NO_HUB, NO_WORKFLOW -> reads ? new WorkflowMessage.Found(Optional.empty())
                    : new WorkflowMessage.Refused(Reason.NOT_FOUND, "there is no workflow '" + call.id() + "'");
            case INVALID, LIMIT, WRONG_STATUS, NO_ROOM, NODES_TOO_OLD ->
                    new WorkflowMessage.Refused(Reason.REFUSED, failure.getMessage());
            case BUSY -> new WorkflowMessage.Refused(Reason.BUSY, failure.getMessage());
            case TIMED_OUT -> reads ? new WorkflowMessage.Refused(Reason.BUSY, "the hub has not answered")
                    : new WorkflowMessage.Refused(Reason.OUTCOME_UNKNOWN, failure.getMessage());
        };
    }
}
