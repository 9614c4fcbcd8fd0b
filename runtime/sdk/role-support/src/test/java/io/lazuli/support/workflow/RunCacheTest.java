package io.lazuli.support.workflow;

import static io.lazuli.support.workflow.TestHistory.UNDO;
import static io.lazuli.support.workflow.TestHistory.WORK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.example.SharedLock;
import io.lazuli.role.Step;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowRole;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class RunCacheTest {

    private record Expiry(CompletableFuture<?> future, long millis) {}

    private final Queue<Expiry> expiries = new ConcurrentLinkedQueue<>();
    /** One for each call of the role's {@code run}. */
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private final TestHistory history = new TestHistory("w");
    private RunCache cache;

    @AfterEach
    void noThreadIsLeftAfterTheClose() throws InterruptedException {
        cache.close();
        assertEquals(0, cache.size());
        joinAll();
    }

    @Test
    void aLongHistoryIsReplayedOnceAndAShortOneIsNotKept() throws InterruptedException {
        cache(3, RunCacheTest::loop);
        assertFalse(history.begin(cache).cached());
        assertTrue(history.complete(0).begin(cache).cached());

        for (int step = 1; step < 100; step++) {
            assertEquals(step + 1, history.complete(step).resume(cache).orElseThrow().getFirst().step());
        }

        assertEquals(2, threads.size());
    }

    @Test
    void theRunThatHasWaitedLongestLeavesAFullCache() throws InterruptedException {
        cache(0, RunCacheTest::loop);
        TestHistory second = new TestHistory("second");
        history.begin(cache);
        second.begin(cache);
        assertTrue(history.complete(0).resume(cache).isPresent());

        for (int more = 1; more < RunCache.MAX_RUNS; more++) {
            new TestHistory("more-" + more).begin(cache);
        }

        assertEquals(RunCache.MAX_RUNS, cache.size());
        assertEquals(Optional.empty(), second.complete(0).resume(cache));
        assertTrue(history.complete(1).resume(cache).isPresent());
    }

    @Test
    void theBytesOfAllRunsInAJvmAreBounded() throws InterruptedException {
        cache(0, RunCacheTest::loop);
        HistoryEvent overHalf = new HistoryEvent.Signaled("unread", "x".repeat((int) (RunCache.MAX_BYTES / 4)));
        history.receive(overHalf).begin(cache);
        TestHistory second = new TestHistory("second");

        assertTrue(second.receive(overHalf).begin(cache).cached());
        assertEquals(Optional.empty(), history.resume(cache));
        RunCache ofSibling = new RunCache(TestHistory.failing(RunCacheTest::loop), 0);
        assertFalse(new TestHistory("third").receive(overHalf).begin(ofSibling).cached());
        assertTrue(second.receive(overHalf).resume(cache).isPresent());
        assertEquals(0, cache.size());
    }

    @Test
    void aSleepingRunLeavesSoonerThanOneWhoseStepRuns() throws InterruptedException {
        cache(0, flow -> flow.id().equals("w") ? loop(flow) : flow.timer(Duration.ofDays(1)).get() + "");
        TestHistory sleeping = new TestHistory("sleeping");
        sleeping.begin(cache);
        history.begin(cache);

        pass(RunCache.MAX_SLEEPING_MILLIS);
        threads.element().join();
        assertEquals(1, cache.size());
        assertEquals(Optional.empty(), sleeping.resume(cache));

        pass(RunCache.MAX_AT_WORK_MILLIS);
        joinAll();
        assertEquals(0, cache.size());
    }

    @Test
    void theFinallyBlocksOfADroppedRunHaveNoEffect() throws InterruptedException {
        List<String> effects = new CopyOnWriteArrayList<>();
        cache(0, flow -> {
            try {
                return flow.call(WORK, "");
            } finally {
                effects.add("logs " + flow.logger().isLoggable(System.Logger.Level.ERROR));
                flow.start(UNDO, "");
                effects.add("started");
            }
        });
        history.begin(cache);

        pass(RunCache.MAX_AT_WORK_MILLIS);
        joinAll();

        assertEquals(List.of("logs false"), effects);
        assertEquals(List.of(1), ((Decision.Proceed) history.complete(0).begin(cache).decision()).actions().stream()
                .map(Action::step).toList());
    }

    @Test
    void aSynchronizedRunIsNotCached() throws InterruptedException {
        cache = new RunCache(TestHistory.codeOf(new TestHistory.Scripted(RunCacheTest::loop) {
            @Override
            public synchronized String run(Void none, Workflow flow) throws Exception {
                return super.run(none, flow);
            }
        }, false), 0);

        assertFalse(history.begin(cache).cached());
        assertFalse(new TestHistory("second").begin(cache).cached());
    }

    @Test
    void aLockThatIsKeptThroughAWaitPausesTheCache() throws InterruptedException {
        SharedLock shared = new SharedLock();
        cache(0, flow -> shared.during(() -> loop(flow)));
        assertTrue(history.begin(cache).cached());

        assertFalse(new TestHistory("second").begin(cache).cached());
        assertFalse(history.complete(0).begin(cache).cached());

        pass(RunCache.PAUSE_MILLIS);
        assertTrue(history.complete(1).begin(cache).cached());
    }

    @Test
    void aStepGetsTheLockThatItsParkedRunHas() throws InterruptedException {
        cache = new RunCache(TestHistory.codeOf(new Locking(), false), 0, (future, millis) -> { });
        assertTrue(history.begin(cache).cached());

        assertEquals(new TaskOutcome.Completed(null), cache.run(new Task("w", "e", 0, "flow.locked", null, Map.of())));
    }

    @Test
    void aRunThatIsInterruptedOrDroppedAtAnyMomentEnds() throws InterruptedException {
        cache(0, RunCacheTest::loop);
        for (int round = 0; round < 300; round++) {
            TestHistory racing = new TestHistory("racing");
            racing.begin(cache);
            Thread resuming = Thread.currentThread();
            Thread meddler = Thread.startVirtualThread(round % 2 == 0 ? resuming::interrupt : () -> pass(Long.MAX_VALUE));
            try {
                racing.complete(0).resume(cache).ifPresent(actions -> assertEquals(1, actions.getFirst().step()));
            } catch (InterruptedException e) {
                assertEquals(0, cache.size());
            }
            while (meddler.isAlive()) {
                Thread.yield();
            }
            Thread.interrupted();
        }
    }

    private static final class Locking implements WorkflowRole<Void, Void> {

        private final Lock lock = new ReentrantLock();
        private final Step<Void, Void> locked = Step.named("locked").runs((none, step) -> withLock(() -> null));

        @Override
        public Void run(Void none, Workflow flow) {
            return withLock(() -> flow.call(locked, null));
        }

        private Void withLock(Supplier<Void> code) {
            lock.lock();
            try {
                return code.get();
            } finally {
                lock.unlock();
            }
        }
    }

    private static String loop(Workflow flow) {
        while (true) {
            flow.call(WORK, "");
        }
    }

    private void cache(int minEvents, TestHistory.Code code) {
        cache = new RunCache(TestHistory.failing(flow -> {
            threads.add(Thread.currentThread());
            return code.run(flow);
        }), minEvents, (future, millis) -> expiries.add(new Expiry(future, millis)));
    }

    /** Ends all timeouts of at most this length. */
    private void pass(long millis) {
        expiries.stream().filter(expiry -> expiry.millis <= millis).forEach(expiry -> expiry.future.complete(null));
    }

    private void joinAll() throws InterruptedException {
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
