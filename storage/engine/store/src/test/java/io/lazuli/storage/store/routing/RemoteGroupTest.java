package io.lazuli.storage.store.routing;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.StoreUnavailableException;
import io.lazuli.storage.store.access.GroupAccess;
import io.lazuli.storage.store.keeper.LiveLeaderBoard;
import io.lazuli.storage.store.keeper.LiveLeaderBoard.Entry;
import io.lazuli.storage.store.keeper.StoreKeeper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.cluster.UniqueAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RemoteGroupTest {

    private static final PartitionId PARTITION = PartitionId.parse("1.q.account-7");

    private final ActorTestKit kit = ActorTestKit.create();
    private final TestProbe<StoreGate.Command> gate = kit.createTestProbe();
    private final TestProbe<StoreKeeper.Command> keeper = kit.createTestProbe();
    private final LiveLeaderBoard board = new LiveLeaderBoard();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void whatWaitsForALeaderFailsWhenAnotherOneIsHeardOfSoThatItIsTriedThere() {
        RemoteGroup first = new RemoteGroup(1, null, gate.ref(), kit.system(), Duration.ofMinutes(5));
        heard("node-1", 1, first);
        CompletableFuture<Optional<byte[]>> read = first.get(PARTITION, new byte[1], ReadPoint.latest()).toCompletableFuture();
        gate.expectMessageClass(StoreGate.Get.class);
        heard("node-1", 2, first);
        assertFalse(read.isDone(), "the same node leads on");
        heard("node-2", 3, new RemoteGroup(1, null, gate.ref(), kit.system(), Duration.ofMinutes(5)));
        assertUnavailable(read);
        assertUnavailable(first.get(PARTITION, new byte[1], ReadPoint.latest()).toCompletableFuture());
    }

    /** A thread that waited on would keep the whole former life of a node that rejoins within its process. */
    @Test
    void whatWaitsForALeaderFailsWhenTheStoreCloses() {
        RemoteGroup silent = new RemoteGroup(1, null, gate.ref(), kit.system(), Duration.ofMinutes(5));
        RoutedRowStore store =
                new RoutedRowStore(null, StoreSettings.of(ConfigFactory.load()), FormatLevel.at(FormatLevel.FIRST));
        Supplier<CompletableFuture<?>> read =
                () -> store.repeat(1, () -> silent.get(PARTITION, new byte[1], ReadPoint.latest())).toCompletableFuture();
        CompletableFuture<?> before = read.get();
        store.close();
        for (CompletableFuture<?> call : List.of(before, read.get())) {
            assertInstanceOf(StoreUnavailableException.class, call.exceptionNow());
        }
    }

    private static void assertUnavailable(CompletableFuture<?> read) {
        assertInstanceOf(StoreUnavailableException.class, assertThrows(CompletionException.class, read::join).getCause());
    }

    private void heard(String node, long term, GroupAccess access) {
        UniqueAddress member = new UniqueAddress(new Address("pekko", "lazuli", node, 1), 1);
        LeaderBoard.Leader leader = new LeaderBoard.Leader(1, term, new NodeId(node), member);
        board.heard(new NodeId(node), keeper.ref(), List.of(new Entry(leader, access)),
                List.of(), Map.of(), List.of(1), false, Set.of(), false, Set.of());
    }
}
