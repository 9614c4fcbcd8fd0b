package io.lazuli.gateway.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.RequestLimits;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RateLimiterTest {

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final WebRoleInfo SHOP = new WebRoleInfo("shop", "web", List.of(), "")
            .withPolicy(new GatewayPolicy(false, "", Map.of(), new RequestLimits(0, 0, 0, 10, 1_000, 3), "", ""));

    private final RateLimiter limiter = new RateLimiter();

    private long admitted(String client, long nowNanos) {
        return IntStream.range(0, 5).filter(request -> limiter.tryAcquire(SHOP, client, nowNanos) == 0).count();
    }

    @Test
    void aClientGetsItsBurstAndThenItsRateAlsoWhenTheClockWraps() {
        long startNanos = Long.MAX_VALUE - SECOND_NANOS / 2;
        assertEquals(3 + 10,
                IntStream.rangeClosed(0, 100).mapToLong(step -> admitted("a", startNanos + step * SECOND_NANOS / 100)).sum());
        assertEquals(3, admitted("a", startNanos + 100 * SECOND_NANOS));
    }

    @Test
    void aFullTableForgetsSilentClientsAndKeepsInsistentOnes() {
        admitted("silent", 0);
        admitted("insistent", 0);
        for (int client = 0; client < RateLimiter.MAX_BUCKETS; client++) {
            assertEquals(0, limiter.tryAcquire(SHOP, Integer.toString(client), 0));
            assertNotEquals(0, limiter.tryAcquire(SHOP, "insistent", 0));
        }
        assertEquals(3, admitted("silent", 0));
    }
}
