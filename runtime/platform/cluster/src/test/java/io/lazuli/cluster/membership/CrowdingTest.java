package io.lazuli.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class CrowdingTest {

    private static final int CORES = 2;

    private final Crowding crowding = new Crowding(CORES);

    @Test
    void aMachineThatCanDoWhatItHasToDoIsNotCrowded() {
        crowding.tick(CORES, CORES);
        assertEquals(1, crowding.current());
    }

    @Test
    void manyThreadsThatWaitCountLongBeforeTheLoadAverageShowsThem() {
        for (int tick = 0; tick < 20; tick++) {
            crowding.tick(80, 1);
        }
        assertTrue(crowding.current() > 8, () -> "factor " + crowding.current());
    }

    @Test
    void oneMomentWithManyThreadsIsNoCrowd() {
        crowding.tick(60, 1);
        assertEquals(1, crowding.current());
    }

    @Test
    void aCrowdThatIsOverCountsNoMoreThoughTheLoadAverageRemembersIt() {
        for (int tick = 0; tick < 50; tick++) {
            crowding.tick(24, 24);
        }
        assertEquals(9, crowding.current(), 0.5);
        for (int tick = 0; tick < 25; tick++) {
            crowding.tick(CORES, 24);
        }
        assertEquals(1, crowding.current());
    }

    @Test
    void theLoadAverageCountsWhereThreadsCannotBeCounted() {
        crowding.tick(0, 24);
        assertEquals(9, crowding.current());
    }
}
