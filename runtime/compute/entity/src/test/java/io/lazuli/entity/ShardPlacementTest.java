package io.lazuli.entity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.host.InstanceKey;
import io.lazuli.host.RoleKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ShardPlacementTest {

    private static final ShardId FIRST = new ShardId("shop", "cart", 0);

    private final Map<Integer, List<ShardId>> shards = new TreeMap<>();
    private final Map<Integer, HostReport> reports = new HashMap<>();
    private final ShardPlacement<Integer> placement = new ShardPlacement<>(shards, reports::get);

    @Test
    void shardsSpreadEvenlyOverNodesWithAnInstanceAndThenStay() {
        for (int node = 0; node < 5; node++) {
            host(node, RoleKind.ENTITY, true, Set.of());
        }
        shards.get(0).addAll(ShardId.all("shop", "cart").toList());
        reports.put(4, HostReport.EMPTY);
        settle();
        assertEquals(List.of(8, 8, 8, 8, 0), shards.values().stream().map(List::size).toList());
        reports.put(0, HostReport.EMPTY);
        settle();
        assertEquals(List.of(0, 11, 11, 10, 0), shards.values().stream().map(List::size).toList());
    }

    @Test
    void inAnUpdateOnlyAStrandedShardMovesAndOnlyToNewCode() {
        host(0, RoleKind.ENTITY, false, Set.of(FIRST));
        host(1, RoleKind.ENTITY, false, Set.of());
        shards.get(0).addAll(ShardId.all("shop", "cart").toList());
        assertEquals(Set.of(), placement.toMove(Set.of()));
        host(2, RoleKind.ENTITY, true, Set.of());
        settle();
        assertEquals(List.of(FIRST), shards.get(2));
    }

    @Test
    void theShardOfAnActorLiesWithItsInstance() {
        host(1, RoleKind.ACTOR, true, Set.of());
        host(2, RoleKind.ACTOR, true, Set.of());
        shards.get(1).add(FIRST);
        assertEquals(Optional.of(2), placement.home(new ShardId("shop", "cart", 2)));
        assertEquals(Set.of(FIRST), placement.homeless());
    }

    private void host(int node, RoleKind kind, boolean wanted, Set<ShardId> stranded) {
        shards.put(node, new ArrayList<>());
        reports.put(node, new HostReport(
                Set.of(new HostReport.Ready(new InstanceKey("shop", "cart", node), kind, wanted)), Set.of(), stranded));
    }

    private void settle() {
        for (ShardId id : placement.toMove(Set.of())) {
            shards.values().forEach(held -> held.remove(id));
            shards.get(placement.home(id).orElseThrow()).add(id);
        }
        assertEquals(Set.of(), placement.toMove(Set.of()));
    }
}
