package io.lazuli.storage.workflow.grpc;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.proto.AbandonRequest;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.Nothing;
import io.lazuli.storage.workflow.proto.TaskAnswer;
import io.vertx.grpc.common.GrpcStatus;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The calls with which a worker answers. For the port's event loop. */
final class WorkerCalls {

    private WorkerCalls() {}

    static CompletionStage<Nothing> completeEpisode(Call<Nothing> call, EpisodeAnswer chunk) {
        Chunks.Result joined = call.peer.chunks.add(chunk);
        if (joined == Chunks.Open.WAITING) {
            return CompletableFuture.completedStage(Events.NOTHING);
        }
        // A worker that has lost its cached history asks for one. Every item has it, so the next delivery will do.
        if (!(joined instanceof Chunks.Whole whole) || chunk.getNeedsHistory()) {
            return abandon(call, AbandonRequest.newBuilder().setToken(chunk.getToken()).build());
        }
        return complete(call, chunk.getToken(), chunk.getId(), WorkToken.EPISODE,
                token -> call.hub.completions().complete(whole.answer().toBuilder().setToken(token).build(), call::isOpen));
    }

    static CompletionStage<Nothing> completeTask(Call<Nothing> call, TaskAnswer answer) {
        return complete(call, answer.getToken(), answer.getId(), answer.getTaskId(),
                token -> call.hub.completions().complete(answer.toBuilder().setToken(token).build(), call::isOpen));
    }

    /** Such an answer names no entity, so it needs its token. */
    static CompletionStage<Nothing> completeBatch(Call<Nothing> call, BatchAnswer answer) {
        if (answer.getToken().isEmpty()) {
            throw new CallException(GrpcStatus.INVALID_ARGUMENT, "the answer for an entity needs the token of its work item");
        }
        return complete(call, answer.getToken(), "", WorkToken.EPISODE,
                token -> call.hub.completions().complete(answer, call::isOpen));
    }

    static CompletionStage<Nothing> abandon(Call<Nothing> call, AbandonRequest request) {
        String token = request.getToken();
        if (token.isEmpty()) {
            return CompletableFuture.completedStage(Events.NOTHING);
        }
        call.peer.answered(call.hub.name(), token, "", 0).ifPresent(delivered -> delivered.stream().forget(token));
        return call.hub.completions().abandon(token).thenApply(done -> Events.NOTHING);
    }

    private static CompletionStage<Nothing> complete(
            Call<Nothing> call, String given, String id, int taskId, Function<String, CompletionStage<Void>> send) {
        Optional<Peer.Delivered> delivered = call.peer.answered(call.hub.name(), given, id, taskId);
        String token = delivered.map(Peer.Delivered::token).orElse(given);
        if (given.isEmpty() && delivered.filter(Peer.Delivered::ambiguous).isPresent()) {
            // It may be the answer to an earlier run. The work is offered again when none of its deliveries is out.
            if (delivered.get().unanswered() > 0) {
                return CompletableFuture.completedStage(Events.NOTHING);
            }
            delivered.get().stream().forget(token);
            return call.hub.completions().abandon(token).thenApply(done -> Events.NOTHING);
        }
        return send.apply(token).whenComplete((done, failure) -> delivered.ifPresent(known -> known.stream().forget(token)))
                .thenApply(done -> Events.NOTHING);
    }
}
