package io.lazuli.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PeerFailureDetectorTest {

    private static final long SECOND = 1_000_000_000L;
    private static final String PEER = "pekko://detector@127.0.0.1:1";

    private long nowNanos;

    @Test
    void eachSilenceAsksForOneProbeAndOnlyAClosedPortEndsItEarly() {
        PeerFailureDetector detector = new PeerFailureDetector(ConfigFactory.parseString("""
                heartbeat-interval = 1 s, acceptable-heartbeat-pause = 1 h
                threshold = 8, max-sample-size = 10, min-std-deviation = 100 ms
                """), null, () -> nowNanos);
        detector.setAddress(PEER);
        OverduePeers.drain();
        for (int silence = 0; silence < 2; silence++) {
            detector.heartbeat();
            for (int second = 1; second <= 5; second++) {
                nowNanos += SECOND;
                assertTrue(detector.isAvailable());
                assertEquals(second == 3 ? Set.of(PEER) : Set.of(), OverduePeers.drain());
            }
        }
        EndedPeers.found(PEER, nowNanos);
        assertFalse(detector.isAvailable());
    }
}
