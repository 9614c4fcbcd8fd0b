package io.lazuli.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.fabric.TrafficApi;
import io.lazuli.api.fabric.TrafficSurvey;
import io.lazuli.gateway.visits.VisitCounters;
import io.lazuli.gateway.visits.VisitReport;
import io.lazuli.gateway.visits.VisitTally;
import io.lazuli.spec.web.TrafficState;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CloudTrafficSurveyTest {

    private static final WebRoleInfo LIVE = new WebRoleInfo("shop", "web", List.of(), "", false, List.of(1L));
    private static final TrafficState SHARED = new TrafficState(false, 10);

    private static VisitCounters gateway(TrafficState state) {
        VisitCounters counters = new VisitCounters();
        counters.update(List.of(LIVE.withTraffic(state), staged(2)));
        return counters;
    }

    private static WebRoleInfo staged(long generation) {
        return new WebRoleInfo("shop", "web", List.of(), "", true, List.of(generation));
    }

    @Test
    void percentilesAreThoseOfAllRequestsAtAllGateways() {
        VisitCounters.Counters fast = gateway(SHARED).of("shop");
        VisitCounters.Counters slow = gateway(TrafficState.LIVE).of("shop");
        for (int millis = 1; millis <= 100; millis++) {
            (millis <= 90 ? fast : slow).staged().add(millis % 25 == 0 ? 502 : 404, TimeUnit.MILLISECONDS.toNanos(millis), 0);
        }
        TrafficSurvey.Result all = CloudTrafficSurvey.merge(
                Optional.of(SHARED), List.of(Optional.of(fast.report(0)), Optional.of(slow.report(0)), Optional.empty()), 5);

        assertEquals(new TrafficApi.Gateways(1, 1, 1, 2, 0), all.gateways());
        assertEquals(new TrafficApi.Side(0, 0, null, null, null), all.recent().live());
        TrafficApi.Side staged = all.recent().staged();
        assertEquals(List.of(100L, 4L), List.of(staged.requests(), staged.errors()));
        assertEquals(1, staged.p50Micros() / 50_000.0, 0.05);
        assertEquals(1, staged.p99Micros() / 99_000.0, 0.05);
    }

    @Test
    void requestsExpireAfterFiveMinutes() {
        VisitCounters.Counters counters = gateway(SHARED).of("shop");
        for (int second = -400; second < 0; second++) {
            counters.live().add(200, Long.MAX_VALUE, TimeUnit.SECONDS.toNanos(second));
        }
        assertEquals(300, counters.report(-1).live().requests());
        assertEquals(0, counters.report(TimeUnit.MINUTES.toNanos(5)).live().requests());
    }

    @Test
    void onlyAnotherStagedVersionBeginsANewComparison() {
        VisitCounters counters = gateway(SHARED);
        counters.of("shop").staged().add(500, 0, 0);
        counters.of("shop").underWay().increment();
        counters.update(List.of(LIVE, staged(2)));
        assertEquals(1, counters.of("shop").report(0).staged().errors());
        counters.update(List.of(LIVE, staged(3)));
        assertEquals(new VisitReport(Optional.of(TrafficState.LIVE), 1, VisitTally.NONE, VisitTally.NONE),
                counters.of("shop").report(0));
    }
}
