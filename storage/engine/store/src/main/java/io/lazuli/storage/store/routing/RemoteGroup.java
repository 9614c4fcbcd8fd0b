package io.lazuli.storage.store.routing;

import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowsRead;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.storage.store.access.GroupAccess;
import io.lazuli.storage.store.access.PointReads;
import io.lazuli.storage.store.format.ItemResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.UniqueAddress;

/** A group whose leader is another node: asks that node's {@link StoreGate}, and waits a bounded time for each answer. */
public final class RemoteGroup implements GroupAccess {

    private static final byte[] TO_END = {};
    private static final int MAX_SUBMITS_IN_FLIGHT = 1;
    private static final int MAX_CONFIRMATIONS_IN_FLIGHT = 1;
    /** Far below the timeout, for which a lost message would else hold up all later requests. */
    private static final Executor AFTER_STALL = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    private final int group;
    private final UniqueAddress node;
    private final ActorRef<StoreGate.Command> gate;
    private final ActorSystem<?> system;
    private final Duration timeout;
    private final FormatLevel level;
    private final Batcher<byte[], StoreGate.Answer> submits =
            new Batcher<>(MAX_SUBMITS_IN_FLIGHT, item -> item.length, this::submitAll, AFTER_STALL);
    private final Batcher<StoreGate.Epoch, StoreGate.Answer> confirmations =
            new Batcher<>(MAX_CONFIRMATIONS_IN_FLIGHT, epoch -> epoch.partition().length(), this::confirmAll, AFTER_STALL);
    private final PointReads pointReads = new PointReads(this::readKeys);
    private final Set<CompletableFuture<?>> underWay = ConcurrentHashMap.newKeySet();
    private volatile boolean superseded;

    public RemoteGroup(int group, UniqueAddress node, ActorRef<StoreGate.Command> gate, ActorSystem<?> system, Duration timeout) {
        this.group = group;
        this.node = node;
        this.gate = gate;
        this.system = system;
        this.timeout = timeout;
        this.level = FormatLevels.of(system);
    }

    @Override
    public CompletionStage<ItemResult> submit(byte[] item) {
        CompletionStage<StoreGate.Answer> answered = level.hasReached(FormatLevel.BATCHES) ? submits.send(item)
                : ask(replyTo -> new StoreGate.Submit(group, item, replyTo), Function.identity());
        return answered.thenApply(answer -> switch (available(answer)) {
            case StoreGate.Submitted submitted -> new ItemResult(submitted.kind(), submitted.number(), submitted.index());
            default -> throw unexpected(answer);
        });
    }

    @Override
    public CompletionStage<ReadPoint> confirm(PartitionId partition, long epoch) {
        CompletionStage<StoreGate.Answer> answered = level.hasReached(FormatLevel.BATCHES)
                ? confirmations.send(new StoreGate.Epoch(partition.toString(), epoch))
                : ask(replyTo -> new StoreGate.Confirm(partition.toString(), epoch, replyTo), Function.identity());
        return answered.thenApply(answer -> switch (available(answer)) {
            case StoreGate.Confirmed confirmed -> ReadPoint.at(confirmed.index());
            case StoreGate.Fenced fenced -> throw new FencedException(partition, epoch, fenced.newestEpoch());
            default -> throw unexpected(answer);
        });
    }

    @Override
    public CompletionStage<Optional<byte[]>> get(PartitionId partition, byte[] key, ReadPoint at) {
        return ask(replyTo -> new StoreGate.Get(partition.toString(), key, at.index(), replyTo), answer -> switch (answer) {
            case StoreGate.Found found -> found.found() ? Optional.of(found.value()) : Optional.empty();
            default -> throw unexpected(answer);
        });
    }

    @Override
    public CompletionStage<RowsRead> read(PartitionId partition, RowsWanted wanted, ReadPoint at) {
        if (at.isLatest() && wanted.isPointRead()) {
            return pointReads.read(partition, wanted.keys());
        }
        return ask(
                replyTo -> new StoreGate.Read(
                        partition.toString(), wanted.range().map(StoreGate.ReadRange::of), wanted.keys(), at.index(), replyTo,
                        wanted.snapshot()),
                answer -> switch (answer) {
                    case StoreGate.ReadRows rows -> rows.read();
                    default -> throw unexpected(answer);
                });
    }

    @Override
    public CompletionStage<RowPage> scan(PartitionId partition, RowRange range, ReadPoint at) {
        byte[] to = range.toExclusive();
        if (to != null && to.length == 0) {
            return CompletableFuture.completedStage(new RowPage(List.of(), false));
        }
        return ask(
                replyTo -> new StoreGate.Scan(
                        partition.toString(), range.fromInclusive(), to == null ? TO_END : to, range.maxRows(), range.maxBytes(),
                        range.reverse(), at.index(), replyTo),
                answer -> switch (answer) {
                    case StoreGate.Scanned scanned -> new RowPage(scanned.rows(), scanned.more());
                    default -> throw unexpected(answer);
                });
    }

    @Override
    public CompletionStage<List<String>> partitions(PartitionKind kind, String afterName, int max) {
        return ask(replyTo -> new StoreGate.ListPartitions(group, kind.code(), afterName, max, replyTo), answer -> switch (answer) {
            case StoreGate.Partitions found -> found.names();
            default -> throw unexpected(answer);
        });
    }

    @Override
    public CompletionStage<RemoteCheckpoint> checkpoint(long number) {
        return ask(replyTo -> new StoreGate.TakeCheckpoint(group, number, replyTo), answer -> switch (answer) {
            case StoreGate.Checkpointed taken ->
                    new RemoteCheckpoint(group, node, gate, system, timeout, number, taken.snapshot());
            default -> throw unexpected(answer);
        });
    }

    private CompletionStage<List<StoreGate.Answer>> submitAll(List<byte[]> items) {
        return ask(replyTo -> new StoreGate.SubmitAll(group, items, replyTo), answer -> each(answer, items.size()));
    }

    private CompletionStage<List<StoreGate.Answer>> confirmAll(List<StoreGate.Epoch> epochs) {
        return ask(replyTo -> new StoreGate.ConfirmAll(group, epochs, replyTo), answer -> each(answer, epochs.size()));
    }

    private List<StoreGate.Answer> each(StoreGate.Answer answer, int requests) {
        if (answer instanceof StoreGate.Answers all && all.answers().size() == requests) {
            return all.answers();
        }
        throw unexpected(answer);
    }

    private CompletionStage<List<RowsRead>> readKeys(List<PointReads.Wanted> reads) {
        List<StoreGate.KeysWanted> wanted =
                reads.stream().map(read -> new StoreGate.KeysWanted(read.partition().toString(), read.keys())).toList();
        return ask(replyTo -> new StoreGate.ReadKeys(group, wanted, replyTo), answer -> switch (answer) {
            case StoreGate.ReadMany many -> many.reads().stream().map(StoreGate.ReadRows::read).toList();
            default -> throw unexpected(answer);
        });
    }

    @Override
    public void superseded() {
        superseded = true;
        underWay.forEach(this::abandon);
    }

    /** Its node may be gone, which else only the timeout would tell. */
    private void abandon(CompletableFuture<?> answer) {
        answer.completeExceptionally(new StoreUnavailableException("group " + group + " is led by another node now", false));
    }

    private <T> CompletionStage<T> ask(
            Function<ActorRef<StoreGate.Answer>, StoreGate.Command> request, Function<StoreGate.Answer, T> reading) {
        CompletableFuture<StoreGate.Answer> asked = Asking.ask(gate, request, timeout, system);
        underWay.add(asked);
        if (superseded) {
            abandon(asked);
        }
        return asked
                .handle((answer, failure) -> {
                    underWay.remove(asked);
                    if (failure != null) {
                        Throwable cause = Failures.cause(failure);
                        throw cause instanceof TimeoutException
                                ? new StoreUnavailableException("the leader of group " + group + " did not answer in time", false)
                                : new CompletionException(cause);
                    }
                    return reading.apply(available(answer));
                });
    }

    private static StoreGate.Answer available(StoreGate.Answer answer) {
        if (answer instanceof StoreGate.Unavailable unavailable) {
            throw new StoreUnavailableException(unavailable.reason(), unavailable.definitelyNotApplied(), unavailable.damaged());
        }
        return answer;
    }

    private IllegalStateException unexpected(StoreGate.Answer answer) {
        return new IllegalStateException("group " + group + " answered with " + answer.getClass().getSimpleName());
    }
}
