package io.lazuli.entity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutboxTest {

    private final List<String> events = new ArrayList<>();
    private final Outbox<String, Integer> outbox =
            new Outbox<>(() -> events.add("flush later"), (receiver, items) -> events.add(receiver + items));

    @Test
    void itemsLeaveInTheirOrderAtTheFlushOrWhenTheirBatchIsFull() {
        outbox.add("a", 1, 0);
        outbox.add("b", 2, 0);
        outbox.add("b", 3, Outbox.FULL_BYTES);
        outbox.add("a", 4, 0);
        outbox.flush();
        outbox.add("b", 5, 0);
        assertEquals(List.of("flush later", "b[2, 3]", "a[1, 4]", "flush later"), events);
    }
}
