package io.lazuli.storage.store.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.Greeting;
import io.lazuli.storage.store.raft.transport.Starts.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartsTest {

    private static final String PEER = "127.0.0.1:1";

    @TempDir
    Path directory;

    private final AtomicLong random = new AtomicLong(100);

    private Starts start() throws IOException {
        return Starts.raise(directory, new FormatLevel(), random::incrementAndGet);
    }

    @Test
    void eachStartOfAStoreHasTheNextNumber() throws IOException {
        StoreStart first = start().own();
        StoreStart second = start().own();
        assertEquals(1, first.number());
        assertEquals(new StoreStart(first.store(), 2, second.life(), List.of(first.life())), second);
        assertNotEquals(first.life(), second.life());
    }

    @Test
    void aPeersNewestStartIsKnownOverRestartsAndOlderOnesAreRefused() throws IOException {
        Starts starts = start();
        assertEquals(Verdict.NEW, starts.judge(PEER, new StoreStart(7, 3, 30)));
        assertEquals(Verdict.KNOWN, starts.learn(PEER, new StoreStart(7, 3, 30)));
        for (Starts now : new Starts[] {starts, start()}) {
            assertEquals(Verdict.KNOWN, now.judge(PEER, new StoreStart(7, 3, 30)));
            assertEquals(Verdict.OUTDATED, now.judge(PEER, new StoreStart(7, 3, 31)), "a copy that was started as often");
            assertEquals(Verdict.OUTDATED, now.judge(PEER, new StoreStart(7, 2, 20)));
            assertEquals(Verdict.NEW, now.judge(PEER, new StoreStart(7, 4, 40)));
            assertEquals(Verdict.NEW, now.judge(PEER, new StoreStart(8, 1, 10)), "on a new disk");
        }
    }

    /** As its peers read it from its greeting. */
    private static StoreStart told(Starts starts) throws ProtocolViolation {
        String longest = "c".repeat(Greeting.MAX_TEXT_BYTES);
        return Handshake.start(Handshake.decode(Handshake.encode(longest, new FormatLevel(), longest, starts.own(), false),
                longest).orElseThrow());
    }

    @Test
    void anOlderCopyIsRefusedHoweverOftenItIsStarted(@TempDir Path copy, @TempDir Path peersDirectory) throws Exception {
        start();
        start();
        Files.copy(directory.resolve(Starts.FILE), copy.resolve(Starts.FILE));
        Starts peer = Starts.raise(peersDirectory, new FormatLevel(), random::incrementAndGet);
        assertEquals(Verdict.KNOWN, peer.learn(PEER, told(start())));
        for (int starts = 0; starts < StoreStart.MAX_FORMER_LIVES; starts++) {
            assertEquals(Verdict.OUTDATED,
                peer.judge(PEER, told(Starts.raise(copy, new FormatLevel(), random::incrementAndGet))));
        }
        for (int starts = 0; starts < 2 * StoreStart.MAX_FORMER_LIVES; starts++) {
            assertEquals(Verdict.NEW, peer.judge(PEER, told(start())), "the store itself, however late");
        }
    }

    @Test
    void aStoreKnowsOverRestartsThatItIsOutdatedUntilItIsAnotherOne() throws IOException {
        Starts first = start();
        assertTrue(first.noteOutdated(first.own()));
        Starts second = start();
        assertTrue(second.isOutdated());
        StoreStart told = second.own();
        second.renew();
        assertFalse(second.noteOutdated(told), "a late word about the former store");
        assertFalse(second.isOutdated());
        assertFalse(start().isOutdated());
    }

    @Test
    void whoTellsNoStartIsNotJudged() throws IOException {
        assertEquals(Verdict.KNOWN, start().judge(PEER, StoreStart.UNTOLD));
    }

    @Test
    void aStoreWithoutItsFormerReplicasIsAnotherOne() throws IOException {
        Starts starts = start();
        long former = starts.own().store();
        starts.renew();
        assertNotEquals(former, starts.own().store());
        assertEquals(starts.own().store(), start().own().store());
    }
}
