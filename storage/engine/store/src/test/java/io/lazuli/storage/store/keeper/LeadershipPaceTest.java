package io.lazuli.storage.store.keeper;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LeadershipPaceTest {

    private static final long SECOND_NANOS = 1_000_000_000L;

    @Test
    void leadershipsMoveOnlyAfterTheyHaveBeenUnevenForAWhile() {
        LeadershipPace pace = new LeadershipPace(0);
        assertFalse(pace.isDue(true, 10 * SECOND_NANOS));
        assertFalse(pace.isDue(true, 11 * SECOND_NANOS));
        assertTrue(pace.isDue(true, 12 * SECOND_NANOS));
        assertFalse(pace.isDue(false, 13 * SECOND_NANOS));
        assertFalse(pace.isDue(true, 14 * SECOND_NANOS));
    }

    @Test
    void theNextMoveWaitsAfterTheLast() {
        LeadershipPace pace = new LeadershipPace(0);
        assertFalse(pace.isDue(true, 0));
        assertFalse(pace.isDue(true, 2 * SECOND_NANOS));
        assertTrue(pace.isDue(true, 3 * SECOND_NANOS));
        pace.moved(3 * SECOND_NANOS);
        assertFalse(pace.isDue(true, 5 * SECOND_NANOS));
        assertTrue(pace.isDue(true, 6 * SECOND_NANOS));
    }
}
