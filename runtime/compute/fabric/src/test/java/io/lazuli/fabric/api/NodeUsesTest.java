package io.lazuli.fabric.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.kernel.ManualClock;
import io.lazuli.spec.agent.NodeUse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class NodeUsesTest {

    private static final List<NodeUse> FIRST = List.of(new NodeUse(Samples.node(1), List.of()));

    private final ManualClock clock = new ManualClock(0);
    private final List<CompletableFuture<List<NodeUse>>> asked = new ArrayList<>();
    private final NodeUses uses = new NodeUses(() -> {
        asked.add(new CompletableFuture<>());
        return asked.getLast();
    }, clock);

    @Test
    void readersShareAReadingAndWaitOnlyWhenTheLastIsOld() {
        CompletableFuture<List<NodeUse>> first = read();
        asked.getFirst().complete(FIRST);
        assertEquals(List.of(FIRST, FIRST, 1), List.of(first.join(), read().join(), asked.size()));

        clock.advanceMillis(1_000);
        assertEquals(List.of(FIRST, 2), List.of(read().getNow(List.of()), asked.size()));

        clock.advanceMillis(60_000);
        CompletableFuture<List<NodeUse>> late = read();
        assertFalse(late.isDone());
        asked.getLast().completeExceptionally(new TimeoutException());
        assertEquals(List.of(), late.join());
    }

    private CompletableFuture<List<NodeUse>> read() {
        return uses.read().toCompletableFuture();
    }
}
