package io.lazuli.host.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LayerQueueTest {

    private final LayerQueue<String> queue = new LayerQueue<>();

    @Test
    void aProjectWithAFullQueueLeavesAnotherAThreadAndItsOwnQueue() {
        fill("a");
        assertFalse(queue.offer("a", "one-more"));
        assertTrue(queue.offer("a", "a7"), "a layer that waits already needs no slot");
        assertEquals(List.of("a0", "a1"), startAll());

        fill("b");
        assertEquals(List.of("b0"), startAll());
        queue.finish("b0");
        assertEquals(List.of("b1"), startAll());
    }

    @Test
    void aLayerOfTwoProjectsStartsOnceAtTheFirstOfTheirTurns() {
        fill("a");
        startAll();
        queue.offer("b", "a3");
        assertEquals(List.of("a3"), startAll());

        queue.offer("c", "a3");
        Stream.of("a0", "a1", "a3").forEach(queue::finish);
        assertEquals(List.of("a2", "a4"), startAll());
    }

    @Test
    void aNewProjectWaitsForAtMostOneLayerOfEachOther() {
        Random random = new Random(TestSeed.get());
        int others = random.nextInt(3, 10);
        List<String> running = new ArrayList<>();
        for (int i = 0; i < others; i++) {
            fill("p" + i + "-");
            running.addAll(startAll());
        }
        queue.offer("new", "wanted");
        for (int finished = 0; !running.contains("wanted"); finished++) {
            assertTrue(finished <= others, running::toString);
            assertEquals(LayerQueue.THREADS + LayerQueue.RESERVED_THREADS, running.size());
            queue.finish(running.remove(random.nextInt(running.size())));
            running.addAll(startAll());
        }
    }

    private void fill(String project) {
        IntStream.range(0, LayerQueue.MAX_WAITING_LAYERS_PER_PROJECT).forEach(i -> assertTrue(queue.offer(project, project + i)));
    }

    private List<String> startAll() {
        return Stream.generate(queue::startNext).takeWhile(Optional::isPresent).map(Optional::orElseThrow).toList();
    }
}
