package io.lazuli.entity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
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
    private final Map<ShardId, Integer> leaders = new HashMap<>();
    private final ShardPlacement<Integer> placement =
            new ShardPlacement<>(shards, reports::get, id -> Optional.ofNullable(leaders.get(id)));

    @Test
    void shardsThatAreSpreadGoToTheirLeadersButFollowNoElection() {
        spreadOver(3, 3);
        long away = leaders.keySet().stream().filter(id -> !shards.get(leaders.get(id)).contains(id)).count();
        assertTrue(away <= 2, away + " are elsewhere");
        leaders.replaceAll((id, leader) -> 0);
        assertEquals(Set.of(), placement.toMove(Set.of()));
    }

    @Test
    void shardsComeToRestEvenlyWhoeverLeads() {
        for (int leading = 1; leading <= 8; leading++) {
            shards.clear();
            spreadOver(7, leading);
            assertEquals(List.of(4, 4, 4, 5, 5, 5, 5), shards.values().stream().map(List::size).sorted().toList());
        }
    }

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

    /** The instances become Ready one by one. */
    private void spreadOver(int nodes, int leading) {
        ShardId.all("shop", "cart").forEach(id -> leaders.put(id, id.number() % leading));
        host(0, RoleKind.ENTITY, true, Set.of());
        shards.get(0).addAll(leaders.keySet());
        for (int node = 1; node < nodes; node++) {
            host(node, RoleKind.ENTITY, true, Set.of());
            for (int round = 0; round < 2 * nodes; round++) {
                move();
            }
            settle();
        }
    }

    private void settle() {
        move();
        assertEquals(Set.of(), placement.toMove(Set.of()));
    }

    private void move() {
        for (ShardId id : placement.toMove(Set.of())) {
            shards.values().forEach(held -> held.remove(id));
            shards.get(placement.home(id).orElseThrow()).add(id);
        }
    }
}
