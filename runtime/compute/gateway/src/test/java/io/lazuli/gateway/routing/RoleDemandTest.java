package io.lazuli.gateway.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RoleDemandTest {

    private static final long MILLI = 1_000_000;
    private static final long ORIGIN = -7_000 * MILLI - 3;

    private final RoleDemand demand = new RoleDemand(ORIGIN);

    private static long at(long millis) {
        return ORIGIN + millis * MILLI;
    }

    @Test
    void shortRequestsShowAlthoughNoneIsUnderWayAtAnyLook() {
        for (long millis = 0; millis < 5_000; millis += 5) {
            if (millis >= 1_000) {
                assertEquals(0.4, demand.meanUnderWay(at(millis)), 1e-9);
            }
            demand.began(at(millis));
            demand.ended(at(millis + 2));
        }
        assertEquals(1_000, demand.arrivedTotal());
        assertEquals(0, demand.meanUnderWay(at(6_000)));
    }

    @Test
    void aLongRequestCountsAsOneHoweverRarelySomebodyLooks() {
        demand.began(at(30));
        for (long millis : new long[] {1_100, 1_137, 2_250, 3_390, 86_400_000, 86_400_055}) {
            assertEquals(1, demand.meanUnderWay(at(millis)), 1e-9);
        }
        demand.ended(at(86_400_100));
        assertEquals(0.5, demand.meanUnderWay(at(86_400_600)), 1e-9);
        assertEquals(0, demand.meanUnderWay(at(90_000_000)));
    }

    @Test
    void aTimeThatComesLateTakesNothingAway() {
        demand.began(at(500));
        demand.ended(at(499));
        assertEquals(0, demand.meanUnderWay(at(600)));
    }
}
