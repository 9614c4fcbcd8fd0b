package io.lazuli.storage.workflow.client;

import io.lazuli.kernel.Failures;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.hub.HubRequest;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.HoldRequest;
import io.lazuli.storage.workflow.proto.TaskAnswer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Takes the answers of workers to their hub. One that is stale, repeated or without a token of this hub succeeds, and changes
 * nothing. An answer waits for up to five minutes while its hub is away or busy, so that no finished step runs again for that.
 * Any thread.
 */
public final class Completions {

    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final int MAX_REASON_CHARS = 2_048;

    private final HubAccess hub;

    Completions(HubAccess hub) {
        this.hub = hub;
    }

    /** @param wanted whether the worker still waits */
    public CompletionStage<Void> complete(EpisodeAnswer answer, BooleanSupplier wanted) {
        CompletionStage<EpisodeAnswer> understood = answer.getActionsList().stream().noneMatch(Action::hasEntityMessage)
                ? CompletableFuture.completedStage(answer)
                : HubEntities.levelReached(hub).handle((reached, tooOld) -> tooOld == null ? answer
                        : Answers.failing(answer, Answers.INVALID_ACTION, Failures.cause(tooOld).getMessage()));
        return understood.thenCompose(known -> send(known.getToken(), true, wanted,
                token -> Command.newBuilder().setAnswer(Answers.fitted(known, token.id(), hub.hubs().hasRewindLevel()))));
    }

    /** The token alone says which entity it is. */
    public CompletionStage<Void> complete(BatchAnswer answer, BooleanSupplier wanted) {
        return HubEntities.levelReached(hub).thenCompose(reached ->
                send(answer.getToken(), true, wanted, token -> Command.newBuilder().setEntity(EntityAnswers.fitted(answer))));
    }

    /** The token alone says which activity it is. */
    public CompletionStage<Void> complete(TaskAnswer answer, BooleanSupplier wanted) {
        return send(answer.getToken(), false, wanted,
                token -> Command.newBuilder().setExecution(token.execution())
                .setOutcome(Answers.outcome(answer, token.taskId())));
    }

    /**
     * Holds the workflow of an episode. From then on it is offered only to workers with another code.
     *
     * @param code that of the worker's profile
     */
    public CompletionStage<Void> hold(String token, String reason, String code, BooleanSupplier wanted) {
        return send(token, true, wanted, parsed -> Command.newBuilder()
                .setHold(HoldRequest.newBuilder().setToken(token).setCode(code)
                .setReason(Events.shortened(reason, MAX_REASON_CHARS))));
    }

    /** Counts a crash of the role host that had this activity, from format level 21 on. It is offered again, or fails. */
    public CompletionStage<Void> crashed(String token) {
        return !hub.hubs().hasRewindLevel() ? CompletableFuture.completedStage(null)
                : send(token, false, () -> true, parsed -> Command.newBuilder().setCrashed(token));
    }

    /** The item is offered again after a delay. Call {@link WorkerSession#forget} first. */
    public CompletionStage<Void> abandon(String token) {
        return release(token, false);
    }

    /** The episode continues a run that the worker has dropped. It is offered again at once, with its past. */
    public CompletionStage<Void> uncached(String token) {
        return release(token, true);
    }

    private CompletionStage<Void> release(String token, boolean uncached) {
        return hub.atPlace(place -> {
            hub.hubs().needs.region().tell(new HubRequest.Release(place.partition().toString(), token, uncached));
            return CompletableFuture.completedStage(null);
        });
    }

    private CompletionStage<Void> send(
            String text, boolean episode, BooleanSupplier wanted, Function<WorkToken, Command.Builder> command) {
        return Retries.guarded(() -> WorkToken.parse(text).filter(token -> token.isEpisode() == episode && token.execution() >= 0)
                .map(token -> attempt(token, addressed(command.apply(token), token.id()), wanted,
                        hub.hubs().needs.clock().nanos(), 1))
                .orElse(CompletableFuture.completedStage(null)));
    }

    private static byte[] addressed(Command.Builder command, String id) {
        return command.setId(command.hasEntity() ? Checks.entityId(id) : Checks.id(id)).build().toByteArray();
    }

    private CompletionStage<Void> attempt(WorkToken token, byte[] command, BooleanSupplier wanted, long startNanos, int number) {
        return hub.atPlace(place -> place.number() == token.hub() ? hub.change(place, 0, command).thenAccept(changed -> { })
                : hub.confirmed(place)).exceptionallyCompose(failure -> {
                    if (!(Failures.cause(failure) instanceof WorkflowException known)) {
                        return CompletableFuture.failedStage(failure);
                    }
                    if (known.reason() == Reason.NO_HUB) {
                        return CompletableFuture.completedStage(null);
                    }
                    boolean again = known.isTransient() && wanted.getAsBoolean()
                            && hub.hubs().needs.clock().nanos() - startNanos < PATIENCE.toNanos();
                    return again ? hub.hubs().retries.later(number, () -> attempt(token, command, wanted, startNanos, number + 1))
                            : CompletableFuture.failedStage(known);
                });
    }
}
