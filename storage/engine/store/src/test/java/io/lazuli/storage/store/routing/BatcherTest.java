package io.lazuli.storage.store.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A request is its own size in bytes. */
class BatcherTest {

    private final List<List<Integer>> sent = new ArrayList<>();
    private final Queue<CompletableFuture<List<String>>> replies = new ArrayDeque<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final Batcher<Integer, String> batcher = new Batcher<>(1, bytes -> bytes, batch -> {
        sent.add(batch);
        CompletableFuture<List<String>> reply = new CompletableFuture<>();
        replies.add(reply);
        return reply;
    }, timers::add);

    @Test
    void aLoneRequestLeavesAtOnceAndThoseBehindItTogether() {
        List<CompletableFuture<String>> results = send(1, 2, 3);
        assertEquals(List.of(List.of(1)), sent);
        replies.remove().completeExceptionally(new IllegalStateException());
        replies.remove().complete(List.of("two", "three"));
        assertEquals(List.of(List.of(1), List.of(2, 3)), sent);
        assertTrue(results.getFirst().isCompletedExceptionally());
        assertEquals(List.of("two", "three"), results.stream().skip(1).map(CompletableFuture::join).toList());
    }

    @Test
    void aFullBatchDoesNotWaitAndALargeRequestGoesAloneInItsPlace() {
        send(1, 2, Batcher.FULL_BYTES + 1, 3);
        assertEquals(List.of(List.of(1), List.of(2), List.of(Batcher.FULL_BYTES + 1)), sent);
    }

    @Test
    void aLostBatchHoldsUpOthersOnlyUntilItsTimer() {
        List<CompletableFuture<String>> results = send(1, 2);
        replies.remove();
        timers.remove().run();
        replies.remove().complete(List.of("two"));
        send(3);
        assertEquals(List.of(List.of(1), List.of(2), List.of(3)), sent);
        assertFalse(results.getFirst().isDone());
    }

    private List<CompletableFuture<String>> send(Integer... requests) {
        return Stream.of(requests).map(request -> batcher.send(request).toCompletableFuture()).toList();
    }
}
