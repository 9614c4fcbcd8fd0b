package io.lazuli.storage.chunk.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SendLimiterTest {

    private final SendLimiter limiter = new SendLimiter(1_000, 400, 0);

    @Test
    void rebalancingAloneKeepsToItsOwnRate() {
        assertEquals(40_000, sendFor100Seconds(false).get(false), 500);
    }

    @Test
    void aRepairTakesTheWholeRateFromRebalancing() {
        Map<Boolean, Integer> sent = sendFor100Seconds(false, true);

        assertEquals(100_000, sent.get(true), 1_100);
        assertTrue(sent.get(false) <= 500, sent.toString());
    }

    /** Returns the bytes of repairs under true, and those of rebalancing under false. */
    private Map<Boolean, Integer> sendFor100Seconds(boolean... repairs) {
        Map<Boolean, Integer> sent = new HashMap<>();
        for (long millis = 0; millis < 100_000; millis += 10) {
            for (boolean repair : repairs) {
                if (limiter.admits(repair, TimeUnit.MILLISECONDS.toNanos(millis))) {
                    limiter.sent(repair, 100);
                    sent.merge(repair, 100, Integer::sum);
                }
            }
        }
        return sent;
    }
}
