package io.lazuli.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.FormatWatch.Reached;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.junit.jupiter.api.Test;

class FormatWatchTest {

    private final FormatLevel level = new FormatLevel();
    private final List<Integer> kept = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();
    private final BehaviorTestKit<Reached> watch = BehaviorTestKit.create(FormatWatch.create(level, kept::add, refusals::add));

    @Test
    void aLevelThatIsKnownChangesNothing() {
        watch.run(new Reached(level.current()));
        assertTrue(watch.isAlive());
        assertEquals(List.of(), kept);
        assertEquals(List.of(), refusals);
    }

    @Test
    void aLevelThatThisVersionDoesNotUnderstandEndsTheNodeAndIsNotKept() {
        int next = FormatLevel.UNDERSTOOD.highest() + 1;
        watch.run(new Reached(next));
        assertFalse(watch.isAlive());
        assertEquals(List.of(), kept);
        assertEquals(FormatLevel.UNDERSTOOD.refusal("this node", next).stream().toList(), refusals);
    }
}
