package io.lazuli.gateway.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DialQueueTest {

    @Test
    void aBurstDialsInTurnAndHoldsUpNoOtherInstance() {
        DialQueue<String> queue = new DialQueue<>();
        List<Integer> begun = new ArrayList<>();
        List<Runnable> dials = IntStream.range(0, 8).<Runnable>mapToObj(number -> () -> begun.add(number)).toList();

        dials.subList(0, 7).forEach(dial -> queue.enter("busy", dial));
        queue.enter("other", dials.get(7));
        queue.leave("busy", dials.get(4));
        assertEquals(List.of(0, 1, 2, 3, 7), begun);

        queue.leave("busy", dials.get(2));
        queue.leave("busy", dials.get(2));
        assertEquals(List.of(0, 1, 2, 3, 7, 5), begun);
    }
}
