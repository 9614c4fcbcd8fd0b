package io.lazuli.storage.store.keeper;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.kernel.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class StorePeerClientTest {

    private static final NodeId PEER = new NodeId("node-2");

    @AutoClose("shutdownTestKit")
    private final ActorTestKit kit = ActorTestKit.create();
    private final LiveLeaderBoard board = new LiveLeaderBoard();
    private final StorePeerClient client = new StorePeerClient(board, kit.system());

    @Test
    void aPingOfANodeThatDoesNotAnswerTimesOut() {
        board.heard(PEER, kit.system().ignoreRef(), List.of(), List.of(), Map.of(), List.of(), false, Set.of(), false, Set.of());
        assertInstanceOf(TimeoutException.class, failureOfPing());
    }

    @Test
    void aPingOfAnUnknownNodeFails() {
        assertInstanceOf(IllegalStateException.class, failureOfPing());
    }

    private Throwable failureOfPing() {
        CompletableFuture<StoreKeeper.Reply> ping = client.ping(PEER).toCompletableFuture();
        return assertThrows(CompletionException.class, ping::join).getCause();
    }
}
