package io.lazuli.monitor.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.fabric.api.Rebalancing.Move;
import io.lazuli.spec.instance.InstanceKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MoveEventsTest {

    private static final Move MADE = new Move(InstanceKey.parse("shop/web/2"), "a", "b", "a ran 3 instances, b ran 0", 10, "");
    private static final Move FAILED = new Move(InstanceKey.parse("shop/web/1"), "a", "c", "", 20, "it failed");
    private static final Picture PICTURE = new Picture(Map.of(), Map.of(),
            Map.of("shop", new Picture.Deployment(1, false, Map.of(), Picture.Past.NONE)), Map.of(), Map.of());

    @Test
    void eachMoveIsToldOnceWithItsReason() {
        assertEquals(List.of("Rebalancing moved shop/web/2 from a to b: a ran 3 instances, b ran 0"), told("", MADE));
        String mark = MoveEvents.mark(MoveEvents.mark("", List.of(MADE)), List.of());
        assertEquals(List.of(), told(mark, MADE));
        assertEquals(List.of("Rebalancing gave up moving shop/web/1 from a to c: it failed"), told(mark, MADE, FAILED));
        assertEquals(told(mark, MADE, FAILED), told(mark, FAILED), "a new controller knows only its own");
    }

    @Test
    void aDeploymentWhoseProjectIsNotKnownGetsNoEvent() {
        assertEquals(List.of(), MoveEvents.after("", List.of(MADE), Picture.EMPTY, 30));
    }

    private static List<String> told(String mark, Move... moves) {
        return MoveEvents.after(mark, List.of(moves), PICTURE, 30).stream().map(EventLog.Event::message).toList();
    }
}
