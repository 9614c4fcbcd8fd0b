package io.lazuli.storage.partition.queue;

import io.lazuli.kernel.Failures;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.queue.QueuePartition.MoveOverdue;
import io.lazuli.storage.partition.queue.QueuePartition.MoveStepped;
import io.lazuli.storage.partition.queue.QueuePartition.Needs;
import io.lazuli.storage.partition.queue.QueuePartition.Result;
import io.lazuli.storage.partition.queue.QueuePartition.RowsRead;
import io.lazuli.storage.partition.queue.QueuePartition.Tick;
import io.lazuli.storage.partition.queue.QueuePartition.TurnSettled;
import io.lazuli.storage.partition.writer.Calls;
import io.lazuli.storage.partition.writer.PartitionOpening;
import io.lazuli.storage.partition.writer.TransactionCount;
import io.lazuli.storage.partition.writer.Turns;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;

/**
 * A {@link QueuePartition} that has opened: decides, batches, commits, replies. Requests are decided as they come; the
 * answers leave with their turns ({@link #turns}), so what a reader saw is durable by then.
 *
 * <p>A request waits in one of three places, all bounded together by {@code maxPendingRequests}: {@link #backlog} while the
 * open turn is full or the queue is {@linkplain #holding on its way}, {@link #parked} (receive and peek) while rows are being
 * read, {@link #lookingUp} (update and delete) while its message is. {@link #waiting} is apart: those have had their turn and
 * found nothing.
 */
final class ServingQueue {

    private static final QueueReply BUSY = new QueueReply.Refused(StorageErrorCode.SERVER_BUSY);
    private static final QueueReply NO_ROOM = new QueueReply.Refused(StorageErrorCode.INSUFFICIENT_STORAGE);
    private static final QueueReply ENDING = new QueueReply.Refused(StorageErrorCode.SERVER_BUSY, true);
    private static final QueueReply TIMED_OUT = new QueueReply.Refused(StorageErrorCode.OPERATION_TIMED_OUT, true);

    private final ActorContext<QueueCommand> context;
    private final PartitionId partition;
    private final Needs needs;
    private final QueuePartitionSettings settings;
    private final Optional<ActorRef<ClusterSharding.ShardCommand>> shard;
    private final long epoch;
    private final RowReader reader;
    private final PartitionTime time;
    private final QueueState state;

    private final Calls<QueueReply> calls;
    private final LastReceived lastReceived = new LastReceived();
    private final Turns<QueueReply> turns;
    private final TransactionCount transactions;
    private final Deque<QueueRequest> backlog = new ArrayDeque<>();
    private final Deque<QueueRequest> parked = new ArrayDeque<>();
    private final Set<QueueRequest> lookingUp = Collections.newSetFromMap(new IdentityHashMap<>());
    private final WaitingReaders waiting = new WaitingReaders();
    /** Null unless the queue is on its way to another partition. */
    private QueueMover mover;
    private int pendingRequests;
    private boolean rowsArrived;
    private boolean stopping;
    private ReadPoint durableAt;
    private long lastRequestNanos;

    ServingQueue(ActorContext<QueueCommand> context, PartitionId partition, Needs needs,
            Optional<ActorRef<ClusterSharding.ShardCommand>> shard, QueuePartition.Opened opened) {
        this.context = context;
        this.partition = partition;
        this.needs = needs;
        this.settings = needs.settings();
        this.shard = shard;
        this.epoch = opened.claim().epoch();
        this.durableAt = opened.claim().at();
        this.reader = new RowReader(needs.store(), partition);
        this.time = new PartitionTime(needs.clock(), opened.progress());
        this.state = new QueueState(settings.limits(), needs.random(), opened.header(), opened.progress());
        this.calls = new Calls<>(new QueueAnswers(), QueueRows.CALLS, opened.calls(), needs.clock()::nanos);
        this.turns = new Turns<>(QueuePartitionSettings.MAX_TURNS_IN_FLIGHT, settings.maxTurnRequests(), ENDING, TIMED_OUT, calls);
        this.transactions = new TransactionCount(partition, needs.store().formatLevel(), needs.clock());
        this.lastRequestNanos = needs.clock().nanos();
    }

    Behavior<QueueCommand> behavior() {
        if (time.wentBack()) {
            state.noteTime(time.now());
            startTurn();
        }
        startReads(time.now());
        return Behaviors.receive(QueueCommand.class)
                .onMessage(Result.class, result -> result.epoch() != epoch, ofFormerIncarnation -> Behaviors.same())
                .onMessage(QueueRequest.class, this::request)
                .onMessage(TurnSettled.class, this::turnSettled)
                .onMessage(RowsRead.class, this::rowsRead)
                .onMessage(MoveStepped.class, this::moveStepped)
                .onMessage(MoveOverdue.class, this::moveOverdue)
                .onMessage(Tick.class, tick -> tick())
                .onMessage(QueueCommand.Stop.class, stop -> stop())
                .onSignal(PreRestart.class, signal -> ended())
                .onSignal(PostStop.class, signal -> ended())
                .build();
    }

    private Behavior<QueueCommand> request(QueueRequest request) {
        lastRequestNanos = needs.clock().nanos();
        if (calls.isUnderWay(request.call(), request.replyTo())) {
            return Behaviors.same();
        }
        Optional<QueueReply> first = calls.firstAnswer(request.call());
        if (first.isPresent()) {
            request.replyTo().tell(lastReceived.answer(request.call(), first.get()));
            return Behaviors.same();
        }
        if (request.grows() && !needs.takesGrowth().test(partition.group())) {
            request.replyTo().tell(NO_ROOM);
            return Behaviors.same();
        }
        boolean full = pendingRequests >= settings.maxPendingRequests() || state.overloaded();
        if (stopping || full && !endsImport(request)) {
            request.replyTo().tell(stopping ? ENDING : BUSY);
            return Behaviors.same();
        }
        calls.begin(request.call(), request.replyTo());
        pendingRequests++;
        QueueTime now = time.now();
        if (endsImport(request) || backlog.isEmpty() && !turnFull()) {
            decide(request, now);
        } else {
            backlog.add(request);
        }
        return work(now);
    }

    private Behavior<QueueCommand> turnSettled(TurnSettled settled) {
        if (settled.error() != null) {
            return failed(settled.error(), Optional.of(settled.turn()));
        }
        for (Turns.Turn<QueueReply> turn : turns.settled(settled.turn())) {
            turn.changes().ifPresent(batch -> state.durable(batch.number()));
            turn.answer();
            pendingRequests -= turn.requests();
        }
        if (settled.turn().changes().isPresent()) {
            durableAt = durableAt.later(settled.at());
            rowsArrived = true;
        }
        return work(time.now());
    }

    private Behavior<QueueCommand> rowsRead(RowsRead read) {
        if (read.error() != null) {
            return failed(read.error(), Optional.empty());
        }
        QueueTime now = time.now();
        state.loaded(read.read(), read.rows(), now);
        if (!(read.rows() instanceof RowRead.Rows.Found found)) {
            rowsArrived = true;
        } else if (lookingUp.remove(read.request())) {
            if (turnFull()) {
                backlog.add(read.request());
            } else {
                take(read.request(), decision(read.request(), found, now));
            }
        }
        return work(now);
    }

    private Behavior<QueueCommand> tick() {
        QueueTime now = time.now();
        waiting.endOverdue(needs.clock().nanos());
        lastReceived.forget(needs.clock().nanos());
        if (!stopping && !turnFull()) {
            state.nextSweep(now).ifPresent(read -> start(read, null));
        }
        boolean idle = needs.clock().nanos() - lastRequestNanos >= TimeUnit.MILLISECONDS.toNanos(settings.idleTimeoutMillis());
        if (idle && pendingRequests == 0 && !stopping) {
            if (shard.isEmpty()) {
                return stop();
            }
            shard.get().tell(new ClusterSharding.Passivate<>(context.getSelf()));
        }
        return work(now);
    }

    private Behavior<QueueCommand> stop() {
        stopping = true;
        refuseUndecided();
        waiting.endAll();
        return work(time.now());
    }

    /** Does whatever can be done now, then stops if that was asked for and nothing is left. */
    private Behavior<QueueCommand> work(QueueTime now) {
        do {
            unpark(now);
            while (!backlog.isEmpty() && !turnFull()) {
                decide(backlog.remove(), now);
            }
            tellWaiting(now);
            startReads(now);
        } while (startTurn());
        boolean settled = turns.isEmpty() && !state.hasChanges() && !state.isSweeping();
        if (settled && mover != null && mover.isSettling()) {
            mover.stepped(QueueMove.Result.Done.DONE);
        }
        boolean drained = stopping && turns.isEmpty() && !state.hasChanges();
        return drained ? Behaviors.stopped() : Behaviors.same();
    }

    private void decide(QueueRequest request, QueueTime now) {
        boolean reader = request instanceof QueueRequest.Receive || request instanceof QueueRequest.Peek;
        if (reader && !parked.isEmpty()) {
            parked.add(request);
        } else {
            take(request, decision(request, null, now));
        }
    }

    private Decision decision(QueueRequest request, RowRead.Rows.Found found, QueueTime now) {
        return switch (request) {
            case QueueRequest.Put put -> state.put(put.draft(), now);
            case QueueRequest.Receive receive -> state.receive(receive.count(), receive.visibilityTimeoutMillis(), now);
            case QueueRequest.Peek peek -> state.peek(peek.count(), now);
            case QueueRequest.Update update -> state.update(update.messageId(), update.popReceipt(), update.text(),
                    update.visibilityTimeoutMillis(), update.release(), found, now);
            case QueueRequest.Delete delete -> state.delete(delete.messageId(), delete.popReceipt(), found, now);
            case QueueRequest.Clear clear -> state.clear();
            case QueueRequest.Count count -> state.count();
            case QueueRequest.Initialize initialize -> state.initialize();
            case QueueRequest.Destroy destroy -> state.destroy();
            case QueueRequest.HandOver handOver -> state.handOver(handOver.targetNumber());
        };
    }

    private void take(QueueRequest request, Decision decision) {
        switch (decision) {
            case Decision.Answer answer -> answer(request, answer);
            case Decision.AwaitRows await -> parked.add(request);
            case Decision.Move move -> beginMove((QueueRequest.HandOver) request);
            case Decision.LookUp lookUp -> {
                lookingUp.add(request);
                start(lookUp.read(), request);
            }
        }
    }

    private void answer(QueueRequest request, Decision.Answer answer) {
        if (!stopping && waiting.join(request, answer.reply(), needs.clock().nanos())) {
            pendingRequests--;
        } else {
            lastReceived.add(request.call(), answer.reply(), needs.clock().nanos());
            if (!(answer.reply() instanceof QueueReply.Refused || answer.reply() instanceof QueueReply.Moved)) {
                transactions.add(request.transaction());
            }
            turns.add(request.call(), request.replyTo(), answer.reply(), 0);
        }
    }

    private void tellWaiting(QueueTime now) {
        if (!holding() && !waiting.isEmpty() && state.peek(WaitingReaders.MAX_TOLD, now) instanceof Decision.Answer answer) {
            if (answer.reply() instanceof QueueReply.Messages visible) {
                waiting.tell(visible.messages(), needs.clock().nanos());
            } else {
                waiting.endAll();
            }
        }
    }

    /** Those that wait for rows go in order: the first that must wait on makes all wait on. */
    private void unpark(QueueTime now) {
        while (rowsArrived && !parked.isEmpty() && !turnFull()) {
            if (decision(parked.peek(), null, now) instanceof Decision.Answer answer) {
                answer(parked.remove(), answer);
            } else {
                rowsArrived = false;
            }
        }
    }

    private boolean turnFull() {
        return holding() || turns.isFull() || state.changedBytes() >= settings.maxTurnBytes();
    }

    /** Whether requests wait: the queue is being copied to another partition, or was copied here and does not serve yet. */
    private boolean holding() {
        return state.isImporting() || mover != null && mover.holds();
    }

    /** Goes before all that wait for it, also if there is no place for more: there is one at most. */
    private boolean endsImport(QueueRequest request) {
        return state.isImporting() && (request instanceof QueueRequest.Initialize || request instanceof QueueRequest.Destroy);
    }

    private void beginMove(QueueRequest.HandOver request) {
        if (mover != null) {
            pendingRequests--;
            request.replyTo().tell(ENDING);
            return;
        }
        mover = new QueueMover(context, needs.store(), new QueueMover.Source(partition, epoch, () -> durableAt), request);
        mover.begin();
    }

    private Behavior<QueueCommand> moveStepped(MoveStepped stepped) {
        if (stepped.mover() == mover) {
            if (stepped.error() != null) {
                giveUpMove();
            } else {
                switch (mover.stepped(stepped.result())) {
                    case QueueMove.Step.Destroy destroy -> endMove(state.destroy());
                    case QueueMove.Step.Stay stay -> endMove(state.stay(stay.number()));
                    default -> { }
                }
            }
        }
        return work(time.now());
    }

    private Behavior<QueueCommand> moveOverdue(MoveOverdue overdue) {
        if (overdue.mover() == mover) {
            giveUpMove();
        }
        return work(time.now());
    }

    private void giveUpMove() {
        mover.giveUp().ifPresentOrElse(stay -> endMove(state.stay(stay.number())), this::refuseMove);
    }

    private void endMove(Decision decision) {
        QueueRequest request = mover.request();
        mover = null;
        take(request, decision);
    }

    /** It may be asked for again. */
    private void refuseMove() {
        mover.request().replyTo().tell(ENDING);
        mover = null;
        pendingRequests--;
    }

    /** True if a turn was started. */
    private boolean startTurn() {
        boolean changed = state.hasChanges() || !transactions.isEmpty();
        if (!turns.mayBegin(changed)) {
            return false;
        }
        Turns.Turn<QueueReply> turn = turns.begin(changed ? Optional.of(state.seal()) : Optional.empty());
        CompletionStage<ReadPoint> settling = turn.changes()
                .map(batch -> needs.store().commit(new RowBatch(partition, epoch, batch.ops(), transactions.take())))
                .orElseGet(() -> needs.store().confirm(partition, epoch));
        context.pipeToSelf(settling, (at, error) -> new TurnSettled(epoch, turn, at, error));
        return true;
    }

    private void startReads(QueueTime now) {
        if (!stopping) {
            for (Optional<RowRead> read = state.nextRead(now); read.isPresent(); read = state.nextRead(now)) {
                start(read.get(), null);
            }
        }
    }

    private void start(RowRead read, QueueRequest request) {
        context.pipeToSelf(reader.read(read, durableAt), (rows, error) -> new RowsRead(epoch, read, request, rows, error));
    }

    /** @param failing the turn whose commit or confirmation failed, empty if it was something else */
    private Behavior<QueueCommand> failed(Throwable error, Optional<Turns.Turn<QueueReply>> failing) {
        Throwable cause = Failures.cause(error);
        turns.failed(failing, cause);
        ended();
        return PartitionOpening.stopOrOpenAnew(context, partition, cause);
    }

    private Behavior<QueueCommand> ended() {
        turns.abandoned();
        refuseUndecided();
        waiting.endAll();
        pendingRequests = 0;
        return Behaviors.same();
    }

    private void refuseUndecided() {
        if (mover != null) {
            refuseMove();
        }
        for (Collection<QueueRequest> undecided : List.of(backlog, parked, lookingUp)) {
            undecided.forEach(request -> calls.answer(request.call(), request.replyTo(), ENDING));
            pendingRequests -= undecided.size();
            undecided.clear();
        }
    }
}
