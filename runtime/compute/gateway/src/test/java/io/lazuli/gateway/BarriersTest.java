package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.web.Barrier;
import io.lazuli.spec.web.Barrier.Outcome;
import io.lazuli.kernel.ManualClock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Barriers are pipelined within a limit, and each confirms only the answers from before it was sent. */
class BarriersTest {

    private static final Barrier BARRIER = new Barrier("node-1", "process", InstanceKey.parse("shop/web/0"), List.of("token"));

    private final Barriers barriers = new Barriers(new ManualClock(1_000_000));
    private final List<CompletableFuture<Outcome>> sent = new ArrayList<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();

    @BeforeEach
    void recordSends() {
        barriers.sendBy((barrier, timeout) -> {
            sent.add(new CompletableFuture<>());
            return sent.getLast();
        });
    }

    private CompletableFuture<Boolean> request() {
        CompletableFuture<Boolean> stored = new CompletableFuture<>();
        barriers.request(BARRIER, timers::add).thenAccept(stored::complete);
        return stored;
    }

    private CompletableFuture<Boolean> requestAndFireTimers() {
        CompletableFuture<Boolean> stored = request();
        while (!timers.isEmpty()) {
            timers.remove().run();
        }
        return stored;
    }

    @Test
    void answersThatArriveDuringABarrierShareTheNext() {
        CompletableFuture<Boolean> first = request();
        CompletableFuture<Boolean> second = request();
        CompletableFuture<Boolean> third = requestAndFireTimers();
        assertEquals(2, sent.size());
        sent.get(0).complete(Outcome.STORED);
        assertTrue(first.getNow(false));
        assertFalse(second.isDone() || third.isDone());
        sent.get(1).complete(Outcome.STORED);
        assertTrue(second.getNow(false) && third.getNow(false));
        assertEquals(2, sent.size());
    }

    @Test
    void aLaterBarrierCoversALostOneAndItsLateReplyConfirmsNothingNewer() {
        CompletableFuture<Boolean> first = request();
        requestAndFireTimers();
        sent.get(1).complete(Outcome.STORED);
        assertTrue(first.getNow(false));
        CompletableFuture<Boolean> later = request();
        sent.get(0).complete(Outcome.STORED);
        assertFalse(later.isDone());
    }

    @Test
    void theTimerOfABatchThatAReplyHasSentLeavesTheNextBatchOpen() {
        request();
        request();
        sent.getFirst().complete(Outcome.STORED);
        request();
        timers.remove().run();
        assertEquals(2, sent.size());
        timers.remove().run();
        assertEquals(3, sent.size());
    }

    @Test
    void beyondTheLimitAnswersWaitForAReply() {
        for (int count = 0; count < 3 * Barriers.MAX_UNDER_WAY; count++) {
            requestAndFireTimers();
        }
        CompletableFuture<Boolean> last = requestAndFireTimers();
        assertEquals(Barriers.MAX_UNDER_WAY, sent.size());
        sent.getFirst().complete(Outcome.STORED);
        assertEquals(Barriers.MAX_UNDER_WAY + 1, sent.size());
        assertFalse(last.isDone());
        sent.getLast().complete(Outcome.STORED);
        assertTrue(last.getNow(false));
    }

    @Test
    void afterAFailureOnlyTheRetrySends() {
        CompletableFuture<Boolean> first = request();
        sent.getFirst().complete(Outcome.FAILED);
        CompletableFuture<Boolean> second = requestAndFireTimers();
        assertEquals(1, sent.size());
        barriers.retry();
        sent.get(1).complete(Outcome.STORED);
        assertTrue(first.getNow(false) && second.getNow(false));
    }
}
