package io.lazuli.gateway.tcp;

import static io.lazuli.gateway.tcp.DialQueue.End.CONNECTED;
import static io.lazuli.gateway.tcp.DialQueue.End.FAILED;
import static io.lazuli.gateway.tcp.DialQueue.End.GIVEN_UP;
import static io.lazuli.gateway.tcp.DialQueue.MAX_DELAY_NANOS;
import static io.lazuli.gateway.tcp.DialQueue.MAX_FAILURES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DialQueueTest {

    private final DialQueue<String> queue = new DialQueue<>();
    private final List<Integer> begun = new ArrayList<>();
    private final List<Runnable> dials = IntStream.range(0, 32).<Runnable>mapToObj(number -> () -> begun.add(number)).toList();

    @Test
    void aBurstDialsInTurnAndHoldsUpNoOtherInstance() {
        dials.subList(0, 7).forEach(dial -> queue.enter("busy", dial, 0));
        queue.enter("other", dials.get(7), 0);
        queue.leave("busy", dials.get(4), GIVEN_UP);
        assertEquals(List.of(0, 1, 2, 3, 7), begun);

        queue.leave("busy", dials.get(2), CONNECTED);
        queue.leave("busy", dials.get(2), GIVEN_UP);
        assertEquals(List.of(0, 1, 2, 3, 7, 5), begun);
    }

    @Test
    void aQueueIsFullOnlyWhileItsOldestHasWaitedForTheLimit() {
        dials.subList(0, 5).forEach(dial -> queue.enter("busy", dial, 0));
        queue.enter("busy", dials.get(5), 1);
        assertFalse(queue.isFull("busy", MAX_DELAY_NANOS - 1));
        assertTrue(queue.isFull("busy", MAX_DELAY_NANOS));
        assertFalse(queue.isFull("other", MAX_DELAY_NANOS));

        queue.leave("busy", dials.get(0), CONNECTED);
        assertFalse(queue.isFull("busy", MAX_DELAY_NANOS));
        queue.leave("busy", dials.get(1), CONNECTED);
        assertFalse(queue.isFull("busy", 2 * MAX_DELAY_NANOS));
    }

    @Test
    void nobodyWaitsForAnInstanceThatAcceptsNothing() {
        dials.forEach(dial -> queue.enter("silent", dial, 0));
        for (Runnable dial : dials.subList(0, MAX_FAILURES)) {
            assertFalse(queue.waitsInVain("silent", dials.getLast()));
            queue.leave("silent", dial, FAILED);
        }
        assertTrue(queue.waitsInVain("silent", dials.getLast()));
        assertFalse(queue.waitsInVain("silent", dials.get(MAX_FAILURES)));

        queue.leave("silent", dials.get(MAX_FAILURES), CONNECTED);
        assertFalse(queue.waitsInVain("silent", dials.getLast()));
    }
}
