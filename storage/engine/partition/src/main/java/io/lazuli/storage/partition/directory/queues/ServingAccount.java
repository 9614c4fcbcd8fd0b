package io.lazuli.storage.partition.directory.queues;

import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.partition.directory.GroupPlacement;
import io.lazuli.storage.partition.directory.OperationLines;
import io.lazuli.storage.partition.directory.queues.AccountPartition.EntryRead;
import io.lazuli.storage.partition.directory.queues.AccountPartition.Idle;
import io.lazuli.storage.partition.directory.queues.AccountPartition.Needs;
import io.lazuli.storage.partition.directory.queues.AccountPartition.PartitionAnswered;
import io.lazuli.storage.partition.directory.queues.AccountPartition.RequestOverdue;
import io.lazuli.storage.partition.directory.queues.AccountPartition.Result;
import io.lazuli.storage.partition.directory.queues.AccountPartition.Settled;
import io.lazuli.storage.partition.directory.queues.AccountPartition.TellAgain;
import io.lazuli.storage.partition.directory.queues.AccountPartition.WorkFound;
import io.lazuli.storage.partition.queue.QueueReply;
import io.lazuli.storage.partition.queue.QueueRequest;
import io.lazuli.storage.partition.writer.Calls;
import io.lazuli.storage.partition.writer.DataGrowth;
import io.lazuli.storage.partition.writer.PartitionOpening;
import io.lazuli.storage.partition.writer.TransactionCount;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowRange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;

/**
 * An {@link AccountPartition} that has opened. Operations on the same queue run one after the other, on different queues side
 * by side; each goes through the steps of its {@link DirectoryPlan}:
 *
 * <pre>
 * reading entry --nothing to change--> confirming ownership ----------------------------------+
 *      |                                                                                      v
 *      +--> committing --> telling the queue's partition (again until it did) --> committing --> reply, next of that queue
 * </pre>
 *
 * <p>A move that a former owner has begun is finished before anything else happens to the queue.
 */
final class ServingAccount {

    /** One change under way. */
    static final class Operation extends OperationLines.Operation<AccountRequest> {

        private DirectoryPlan plan;
        /** Of a call that was repeated. */
        private Optional<AccountReply> firstAnswer = Optional.empty();
        /** Null until the answer is in a commit. */
        private Calls.Kept kept;
        /** What the plan does comes before the operation itself. */
        private boolean preparing;

        /** @param queue its name, or {@link #PROPERTIES}; empty if it is a refusal */
        private Operation(Optional<AccountRequest> request, Optional<String> queue) {
            super(request, queue);
        }

        private boolean deletes() {
            return plan != null
                    ? plan.tell().filter(tell -> tell.order() == DirectoryPlan.Order.DESTROY).isPresent()
                    : request().orElse(null) instanceof AccountRequest.DeleteQueue;
        }
    }

    /** In the place of a queue's name in operations on the service's properties. */
    private static final String PROPERTIES = "";
    private static final AccountReply BEING_DELETED = new AccountReply.Refused(StorageErrorCode.QUEUE_BEING_DELETED);
    /** Before a queue's partition that did not answer or was busy is told again. */
    private static final Duration TELL_AGAIN_AFTER = Duration.ofMillis(300);

    private final ActorContext<AccountCommand> context;
    private final PartitionId partition;
    private final Needs needs;
    private final Optional<ActorRef<ClusterSharding.ShardCommand>> shard;
    private final long epoch;
    private final GroupPlacement.Cursor groups;

    private final Calls<AccountReply> calls;
    private final TransactionCount transactions;
    private final OperationLines<AccountRequest, Operation> lines;
    private ReadPoint durableAt;
    private long nextNumber;
    private boolean moreWork;

    ServingAccount(ActorContext<AccountCommand> context, PartitionId partition, Needs needs,
            Optional<ActorRef<ClusterSharding.ShardCommand>> shard, AccountPartition.Opened opened) {
        this.context = context;
        this.partition = partition;
        this.needs = needs;
        this.shard = shard;
        this.groups = needs.placement().cursorFor(partition);
        this.epoch = opened.claim().epoch();
        this.durableAt = opened.claim().at();
        this.nextNumber = opened.nextNumber();
        this.calls = new Calls<>(new AccountAnswers(), DirectoryRows.CALLS, opened.calls(), System::nanoTime);
        this.transactions = new TransactionCount(partition, needs.store().formatLevel(), needs.clock());
        this.lines = new OperationLines<>(
                needs.settings().maxPendingRequests(), AccountPartitionSettings.MAX_UNFINISHED,
                (request, error) -> calls.answer(request.call(), request.replyTo(), new AccountReply.Refused(error, true)));
    }

    Behavior<AccountCommand> behavior() {
        findWork();
        return Behaviors.receive(AccountCommand.class)
                .onMessage(Result.class, result -> result.epoch() != epoch, ofFormerIncarnation -> Behaviors.same())
                .onMessage(AccountRequest.class, this::request)
                .onMessage(WorkFound.class, this::workFound)
                .onMessage(EntryRead.class, this::entryRead)
                .onMessage(Settled.class, this::settled)
                .onMessage(PartitionAnswered.class, this::partitionAnswered)
                .onMessage(TellAgain.class, again -> {
                    tellPartition(again.operation());
                    return Behaviors.same();
                })
                .onMessage(RequestOverdue.class, overdue -> {
                    lines.overdue(overdue.operation());
                    return Behaviors.same();
                })
                .onMessage(Idle.class, idle -> idle())
                .onMessage(AccountCommand.Stop.class, stop -> Behaviors.stopped())
                .onSignal(PreRestart.class, signal -> ended())
                .onSignal(PostStop.class, signal -> ended())
                .build();
    }

    private Behavior<AccountCommand> request(AccountRequest request) {
        if (calls.isUnderWay(request.call(), request.replyTo())) {
            return Behaviors.same();
        }
        if (lines.isFull()) {
            // What is known was done: only its answer has to wait.
            boolean done = calls.firstAnswer(request.call()).isPresent();
            StorageErrorCode error = done ? StorageErrorCode.OPERATION_TIMED_OUT : StorageErrorCode.SERVER_BUSY;
            request.replyTo().tell(new AccountReply.Refused(error, done));
            return Behaviors.same();
        }
        switch (request) {
            case AccountRequest.OfQueue ofQueue -> begin(request, ofQueue.queue());
            case AccountRequest.SetServiceProperties set -> begin(request, PROPERTIES);
            case AccountRequest.Resume resume -> resume.replyTo().tell(new AccountReply.Done());
        }
        return Behaviors.same();
    }

    private void begin(AccountRequest request, String queue) {
        Operation operation = new Operation(Optional.of(request), Optional.of(queue));
        operation.firstAnswer = calls.firstAnswer(request.call());
        calls.begin(request.call(), request.replyTo());
        enqueue(operation);
    }

    private Behavior<AccountCommand> workFound(WorkFound found) {
        if (found.error() != null) {
            return failed(found.error());
        }
        for (Row row : found.page().rows()) {
            enqueue(new Operation(Optional.empty(), Optional.of(DirectoryRows.nameOf(row.key()))));
        }
        moreWork = found.page().more();
        return Behaviors.same();
    }

    private Behavior<AccountCommand> entryRead(EntryRead read) {
        if (read.error() != null) {
            return failed(read.error());
        }
        Operation operation = read.operation();
        operation.preparing = false;
        operation.plan = operation.name().orElseThrow().equals(PROPERTIES)
                ? properties(operation, read.rows().getFirst())
                : plan(operation, read.rows());
        boolean grows = !operation.plan.ops().isEmpty() && operation.request().filter(DataGrowth::grows).isPresent();
        if (grows && !needs.takesGrowth().test(partition.group())) {
            operation.plan = DirectoryPlan.refuse(StorageErrorCode.INSUFFICIENT_STORAGE);
        }
        if (!operation.plan.ops().isEmpty()) {
            commit(operation, operation.plan.ops(), operation.plan.tell().isEmpty());
        } else if (operation.plan.tell().isPresent()) {
            tellPartition(operation);
        } else {
            confirm(operation);
        }
        return Behaviors.same();
    }

    private static DirectoryPlan properties(Operation operation, Optional<byte[]> current) {
        if (operation.firstAnswer.isPresent()) {
            return DirectoryPlan.reply(operation.firstAnswer.get());
        }
        return operation.request()
                .map(request -> DirectoryPlan.setProperties(current, (AccountRequest.SetServiceProperties) request))
                .orElseGet(DirectoryPlan::nothing);
    }

    private DirectoryPlan plan(Operation operation, List<Optional<byte[]>> rows) {
        String queue = operation.name().orElseThrow();
        Optional<DirectoryEntry> entry = rows.getFirst().map(AccountRows::entryOf);
        DirectoryEntry.State state = entry.map(DirectoryEntry::state).orElse(DirectoryEntry.State.LIVE);
        operation.preparing = operation.request().filter(request -> state == DirectoryEntry.State.MOVING
                || state != DirectoryEntry.State.LIVE && request instanceof AccountRequest.FinishImport).isPresent();
        if (operation.request().isEmpty() || operation.preparing) {
            return DirectoryPlan.resume(entry, queue);
        }
        if (operation.firstAnswer.isPresent()) {
            // A former owner may have decided it and not finished.
            return DirectoryPlan.resume(entry, queue).answering(operation.firstAnswer.get());
        }
        return switch ((AccountRequest.OfQueue) operation.request().get()) {
            case AccountRequest.CreateQueue create ->
                    DirectoryPlan.create(entry, queue, create.metadata(), nextNumber, this::newPartition);
            case AccountRequest.DeleteQueue delete -> ImportPlans.delete(rows.getLast().map(ImportRow::of), entry, queue);
            case AccountRequest.SetMetadata set -> DirectoryPlan.change(entry.map(e -> e.withMetadata(set.metadata())), queue);
            case AccountRequest.SetAccessPolicies set -> DirectoryPlan.change(entry.map(e -> e.withPolicies(set.policies())), queue);
            case AccountRequest.MoveQueue move -> !needs.store().formatLevel().hasReached(FormatLevel.SELF_HEALING)
                    ? DirectoryPlan.nothing()
                    : DirectoryPlan.move(entry, queue, PartitionId.parse(move.from()), nextNumber,
                            number -> newPartition(number, move.group()));
            case AccountRequest.BeginImport begin -> ImportPlans.begin(
                    rows.getLast().map(ImportRow::of), begin, needs.clock().epochMillis(), nextNumber, this::newPartition);
            case AccountRequest.FinishImport finish -> ImportPlans.finish(rows.getLast().map(ImportRow::of), entry, finish);
            case AccountRequest.EndImport end -> ImportPlans.end(rows.getLast().map(ImportRow::of), end);
        };
    }

    /** The account's name and a number that it never gives again: unique in the cloud. */
    private PartitionId newPartition(long number) {
        return newPartition(number, groups.next(number));
    }

    private PartitionId newPartition(long number, int group) {
        nextNumber = number + 1;
        return new PartitionId(group, PartitionKind.QUEUE, partition.name() + "-" + number);
    }

    private Behavior<AccountCommand> settled(Settled settled) {
        if (settled.error() != null) {
            return failed(settled.error());
        }
        durableAt = durableAt.later(settled.at());
        if (settled.last() && settled.operation().preparing) {
            run(settled.operation());
        } else if (settled.last()) {
            finish(settled.operation());
        } else {
            tellPartition(settled.operation());
        }
        return Behaviors.same();
    }

    private Behavior<AccountCommand> partitionAnswered(PartitionAnswered answered) {
        Operation operation = answered.operation();
        Optional<DirectoryPlan.HandOver> handOver = operation.plan.tell().flatMap(DirectoryPlan.Tell::handOver);
        switch (answered.reply()) {
            case QueueReply.Done done when handOver.isPresent() -> {
                operation.plan = handOver.get().whenDone();
                tellPartition(operation);
            }
            case QueueReply.Stays stays -> {
                operation.plan = handOver.orElseThrow().whenItStays();
                commit(operation, operation.plan.lastOps(), true);
                enqueue(new Operation(Optional.empty(), Optional.of(AccountRows.leftName(handOver.get().target()))));
            }
            case QueueReply.Done done -> commit(operation, operation.plan.lastOps(), true);
            case QueueReply.Moved moved -> throw new IllegalStateException(
                    "a partition that was destroyed is being created: " + operation.plan.tell());
            case null, default -> {
                context.getLog().debug("queue partition {} is told again: {}", operation.plan.tell(), answered);
                context.scheduleOnce(TELL_AGAIN_AFTER, context.getSelf(), new TellAgain(epoch, operation));
            }
        }
        return Behaviors.same();
    }

    private Behavior<AccountCommand> idle() {
        if (!lines.isIdle()) {
            return Behaviors.same();
        }
        if (shard.isEmpty()) {
            return Behaviors.stopped();
        }
        shard.get().tell(new ClusterSharding.Passivate<>(context.getSelf()));
        return Behaviors.same();
    }

    /** Runs it, or lets it wait for those of the same queue before it; while one is being deleted, its name is not to be had. */
    private void enqueue(Operation operation) {
        boolean creates = operation.request().orElse(null) instanceof AccountRequest.CreateQueue;
        if (creates && operation.firstAnswer.isEmpty() && lines.running(operation.name().orElseThrow()).filter(Operation::deletes).isPresent()) {
            Operation refusal = new Operation(operation.request(), Optional.empty());
            refusal.plan = new DirectoryPlan(List.of(), Optional.empty(), List.of(), BEING_DELETED);
            lines.joinBeside(refusal);
            confirm(refusal);
            return;
        }
        if (operation.request().isPresent()) {
            context.scheduleOnce(Duration.ofMillis(needs.settings().requestTimeoutMillis()), context.getSelf(),
                    new RequestOverdue(epoch, operation));
        }
        if (lines.join(operation)) {
            run(operation);
        }
    }

    private void run(Operation operation) {
        String queue = operation.name().orElseThrow();
        byte[] key = queue.equals(PROPERTIES) ? DirectoryRows.propertiesKey() : AccountRows.queueKey(queue);
        CompletionStage<Optional<byte[]>> entry = needs.store().get(partition, key, durableAt);
        AccountRequest request = operation.request().orElse(null);
        boolean concernsImport = request instanceof AccountRequest.OfImport || request instanceof AccountRequest.DeleteQueue;
        CompletionStage<List<Optional<byte[]>>> reading = concernsImport
                ? entry.thenCombine(needs.store().get(partition, ImportRow.key(queue), durableAt), List::of)
                : entry.thenApply(List::of);
        context.pipeToSelf(reading, (rows, error) -> new EntryRead(epoch, operation, rows, error));
    }

    private void commit(Operation operation, List<RowOp> ops, boolean last) {
        context.pipeToSelf(needs.store().commit(new RowBatch(partition, epoch, withAnswer(operation, ops), transactions.take())),
                (at, error) -> new Settled(epoch, operation, last, at, error));
    }

    /** The first commit decides what the answer is, so it holds that, too. */
    private List<RowOp> withAnswer(Operation operation, List<RowOp> ops) {
        if (operation.kept == null && !operation.preparing) {
            operation.kept = operation.request().map(request -> calls.keep(request.call(), operation.plan.reply())).orElse(null);
            if (operation.kept != null && operation.firstAnswer.isEmpty()) {
                transactions.add(operation.request().orElseThrow().transaction());
            }
            return operation.kept == null ? ops : calls.with(ops, List.of(operation.kept));
        }
        return ops;
    }

    private void confirm(Operation operation) {
        context.pipeToSelf(needs.store().confirm(partition, epoch), (at, error) -> new Settled(epoch, operation, true, at, error));
    }

    private void tellPartition(Operation operation) {
        DirectoryPlan.Tell tell = operation.plan.tell().orElseThrow();
        String entityId = tell.partition().toString();
        context.pipeToSelf(
                Asking.<QueueRequest, QueueReply>ask(needs.queues(),
                        replyTo -> switch (tell.order()) {
                            case INITIALIZE -> new QueueRequest.Initialize(entityId, replyTo);
                            case DESTROY, DISCARD -> new QueueRequest.Destroy(entityId, replyTo);
                            case HAND_OVER -> new QueueRequest.HandOver(
                                    entityId, tell.handOver().orElseThrow().target().toString(), replyTo);
                        },
                        Duration.ofMillis(needs.settings().partitionTimeoutMillis()), context.getSystem()),
                (reply, error) -> new PartitionAnswered(epoch, operation, reply, error));
    }

    private void finish(Operation operation) {
        if (operation.kept != null) {
            calls.settled(List.of(operation.kept));
        }
        lines.finish(operation, request -> calls.answer(request.call(), request.replyTo(), operation.plan.reply())).ifPresent(this::run);
        if (moreWork && lines.isIdle()) {
            findWork();
        }
    }

    private void findWork() {
        moreWork = false;
        context.pipeToSelf(
                needs.store().scan(partition, RowRange.ascending(
                        DirectoryRows.workBegin(), DirectoryRows.workEnd(), AccountPartitionSettings.RESUME_PAGE), durableAt),
                (page, error) -> new WorkFound(epoch, page, error));
    }

    private Behavior<AccountCommand> failed(Throwable error) {
        lines.abandon();
        return PartitionOpening.stopOrOpenAnew(context, partition, Failures.cause(error));
    }

    private Behavior<AccountCommand> ended() {
        lines.abandon();
        return Behaviors.same();
    }
}
