package io.lazuli.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.NodeId;
import io.lazuli.service.StoreVoters;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MajorityWatchTest {

    private static final NodeId ONE = new NodeId("node-1");
    private static final NodeId TWO = new NodeId("node-2");
    private static final Optional<StoreVoters> THREE =
            Optional.of(new StoreVoters(List.of(ONE, TWO, new NodeId("node-3")), 2));

    private final MajorityWatch watch = new MajorityWatch();

    @Test
    void theLossOfOneVoterOfThreeOrUnknownVotersRefuseNothing() {
        for (int look = 0; look < 2 * MajorityWatch.MIN_LOOKS_WITHOUT; look++) {
            assertTrue(watch.look(THREE, Set.of(ONE, TWO)));
        }
        for (int look = 0; look < 2 * MajorityWatch.MIN_LOOKS_WITHOUT; look++) {
            assertTrue(watch.look(Optional.empty(), Set.of(ONE)));
        }
    }

    @Test
    void onlyALastingMinorityCountsAndItEndsAtOnce() {
        Set<NodeId> minority = Set.of(ONE, new NodeId("edge-1"));
        for (int look = 1; look < MajorityWatch.MIN_LOOKS_WITHOUT; look++) {
            assertTrue(watch.look(THREE, minority));
        }
        assertFalse(watch.look(THREE, minority));
        assertTrue(watch.look(THREE, Set.of(ONE, TWO)));
    }
}
