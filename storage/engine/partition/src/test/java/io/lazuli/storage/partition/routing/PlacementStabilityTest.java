package io.lazuli.storage.partition.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.partition.routing.PlacementStability.Status;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.UniqueAddress;
import org.junit.jupiter.api.Test;

class PlacementStabilityTest {

    private static final UniqueAddress A = node("a");
    private static final UniqueAddress B = node("b");
    private static final UniqueAddress C = node("c");
    private static final long SETTLED_NANOS = TimeUnit.MILLISECONDS.toNanos(PlacementStability.SETTLING_MILLIS);

    private final PlacementStability stability = new PlacementStability();

    @Test
    void aPlaceIsSettledWhileNothingHappens() {
        stability.observe(Map.of(), nodes(A, B, C), 0);
        assertFalse(stability.of(1, 0).unsettled());
        stability.observe(Map.of(1, A), nodes(A, B, C), 0);
        assertEquals(new Status(0, false), stability.of(1, 0));
    }

    @Test
    void aNewLeaderUnsettlesItsGroupForAWhile() {
        stability.observe(Map.of(1, A, 2, B), nodes(A, B, C), 0);
        stability.observe(Map.of(1, C, 2, B), nodes(A, B, C), 5);
        assertEquals(new Status(1, true), stability.of(1, 5));
        assertEquals(new Status(0, false), stability.of(2, 5));
        assertFalse(stability.of(1, 5 + SETTLED_NANOS).unsettled());
    }

    @Test
    void aLostNodeUnsettlesAllForAWhileAndThoseThatItLeadsUntilAnotherLeads() {
        stability.observe(Map.of(1, A, 2, B), nodes(A, B, C), 0);
        stability.observe(Map.of(1, A, 2, B), nodes(B, C), 5);
        assertEquals(new Status(1, true), stability.of(1, 5));
        assertEquals(new Status(1, true), stability.of(2, 5));
        assertTrue(stability.of(1, 5 + SETTLED_NANOS).unsettled());
        assertFalse(stability.of(2, 5 + SETTLED_NANOS).unsettled());
    }

    @Test
    void aNodeThatJoinsChangesNothing() {
        stability.observe(Map.of(1, A), nodes(A), 0);
        stability.observe(Map.of(1, A), nodes(A, B), 5);
        assertEquals(new Status(0, false), stability.of(1, 5));
    }

    @Test
    void aRemovalUnsettlesThePlacesOnceMore() {
        StorageNodes lost = new StorageNodes(Set.of(A, B), Set.of(B));
        stability.observe(Map.of(1, B), nodes(A, B), 0);
        stability.observe(Map.of(1, B), lost, 5);
        assertEquals(new Status(1, false), stability.of(1, 5 + SETTLED_NANOS));
        stability.observe(Map.of(1, B), nodes(B), 5 + SETTLED_NANOS);
        assertEquals(new Status(2, true), stability.of(1, 5 + SETTLED_NANOS));
    }

    private static StorageNodes nodes(UniqueAddress... nodes) {
        return new StorageNodes(Set.of(nodes), Set.of(nodes));
    }

    private static UniqueAddress node(String host) {
        return new UniqueAddress(new Address("pekko", "lazuli", host, 1), 1);
    }
}
