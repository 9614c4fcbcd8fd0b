package io.lazuli.samples.teamsite.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class GroupCommitTest {

    @Test
    void callersWhoComeDuringABatchShareTheNextAndEachLearnsItsOwnResult() throws Exception {
        BlockingQueue<List<Integer>> begun = new LinkedBlockingQueue<>();
        CompletableFuture<Set<Integer>> committed = new CompletableFuture<>();
        try (GroupCommit<Integer> commits = new GroupCommit<>(Duration.ZERO, batch -> {
            begun.add(batch);
            return committed.join();
        })) {
            Future<Boolean> first = submit(commits, 1);
            assertEquals(List.of(1), begun.take());
            List<Future<Boolean>> later = List.of(submit(commits, 2), submit(commits, 3), submit(commits, 4));
            assertFalse(first.isDone());

            committed.complete(Set.of(1, 2, 4));

            assertEquals(List.of(2, 3, 4), begun.take());
            assertEquals(List.of(true, true, false, true),
                    List.of(first.get(), later.get(0).get(), later.get(1).get(), later.get(2).get()));
        }
    }

    @Test
    void aBatchThatFailsHasDoneNothingAndHoldsUpNoOther() throws Exception {
        try (GroupCommit<String> commits = new GroupCommit<>(Duration.ZERO, batch -> {
            if (batch.contains("bad")) {
                throw new IllegalStateException("refused");
            }
            return Set.copyOf(batch);
        })) {
            assertFalse(commits.submit("bad"));
            assertTrue(commits.submit("good"));
        }
    }

    /** Returns when the caller waits. */
    private static Future<Boolean> submit(GroupCommit<Integer> commits, int item) {
        FutureTask<Boolean> result = new FutureTask<>(() -> commits.submit(item));
        Thread caller = Thread.ofPlatform().daemon().start(result);
        while (caller.isAlive() && caller.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        return result;
    }
}
