package io.lazuli.meter.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateLimitTest {

    private static final int QUOTA = 100;

    @Test
    void anonymousReadersAreAdmittedWhileOtherNodesAskForMoreThanTheQuota() {
        RateLimit node = new RateLimit(QUOTA, 0);
        for (long second = 0; second < 30; second++) {
            long nanos = TimeUnit.SECONDS.toNanos(second);
            node.report();
            node.learn(second * 10 * QUOTA, nanos);
            assertTrue(node.hasToken(nanos), "second " + second);
            node.take(nanos);
        }
    }

    /** Three nodes, each of which reports at another moment of the second. */
    @ParameterizedTest
    @CsvSource({"1000, 0, 0, 100", "500, 500, 500, 100", "1000, 200, 10, 100", "50, 20, 10, 80"})
    void allNodesTogetherAdmitTheQuotaWhereverRequestsArrive(int first, int second, int third, int admittedPerSecond) {
        int[] asked = {first, second, third};
        List<RateLimit> nodes = Stream.generate(() -> new RateLimit(QUOTA, 0)).limit(asked.length).toList();
        long counter = 0;
        int admitted = 0;
        for (int millis = 0; millis < 30_000; millis++) {
            long nanos = TimeUnit.MILLISECONDS.toNanos(millis);
            for (int node = 0; node < asked.length; node++) {
                boolean arrives = asked[node] > 0 && millis % (1_000 / asked[node]) == 0;
                if (arrives && nodes.get(node).tryTake(nanos) && millis >= 10_000) {
                    admitted++;
                }
                if (millis % (1_000 + 30 * node) == 0) {
                    counter += nodes.get(node).report();
                    nodes.get(node).learn(counter, nanos);
                }
            }
        }
        assertEquals(admittedPerSecond, admitted / 20.0, 5);
    }
}
