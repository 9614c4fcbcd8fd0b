package io.lazuli.storage.store.routing;

import io.lazuli.kernel.Bounceable;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.CheckpointGoneException;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.MalformedEntryException;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowsRead;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.storage.store.access.GroupCheckpoint;
import io.lazuli.storage.store.access.PointReads;
import io.lazuli.storage.store.format.EntryFormat;
import io.lazuli.storage.store.format.ItemResult;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.NotLeaderException;
import io.lazuli.storage.store.raft.RaftException;
import io.lazuli.storage.store.replica.LocalCheckpoint;
import io.lazuli.storage.store.replica.Replica;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where other nodes reach this node's replicas: hands each request to the replica, and sends its answer from the thread that
 * completes it. Keeps nothing; what waits is bounded by the replica. One on each storage node; its reference travels with the
 * node's announcements ({@link LeaderBoardActor}).
 */
public final class StoreGate {

    /** Partitions travel in text form, an empty {@code toExclusive} is the partition's end, an index of -1 the latest. */
    public sealed interface Command extends WireMessage, Bounceable {

        ActorRef<Answer> replyTo();

        @Override
        default void bounce() {
            replyTo().tell(Unavailable.of("the node cannot be reached", true));
        }
    }

    public record Submit(int group, byte[] item, ActorRef<Answer> replyTo) implements Command {}

    public record Confirm(String partition, long epoch, ActorRef<Answer> replyTo) implements Command {}

    /** This and the next are answered with Answers, and sent from {@link io.lazuli.kernel.FormatLevel#BATCHES} on. */
    public record SubmitAll(int group, List<byte[]> items, ActorRef<Answer> replyTo) implements Command {}

    public record ConfirmAll(int group, List<Epoch> epochs, ActorRef<Answer> replyTo) implements Command {}

    public record Epoch(String partition, long epoch) {}

    public record Get(String partition, byte[] key, long index, ActorRef<Answer> replyTo) implements Command {}

    public record Read(
            String partition, Optional<ReadRange> range, List<byte[]> keys, long index, ActorRef<Answer> replyTo, long snapshot)
            implements Command {}

    /** Single rows of several partitions of one group, each read by itself and of the latest state. Answers ReadMany. */
    public record ReadKeys(int group, List<KeysWanted> reads, ActorRef<Answer> replyTo) implements Command {}

    public record KeysWanted(String partition, List<byte[]> keys) {

        PointReads.Wanted wanted() {
            return new PointReads.Wanted(PartitionId.parse(partition), keys);
        }
    }

    public record ReadRange(byte[] fromInclusive, byte[] toExclusive, int maxRows, int maxBytes, boolean reverse) {

        static ReadRange of(RowRange range) {
            byte[] to = range.toExclusive() == null ? NOTHING : range.toExclusive();
            return new ReadRange(range.fromInclusive(), to, range.maxRows(), range.maxBytes(), range.reverse());
        }

        RowRange range() {
            return new RowRange(fromInclusive, toExclusive.length == 0 ? null : toExclusive, maxRows, maxBytes, reverse);
        }
    }

    public record Scan(
            String partition, byte[] fromInclusive, byte[] toExclusive, int maxRows, int maxBytes, boolean reverse, long index,
            ActorRef<Answer> replyTo) implements Command {}

    /** @param kind its code */
    public record ListPartitions(int group, char kind, String afterName, int max, ActorRef<Answer> replyTo) implements Command {}

    /** Answers Checkpointed. This and the four below are sent from {@link io.lazuli.kernel.FormatLevel#BACKUPS} on. */
    public record TakeCheckpoint(int group, long number, ActorRef<Answer> replyTo) implements Command {}

    /** Answers ReadRows. */
    public record ReadCheckpoint(
            String partition, long number, long snapshot, Optional<ReadRange> range, List<byte[]> keys, ActorRef<Answer> replyTo)
            implements Command {}

    /** Answers Partitions. */
    public record ListCheckpoint(
            int group, long number, long snapshot, char kind, String afterName, int max, ActorRef<Answer> replyTo)
            implements Command {}

    /** Answers Checkpointed. */
    public record RenewCheckpoint(int group, long number, long snapshot, ActorRef<Answer> replyTo) implements Command {}

    /** Answers Checkpointed. */
    public record ReleaseCheckpoint(int group, long number, long snapshot, ActorRef<Answer> replyTo) implements Command {}

    sealed interface Answer extends WireMessage {}

    public record Submitted(ItemResult.Kind kind, long number, long index) implements Answer {}

    public record Confirmed(long index) implements Answer {}

    /** One for each request of a batch, in their order. */
    public record Answers(List<Answer> answers) implements Answer {}

    /** @param value empty and {@code found} false if there is no such row */
    public record Found(boolean found, byte[] value) implements Answer {}

    /** @param values of the keys that were found, {@code found} says of each key whether it was */
    public record ReadRows(List<Row> rows, boolean more, List<Boolean> found, List<byte[]> values, long snapshot)
            implements Answer {

        static ReadRows of(RowsRead read) {
            return new ReadRows(read.page().rows(), read.page().more(), read.values().stream().map(Optional::isPresent).toList(),
                    read.values().stream().flatMap(Optional::stream).toList(), read.snapshot());
        }

        RowsRead read() {
            Iterator<byte[]> value = values.iterator();
            return new RowsRead(new RowPage(rows, more),
                    found.stream().map(present -> present ? Optional.of(value.next()) : Optional.<byte[]>empty()).toList(),
                            snapshot);
        }
    }

    /** @param reads of the first reads asked for, in order, as many as fit into a message; at least one */
    public record ReadMany(List<ReadRows> reads) implements Answer {}

    public record Scanned(List<Row> rows, boolean more) implements Answer {}

    public record Partitions(List<String> names) implements Answer {}

    public record Checkpointed(long snapshot) implements Answer {}

    public record CheckpointGone(String reason) implements Answer {}

    public record Fenced(long newestEpoch) implements Answer {}

    public record Unavailable(String reason, boolean definitelyNotApplied, boolean damaged) implements Answer {

        static Unavailable of(String reason, boolean definitelyNotApplied) {
            return new Unavailable(reason, definitelyNotApplied, false);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(StoreGate.class);
    private static final byte[] NOTHING = {};

    private StoreGate() {}

    public static Behavior<Command> create(StoreNode node) {
        return Behaviors.receiveMessage(command -> {
            switch (command) {
                case Submit submit -> serve(node, submit.group(), submit.replyTo(), replica -> {
                    EntryFormat.check(submit.item());
                    return replica.submit(submit.item()).thenApply(r -> new Submitted(r.kind(), r.number(), r.index()));
                });
                case Confirm confirm -> {
                    PartitionId partition = PartitionId.parse(confirm.partition());
                    serve(node, partition.group(), confirm.replyTo(), replica ->
                            replica.confirm(partition, confirm.epoch()).thenApply(at -> new Confirmed(at.index())));
                }
                case SubmitAll submit -> serve(node, submit.group(), submit.replyTo(), replica -> {
                    for (byte[] item : submit.items()) {
                        EntryFormat.check(item);
                    }
                    return all(replica.submitAll(submit.items()), r -> new Submitted(r.kind(), r.number(), r.index()));
                });
                case ConfirmAll confirm -> serve(node, confirm.group(), confirm.replyTo(), replica -> {
                    CompletionStage<Long> barrier = replica.barrier();
                    return all(confirm.epochs().stream()
                            .map(one -> replica.confirm(barrier, PartitionId.parse(one.partition()), one.epoch())).toList(),
                            at -> new Confirmed(at.index()));
                });
                case Get get -> {
                    PartitionId partition = PartitionId.parse(get.partition());
                    serve(node, partition.group(), get.replyTo(), replica ->
                            replica.get(partition, get.key(), new ReadPoint(get.index())).thenApply(StoreGate::found));
                }
                case Read read -> {
                    PartitionId partition = PartitionId.parse(read.partition());
                    RowsWanted wanted = new RowsWanted(read.range().map(ReadRange::range), read.keys(), read.snapshot());
                    serve(node, partition.group(), read.replyTo(), replica ->
                            replica.read(partition, wanted, new ReadPoint(read.index())).thenApply(ReadRows::of));
                }
                case ReadKeys read -> serve(node, read.group(), read.replyTo(), replica ->
                        replica.readKeys(read.reads().stream().map(KeysWanted::wanted).toList())
                                .thenApply(reads -> new ReadMany(reads.stream().map(ReadRows::of).toList())));
                case Scan scan -> {
                    PartitionId partition = PartitionId.parse(scan.partition());
                    byte[] to = scan.toExclusive().length == 0 ? null : scan.toExclusive();
                    RowRange range = new RowRange(scan.fromInclusive(), to, scan.maxRows(), scan.maxBytes(), scan.reverse());
                    serve(node, partition.group(), scan.replyTo(), replica ->
                            replica.scan(partition, range, new ReadPoint(scan.index()))
                                    .thenApply(page -> new Scanned(page.rows(), page.more())));
                }
                case ListPartitions list -> {
                    PartitionKind kind = PartitionKind.ofCode(list.kind());
                    serve(node, list.group(), list.replyTo(), replica ->
                            replica.partitions(kind, list.afterName(), list.max()).thenApply(Partitions::new));
                }
                case TakeCheckpoint take -> serve(node, take.group(), take.replyTo(), replica ->
                        replica.checkpoint(take.number()).thenApply(taken -> new Checkpointed(taken.snapshot())));
                case ReadCheckpoint read -> {
                    PartitionId partition = PartitionId.parse(read.partition());
                    RowsWanted wanted = new RowsWanted(read.range().map(ReadRange::range), read.keys());
                    serveCheckpoint(node, partition.group(), read.number(), read.snapshot(), read.replyTo(), kept ->
                            kept.read(partition, wanted).thenApply(ReadRows::of));
                }
                case ListCheckpoint list -> serveCheckpoint(
                        node, list.group(), list.number(), list.snapshot(), list.replyTo(),
                        kept -> kept.partitions(PartitionKind.ofCode(list.kind()), list.afterName(), list.max())
                                .thenApply(Partitions::new));
                case RenewCheckpoint(int group, long number, long snapshot, ActorRef<Answer> replyTo) -> serveCheckpoint(
                        node, group, number, snapshot, replyTo,
                        kept -> kept.renew().thenApply(done -> new Checkpointed(snapshot)));
                case ReleaseCheckpoint(int group, long number, long snapshot, ActorRef<Answer> replyTo) -> serveCheckpoint(
                        node, group, number, snapshot, replyTo,
                        kept -> kept.release().thenApply(done -> new Checkpointed(snapshot)));
            }
            return Behaviors.same();
        });
    }

    private static void serveCheckpoint(StoreNode node, int group, long number, long snapshot, ActorRef<Answer> replyTo,
            Function<GroupCheckpoint, CompletionStage<? extends Answer>> call) {
        if (node.replica(group).isEmpty()) {
            replyTo.tell(failed(LocalCheckpoint.gone(group)));
        } else {
            serve(node, group, replyTo, replica -> call.apply(replica.keptCheckpoint(number, snapshot)));
        }
    }

    private static void serve(
            StoreNode node, int group, ActorRef<Answer> replyTo, Function<Replica, CompletionStage<? extends Answer>> call) {
        Optional<Replica> replica = node.replica(group);
        if (replica.isEmpty()) {
            replyTo.tell(Unavailable.of("node " + node.node() + " has no replica of group " + group, true));
            return;
        }
        try {
            call.apply(replica.get()).whenComplete((answer, failure) -> replyTo.tell(failure == null ? answer : failed(failure)));
        } catch (MalformedEntryException | StoreUnavailableException e) {
            replyTo.tell(Unavailable.of(e.getMessage(), true));
        }
    }

    private static <T> CompletionStage<Answer> all(List<CompletionStage<T>> results, Function<T, Answer> answer) {
        List<CompletableFuture<Answer>> answers = results.stream().map(result -> result.toCompletableFuture()
                .handle((value, failure) -> failure == null ? answer.apply(value) : failed(failure))).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> new Answers(answers.stream().map(CompletableFuture::join).toList()));
    }

    private static Answer found(Optional<byte[]> value) {
        return new Found(value.isPresent(), value.orElse(NOTHING));
    }

    private static Answer failed(Throwable failure) {
        return switch (Failures.cause(failure)) {
            case FencedException fenced -> new Fenced(fenced.newestEpoch());
            case CheckpointGoneException gone -> new CheckpointGone(gone.getMessage());
            case StoreUnavailableException unavailable -> new Unavailable(
                    unavailable.getMessage(), unavailable.definitelyNotApplied(), unavailable.isDamaged());
            case Throwable other -> {
                if (!(other instanceof RaftException || other instanceof NotLeaderException)) {
                    LOG.warn("a request of another node has failed: {}", other.toString());
                }
                yield Unavailable.of(other.toString(), false);
            }
        };
    }
}
