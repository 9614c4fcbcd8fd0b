package io.lazuli.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Set;
import org.apache.pekko.remote.PhiAccrualFailureDetector;
import org.junit.jupiter.api.Test;

class PeerFailureDetectorTest {

    private static final long SECOND = 1_000_000_000L;
    private static final String PEER = "pekko://detector@127.0.0.1:1";

    private static final Config CONFIG = ConfigFactory.parseString("""
            heartbeat-interval = 1 s, acceptable-heartbeat-pause = 10 s
            threshold = 8, max-sample-size = 10, min-std-deviation = 100 ms
            """);

    private final Findings findings = new Findings(2);
    private long nowNanos;
    private boolean silentForLong;
    private final PeerFailureDetector detector = new PeerFailureDetector(CONFIG, new PhiAccrualFailureDetector(CONFIG, null) {
        @Override
        public boolean isAvailable() {
            return !silentForLong;
        }
    }, findings, () -> nowNanos);

    @Test
    void aCrowdExcusesASilenceButOnlyAHeartbeatBringsAMemberBack() {
        Crowding crowding = findings.crowding();
        silentForLong = true;
        nowNanos += 15 * SECOND;
        crowding.tick(0, 18);
        assertTrue(detector.isAvailable());
        assertEquals(15 * SECOND, detector.nanosSinceHeartbeat());
        crowding.tick(0, 1);
        assertFalse(detector.isAvailable());
        crowding.tick(0, 18);
        assertFalse(detector.isAvailable());
        crowding.tick(0, 1);
        silentForLong = false;
        detector.heartbeat();
        assertTrue(detector.isAvailable());
    }

    @Test
    void eachSilenceAsksForOneProbeAndOnlyAClosedPortEndsItEarly() {
        detector.setAddress(PEER);
        for (int silence = 0; silence < 2; silence++) {
            detector.heartbeat();
            for (int second = 1; second <= 5; second++) {
                nowNanos += SECOND;
                assertTrue(detector.isAvailable());
                assertEquals(second == 3 ? Set.of(PEER) : Set.of(), findings.overdue().drain());
            }
        }
        findings.ended().found(PEER, nowNanos);
        assertFalse(detector.isAvailable());
    }
}
