package io.lazuli.storage.store.raft.transport;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.FormatLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node does whose peer says that its store is an older copy. */
class OutdatedStoreTest {

    private static final int MAX_OCCASIONS = 300;

    private static RaftTransport start(Starts starts) throws IOException {
        return RaftTransport.start(
                RaftSettings.of(ConfigFactory.load(), "ours", "127.0.0.1", 0), LogSpaceGuard.UNLIMITED, starts);
    }

    @Test
    void itIsTakenOutOfUseAtTheNextOccasionIfThatFailed(@TempDir Path copy, @TempDir Path other) throws Exception {
        Starts starts = Starts.raise(copy, new FormatLevel());
        Starts peerStarts = Starts.raise(other, new FormatLevel());
        try (RaftTransport node = start(starts); RaftTransport peer = start(peerStarts)) {
            StoreStart own = starts.own();
            peerStarts.learn(node.self().toString(), new StoreStart(own.store(), own.number() + 1, own.life() + 1));
            Semaphore heard = new Semaphore(0);
            node.onOutdated(() -> {
                heard.release();
                throw new IllegalStateException("a test says so");
            });
            int occasions = 0;
            do {
                node.reach(peer.self()).get(60, TimeUnit.SECONDS);
                occasions++;
            } while (!heard.tryAcquire(3, 100, TimeUnit.MILLISECONDS) && occasions < MAX_OCCASIONS);
            assertTrue(occasions < MAX_OCCASIONS);
            assertTrue(starts.isOutdated(), "it is written down first");
        }
    }
}
