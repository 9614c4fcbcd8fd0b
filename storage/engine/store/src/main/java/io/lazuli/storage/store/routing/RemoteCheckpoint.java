package io.lazuli.storage.store.routing;

import io.lazuli.kernel.Asking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.CheckpointGoneException;
import io.lazuli.storage.store.RowsRead;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.storage.store.access.GroupCheckpoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.typed.Cluster;

/** A {@link LocalCheckpoint} of another node. Asks that node's {@link StoreGate}, whoever leads the group by now. */
record RemoteCheckpoint(
        int group, UniqueAddress node, ActorRef<StoreGate.Command> gate, ActorSystem<?> system, Duration timeout,
        long number, long snapshot) implements GroupCheckpoint {

    @Override
    public CompletionStage<RowsRead> read(PartitionId partition, RowsWanted wanted) {
        // On the wire an empty end means the partition's end.
        Optional<StoreGate.ReadRange> range = wanted.range()
                .filter(rows -> rows.toExclusive() == null || rows.toExclusive().length > 0)
                .map(StoreGate.ReadRange::of);
        return ask(StoreGate.ReadRows.class,
                replyTo -> new StoreGate.ReadCheckpoint(partition.toString(), number, snapshot, range, wanted.keys(), replyTo))
                .thenApply(StoreGate.ReadRows::read);
    }

    @Override
    public CompletionStage<List<String>> partitions(PartitionKind kind, String afterName, int max) {
        return ask(StoreGate.Partitions.class,
                replyTo -> new StoreGate.ListCheckpoint(group, number, snapshot, kind.code(), afterName, max, replyTo))
                .thenApply(StoreGate.Partitions::names);
    }

    @Override
    public CompletionStage<Void> renew() {
        return ask(StoreGate.Checkpointed.class, replyTo -> new StoreGate.RenewCheckpoint(group, number, snapshot, replyTo))
                .thenApply(kept -> null);
    }

    @Override
    public CompletionStage<Void> release() {
        return ask(StoreGate.Checkpointed.class, replyTo -> new StoreGate.ReleaseCheckpoint(group, number, snapshot, replyTo))
                .thenApply(released -> null);
    }

    @Override
    public boolean isNodeLost() {
        return isNodeGivenUp()
                || Cluster.get(system).state().getUnreachable().stream().anyMatch(member -> member.uniqueAddress().equals(node));
    }

    private boolean isNodeGivenUp() {
        return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
                .noneMatch(member -> member.uniqueAddress().equals(node) && !member.status().equals(MemberStatus.down()));
    }

    private RuntimeException unavailable(String reason) {
        return isNodeGivenUp() ? GroupCheckpoint.lost(group) : new StoreUnavailableException(reason, true);
    }

    private <A> CompletionStage<A> ask(Class<A> expected, Function<ActorRef<StoreGate.Answer>, StoreGate.Command> request) {
        return Asking.ask(gate, request, timeout, system).handle((answer, failure) -> {
            if (failure != null) {
                throw unavailable("the node with its checkpoint is silent");
            }
            return switch (answer) {
                case StoreGate.CheckpointGone gone -> throw new CheckpointGoneException(gone.reason());
                case StoreGate.Unavailable unavailable -> throw unavailable(unavailable.reason());
                default -> expected.cast(answer);
            };
        });
    }
}
