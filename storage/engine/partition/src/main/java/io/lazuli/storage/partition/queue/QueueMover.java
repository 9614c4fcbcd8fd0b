package io.lazuli.storage.partition.queue;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.queue.QueueMove.Result;
import io.lazuli.storage.partition.queue.QueueMove.Step;
import io.lazuli.storage.partition.queue.QueuePartition.MoveOverdue;
import io.lazuli.storage.partition.queue.QueuePartition.MoveStepped;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Does what a {@link QueueMove} says, one step at a time, up to its last one, which is the actor's. */
final class QueueMover {

    /** The queue that moves. */
    record Source(PartitionId partition, long epoch, Supplier<ReadPoint> durableAt) {}

    private final ActorContext<QueueCommand> context;
    private final RowStore store;
    private final Source source;
    private final QueueRequest.HandOver request;
    private final PartitionId target;
    private final QueueMove move;
    /** Of the target. Written by the store's thread before the step's end is told. */
    private volatile Claim claim;

    /** @param context of the source's actor, which gets {@link MoveStepped} and {@link MoveOverdue} */
    QueueMover(ActorContext<QueueCommand> context, RowStore store, Source source, QueueRequest.HandOver request) {
        this.context = context;
        this.store = store;
        this.source = source;
        this.request = request;
        this.target = PartitionId.parse(request.target());
        this.move = new QueueMove(request.targetNumber());
    }

    QueueRequest.HandOver request() {
        return request;
    }

    /** Whether no request may be decided now. */
    boolean holds() {
        return move.holds();
    }

    /** Whether it waits until all that was decided is durable. */
    boolean isSettling() {
        return move.isSettling();
    }

    /** See {@link QueueMove#giveUp}. */
    Optional<Step.Stay> giveUp() {
        return move.giveUp();
    }

    void begin() {
        limit(QueueMove.MAX_MILLIS);
        perform(move.begin());
    }

    /** What is done next, or is to be done: {@link Step.Settle}, {@link Step.Destroy} and {@link Step.Stay} are the actor's. */
    Step stepped(Result result) {
        Step next = move.next(result);
        perform(next);
        return next;
    }

    private void perform(Step step) {
        switch (step) {
            case Step.ReadRefused read -> pipe(
                    store.get(source.partition, QueueRows.refusedKey(), source.durableAt.get()).thenApply(Result.Refused::new));
            case Step.ReadPage read -> pipe(
                    store.scan(source.partition, read.range(), source.durableAt.get()).thenApply(Result.Page::new));
            case Step.ClaimTarget claiming -> pipe(store.claim(target).thenApply(claimed -> {
                claim = claimed;
                return Result.Done.DONE;
            }));
            case Step.ConfirmSource confirming -> pipe(
                    store.confirm(source.partition, source.epoch).thenApply(at -> Result.Done.DONE));
            case Step.CommitToTarget commit -> pipe(
                    store.commit(new RowBatch(target, claim.epoch(), commit.ops())).thenApply(at -> Result.Done.DONE));
            case Step.Settle settle -> limit(QueueMove.MAX_HOLD_MILLIS);
            case Step.Destroy destroy -> { }
            case Step.Stay stay -> { }
        }
    }

    private void pipe(CompletionStage<? extends Result> step) {
        context.pipeToSelf(step, (result, error) -> new MoveStepped(source.epoch, this, result, error));
    }

    private void limit(long millis) {
        context.scheduleOnce(Duration.ofMillis(millis), context.getSelf(), new MoveOverdue(source.epoch, this));
    }
}
