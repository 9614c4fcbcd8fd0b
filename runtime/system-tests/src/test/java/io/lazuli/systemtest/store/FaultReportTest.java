package io.lazuli.systemtest.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.systemtest.load.Broken;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.lazuli.systemtest.load.ConstantRateClient.Report;
import io.lazuli.systemtest.load.ConstantRateClient.Request;
import io.lazuli.systemtest.support.FaultKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FaultReportTest {

    private static final Operation PUT = new Operation("queue", "put", number -> null);
    private static final Operation RECEIVE = new Operation("queue", "receive", number -> null);
    private static final long SECOND = 1_000_000_000;

    @Test
    void aGapIsSeenAlsoWhereAnotherOperationOfTheServiceSucceeds() {
        Report report = new Report(List.of(answered(PUT, 1, null), answered(RECEIVE, 1, null), answered(PUT, 2, null),
                answered(RECEIVE, 2, "503 ServerBusy"), answered(PUT, 3, null), answered(RECEIVE, 4, null),
                answered(PUT, 4, null)));
        assertEquals(3, report.longestGapSeconds("queue", SECOND, 5 * SECOND));
        assertEquals(6, report.longestGapSeconds("queue", SECOND, 10 * SECOND), "nothing came after second 4");
    }

    private static Request answered(Operation operation, int second, String refusal) {
        return new Request(0, operation, second * SECOND, 0, refusal);
    }

    @Test
    void aRowHasMedianAndWorstAndWhatWasBroken() {
        FaultReport report = new FaultReport();
        for (double seconds : new double[] {3, 1, 2}) {
            Map<String, Double> gaps = Map.of("queue", seconds, "table", 0.0, "blob", 0.0);
            report.add(FaultKind.POWER,
                    new FaultReport.Outcome(Map.of("no answer", 2), gaps, Double.POSITIVE_INFINITY, 4, 6, List.of()));
        }
        report.add(FaultKind.POWER, Broken.lost("table", List.of("n1", "n2")));
        String row = " | 3 | 2 | 0 | 0 | 2.0, 3.0 | 0.0, 0.0 | 0.0, 0.0 | never, never"
                + " | 4.0, 4.0 | 6.0, 6.0 | 0 | 6 × no answer |";
        assertTrue(report.markdown().contains(row), report.markdown());
        assertEquals(1, report.problems().size());
    }

    @Test
    void eachKindFindsItsNode() throws Exception {
        JsonNode status = new ObjectMapper().readTree("""
                {"nodes": [
                  {"id": "a", "roles": ["storage"], "startedAtMillis": 2},
                  {"id": "b", "roles": ["storage"], "startedAtMillis": 3},
                  {"id": "c", "roles": ["storage"], "startedAtMillis": 1}, {"id": "d", "roles": ["edge"], "startedAtMillis": 0}],
                 "groups": [{"leader": "a"}, {"leader": "a"}, {"leader": "c"}]}""");
        assertEquals("a", FaultKind.KILL_LEADER.victim(status));
        assertEquals("c", FaultKind.KILL_OLDEST.victim(status));
        assertEquals("b", FaultKind.KILL_IDLE.victim(status));
        assertEquals("d", FaultKind.KILL_COMPUTE.victim(status));
    }

    @Test
    void killMeansAllKindsOfKills() {
        assertEquals(
                Map.of(FaultKind.KILL_LEADER, 2, FaultKind.KILL_OLDEST, 2, FaultKind.KILL_IDLE, 2, FaultKind.KILL_COMPUTE, 2,
                        FaultKind.DISK, 1),
                FaultKind.plan("kill:2, disk:1"));
        assertThrows(IllegalArgumentException.class, () -> FaultKind.plan("flood:1"));
    }
}
