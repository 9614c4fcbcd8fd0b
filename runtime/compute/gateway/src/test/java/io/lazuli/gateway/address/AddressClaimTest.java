package io.lazuli.gateway.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.gateway.address.AddressClaim.Observation;
import io.lazuli.gateway.address.AddressPriority.Fitness;
import io.lazuli.kernel.ManualClock;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AddressClaimTest {

    private static final int MAX_NODES = 40;
    private static final SortedMap<String, String> PEERS =
            new TreeMap<>(Map.of("node-1", "10.0.0.1", "node-2", "10.0.0.2", "node-3", "10.0.0.3"));

    private final AddressClaim claim = new AddressClaim("node-2");

    @Test
    void aFitterNodeTakesTheAddressAndAnEqualOneNeverDoes() {
        for (Fitness ofHolder : Fitness.values()) {
            for (Fitness ofOther : Fitness.values()) {
                for (int pair = 0; pair < MAX_NODES * MAX_NODES; pair++) {
                    int held = AddressPriority.of(ofHolder, true, pair / MAX_NODES);
                    int wanted = AddressPriority.of(ofOther, false, pair % MAX_NODES);

                    assertEquals(ofOther.compareTo(ofHolder) > 0, wanted >= held);
                    assertTrue(wanted > 1 && held < 255);
                }
            }
        }
    }

    @Test
    void evenADrainedNodeWithAMajorityIsFitterThanAReadyOneWithout() {
        assertTrue(Fitness.of(false, false, true).compareTo(Fitness.of(false, true, false)) > 0);
        assertTrue(Fitness.of(false, false, false).compareTo(Fitness.of(true, false, true)) > 0);
    }

    @Test
    void aNewNodeClaimsNothingUntilTheOthersHaveHadTimeToListIt() {
        claim.observe(new Observation(true, Fitness.READY, false), 0);
        assertEquals("1;7;0;?;;1\n", claim.nextLine(7, List.of(), 0));

        claim.peersRead(PEERS, true, 0);

        assertEquals("2;7;0;10.0.0.1,10.0.0.3;;2\n", claim.nextLine(7, List.of(), AddressClaim.INTRODUCTION_NANOS - 1));
        assertEquals("3;7;203;10.0.0.1,10.0.0.3;2222,2293;3\n",
                claim.nextLine(7, List.of(2293, 2222), AddressClaim.INTRODUCTION_NANOS));
    }

    @Test
    void aListedNodeClaimsAsSoonAsItsGatewayListens() {
        claim.peersRead(PEERS, false, 0);
        assertEquals(AddressPriority.NONE, claim.priority(0));

        claim.observe(new Observation(true, Fitness.READY, false), 0);

        assertEquals(203, claim.priority(0));
    }

    @Test
    void theMajorityEndsWhenTheStoreStopsAnswering() {
        ManualClock clock = new ManualClock(0);
        StoreLease lease = new StoreLease(clock);
        assertFalse(lease.isHeld());
        assertTrue(lease.renewBy(() -> { }));

        clock.advanceMillis(TimeUnit.NANOSECONDS.toMillis(StoreLease.DURATION_NANOS) - 1);
        assertFalse(lease.renewBy(() -> {
            throw new IllegalStateException("no leader");
        }));

        assertTrue(lease.isHeld());
        clock.advanceMillis(1);
        assertFalse(lease.isHeld());
    }

    @Test
    void aHolderThatGetsWorseEndsItsConnectionsOnlyWhileAMoveMayFollow() {
        claim.peersRead(PEERS, false, 0);
        claim.observe(new Observation(true, Fitness.READY, true), 0);
        assertFalse(claim.yields(0));

        claim.observe(new Observation(true, Fitness.UNREADY, true), 1);
        claim.observe(new Observation(true, Fitness.UNREADY, true), AddressClaim.YIELD_NANOS);

        assertTrue(claim.yields(AddressClaim.YIELD_NANOS));
        assertFalse(claim.yields(AddressClaim.YIELD_NANOS + 1));
    }
}
