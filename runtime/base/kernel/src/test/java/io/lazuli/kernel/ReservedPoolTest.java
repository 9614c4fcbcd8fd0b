package io.lazuli.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReservedPoolTest {

    @Test
    void theOnlyProjectGetsTheWholePool() {
        assertEquals(500, new ReservedPool(500, Map.of()).availableTo("a"));
        assertEquals(1, new ReservedPool(2, Map.of("a", 1)).availableTo("a"));
    }

    @Test
    void aProjectLeavesTheUnusedSharesOfTheOthersFree() {
        assertEquals(375, new ReservedPool(500, Map.of("a", 0, "b", 0)).availableTo("a"));
        assertEquals(375, new ReservedPool(500, Map.of("a", 0, "b", 125)).availableTo("a"));
        assertEquals(125, new ReservedPool(500, Map.of("a", 375, "b", 0)).availableTo("b"));
        assertEquals(0, new ReservedPool(2, Map.of("a", 1, "b", 0)).availableTo("a"));
        assertEquals(1, new ReservedPool(1, Map.of("a", 0, "b", 0)).availableTo("a"));
    }

    @Test
    void aPoolThatWasFilledBeforeTheSecondProjectCameGivesWhatIsFreedToThatProject() {
        ReservedPool pool = new ReservedPool(500, Map.of("a", 490, "b", 0));
        assertEquals(0, pool.availableTo("a"));
        assertEquals(10, pool.availableTo("b"));
    }

    @Test
    void whateverOneProjectTakesAnotherGetsItsShareAndThePoolIsNeverPassed() {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 2_000; round++) {
            int capacity = 2 + random.nextInt(600);
            int projects = 2 + random.nextInt(random.nextBoolean() ? 4 : 500);
            Map<String, Integer> used = new HashMap<>();
            for (int i = 0; i < projects; i++) {
                used.put("p" + i, 0);
            }
            used.put("p0", new ReservedPool(capacity, used).availableTo("p0"));
            ReservedPool pool = new ReservedPool(capacity, used);
            assertTrue(used.get("p0") >= capacity / 2, pool::toString);
            assertEquals(0, pool.availableTo("p0"), pool::toString);
            assertTrue(pool.availableTo("p1") >= Math.max(1, capacity / (2 * projects)), pool::toString);
            assertTrue(used.get("p0") + pool.availableTo("p1") <= capacity, pool::toString);
        }
    }
}
