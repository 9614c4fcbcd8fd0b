package io.lazuli.storage.store;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.CommitLoop.Mutation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CommitLoopTest {

    private static final PartitionId PARTITION = new PartitionId(0, PartitionKind.MAP, "counter");
    private static final byte[] KEY = {'n'};
    private static final int MAX_ATTEMPTS = 3;

    enum Mode { ASYNC, BLOCKING }

    private final MemoryRowStore store = new MemoryRowStore();
    private final List<Integer> pauses = new ArrayList<>();
    private CompletableFuture<Void> pauseEnd = CompletableFuture.completedFuture(null);
    private final CommitLoop loop = new CommitLoop(MAX_ATTEMPTS, failures -> {
        pauses.add(failures);
        return pauseEnd;
    }, IllegalStateException::new);

    @ParameterizedTest
    @EnumSource
    void aFencedUpdateReadsAgainAndLosesNoChange(Mode mode) {
        assertEquals(2, update(mode, this::incrementOvertakenOnce));
        assertEquals(2, counter(ReadPoint.latest()));
        assertEquals(List.of(1), pauses);
    }

    @ParameterizedTest
    @EnumSource
    void theLastFencedAttemptEndsWithTheCallersError(Mode mode) {
        FencedException fenced = new FencedException(PARTITION, 1, 2);
        store.refuse(batch -> true, fenced);
        assertSame(fenced, assertThrows(IllegalStateException.class, () -> update(mode, this::increment)).getCause());
        assertEquals(MAX_ATTEMPTS, store.epoch(PARTITION));
        assertEquals(List.of(1, 2), pauses);
    }

    @ParameterizedTest
    @EnumSource
    void aCommitOfUnknownOutcomeIsNotRepeated(Mode mode) {
        store.failCommitAfter(0, true);
        assertThrows(StoreUnavailableException.class, () -> update(mode, this::increment));
        assertEquals(1, counter(ReadPoint.latest()));
        assertEquals(1, store.epoch(PARTITION));
    }

    @ParameterizedTest
    @EnumSource
    void aDecisionThatFailsOrChangesNothingCommitsNothing(Mode mode) {
        assertEquals(7, update(mode, claim -> new Mutation<>(List.of(), 7)));
        assertThrows(FencedException.class, () -> update(mode, claim -> {
            throw new FencedException(PARTITION, 1, 2);
        }));
        assertEquals(List.of(), store.commits());
        assertEquals(List.of(), pauses);
    }

    @Test
    void anUpdateBlocksNobodyAndCompletesAfterItsPauseAndCommit() {
        pauseEnd = new CompletableFuture<>();
        CompletableFuture<Integer> result =
                loop.update(store, PARTITION, claim -> completedStage(incrementOvertakenOnce(claim))).toCompletableFuture();
        assertEquals(2, store.epoch(PARTITION));
        store.holdCommits();
        pauseEnd.complete(null);
        assertEquals(3, store.epoch(PARTITION));
        assertFalse(result.isDone());
        store.releaseHeld();
        assertEquals(2, result.getNow(0));
    }

    @Test
    void aBlockingUpdateDecidesOnTheCallingThread() {
        MemoryRowStore slow = new MemoryRowStore() {
            /** Answers on another thread, and only when somebody waits or has attached a callback. */
            @Override
            public CompletionStage<Claim> claim(PartitionId partition) {
                Claim claim = Blocking.await(super.claim(partition));
                CompletableFuture<Claim> answer = new CompletableFuture<>();
                return answer.completeAsync(() -> {
                    while (answer.getNumberOfDependents() == 0) {
                        Thread.yield();
                    }
                    return claim;
                }, Thread::startVirtualThread);
            }
        };
        slow.failNextCommit(new FencedException(PARTITION, 1, 2));
        List<Thread> deciders = new ArrayList<>();
        new CommitLoop(MAX_ATTEMPTS, Backoff.linear(0, 0), fenced -> fenced)
                .updateBlocking(slow, PARTITION, claim -> new Mutation<>(put(1), deciders.add(Thread.currentThread())));
        assertEquals(Collections.nCopies(2, Thread.currentThread()), deciders);
    }

    @Test
    void anInterruptedUpdateDoesNotCommitLater() {
        store.holdClaims();
        Thread.currentThread().interrupt();
        CompletionException failure = assertThrows(CompletionException.class, () -> update(Mode.BLOCKING, this::increment));
        assertTrue(Thread.interrupted());
        assertInstanceOf(InterruptedException.class, failure.getCause());
        store.releaseHeld();
        assertEquals(List.of(), store.commits());
    }

    @Test
    void aHeldClaimIsUsedUntilItIsFenced() {
        Claim first = loop.writeBlocking(store, PARTITION, Optional.empty(), put(1));
        assertEquals(first, loop.writeBlocking(store, PARTITION, Optional.of(first), put(2)));
        Blocking.await(store.claim(PARTITION));
        assertEquals(3, loop.writeBlocking(store, PARTITION, Optional.of(first), put(9)).epoch());
        assertEquals(9, counter(ReadPoint.latest()));
    }

    private int update(Mode mode, Function<Claim, Mutation<Integer>> decide) {
        return switch (mode) {
            case ASYNC -> Blocking.await(loop.update(store, PARTITION, claim -> completedStage(decide.apply(claim))));
            case BLOCKING -> loop.updateBlocking(store, PARTITION, decide);
        };
    }

    private Mutation<Integer> incrementOvertakenOnce(Claim claim) {
        Mutation<Integer> mutation = increment(claim);
        if (claim.epoch() == 1) {
            loop.updateBlocking(store, PARTITION, this::increment);
        }
        return mutation;
    }

    private Mutation<Integer> increment(Claim claim) {
        int next = counter(claim.at()) + 1;
        return new Mutation<>(put(next), next);
    }

    private int counter(ReadPoint at) {
        return Blocking.await(store.get(PARTITION, KEY, at)).map(value -> (int) value[0]).orElse(0);
    }

    private static List<RowOp> put(int value) {
        return List.of(new RowOp.Put(KEY, new byte[] {(byte) value}));
    }
}
