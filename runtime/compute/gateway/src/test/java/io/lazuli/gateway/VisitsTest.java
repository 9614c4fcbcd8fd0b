package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.gateway.visits.VisitReport;
import io.lazuli.gateway.visits.VisitTally;
import io.lazuli.spec.web.TrafficState;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Optional;

class VisitsTest extends SignInFixture {

    @OverProtocols
    void maintenanceAwaitsEarlierRequestsAndItsAnswersAreNoErrors() throws Exception {
        start("");
        Wire earlier = client().request("GET /");
        Wire instance = first.asked();
        TrafficState closed = new TrafficState(true, 0);
        gateway.update(List.of(new WebRoleInfo("shop", "web", List.of(), "").withTraffic(closed)), List.of(first.ready()));
        answer(503, "GET /");
        assertEquals(new VisitReport(Optional.of(closed), 1, VisitTally.NONE, VisitTally.NONE), await(gateway.visits("shop")));

        instance.send("HTTP/1.1 503 Broken\nContent-Length: 0\n\n");
        earlier.expect(503);
        VisitReport report = await(gateway.visits("shop"));
        assertEquals(List.of(0L, 1L), List.of(report.underWay(), report.live().errors()));
        assertEquals(List.of(true, false),
                gateway.requests("shop", -1, 9).requests().stream().map(LoggedRequest::maintenance).toList());
    }
}
