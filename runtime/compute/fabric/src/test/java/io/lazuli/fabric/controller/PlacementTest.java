package io.lazuli.fabric.controller;

import static io.lazuli.fabric.api.Samples.computeNode;
import static io.lazuli.fabric.api.Samples.key;
import static io.lazuli.fabric.api.Samples.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.controller.ComputeNode.Presence;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PlacementTest {

    @Test
    void sandboxedInstancesLeaveAndAvoidNodesWithoutASandbox() {
        InstanceKey boxed = InstanceKey.parse("boxed/web/0");
        InstanceKey plain = InstanceKey.parse("plain/web/0");
        TreeSet<InstanceKey> desired = new TreeSet<>(Set.of(boxed, plain));
        ComputeNode unable = new ComputeNode(node(1), "a", Presence.AVAILABLE, 64, "no bwrap");
        ComputeNode able = new ComputeNode(node(2), "b", Presence.AVAILABLE, 64);
        Map<InstanceKey, NodeId> before = Map.of(boxed, node(1), plain, node(1));

        assertEquals(Map.of(boxed, node(2), plain, node(1)),
                Placement.place(desired, Set.of(boxed), before, List.of(unable, able)).placed());
        assertEquals(Map.of(boxed, "no node can run a sandbox; node-1: no bwrap"),
                Placement.place(desired, Set.of(boxed), before, List.of(unable)).unplaced());
    }

    @Test
    void oneInstanceGoesToEachNodeBeforeAnyGetsASecond() {
        Map<NodeId, Long> perNode = perNode(place(instances("words/counter", 4), List.of(computeNode(1), computeNode(2), computeNode(3))));
        assertEquals(Map.of(node(1), 2L, node(2), 1L, node(3), 1L), perNode);
    }

    @Test
    void faultDomainsAreFilledEvenlyEvenIfTheyDifferInSize() {
        List<ComputeNode> nodes = List.of(
                computeNode(1, "rack-a", 64), computeNode(2, "rack-a", 64), computeNode(3, "rack-a", 64), computeNode(4, "rack-b", 64));
        Map<NodeId, Long> perNode = perNode(place(instances("words/counter", 6), nodes));
        assertEquals(Map.of(node(1), 1L, node(2), 1L, node(3), 1L, node(4), 3L), perNode);
    }

    @Test
    void rolesAreSpreadEachByItself() {
        SortedSet<InstanceKey> keys = instances("words/counter", 3);
        keys.addAll(instances("words/feeder", 3));
        Map<InstanceKey, NodeId> placed = place(keys, List.of(computeNode(1), computeNode(2), computeNode(3))).placed();
        for (String role : List.of("counter", "feeder")) {
            assertEquals(3, placed.entrySet().stream().filter(e -> e.getKey().role().equals(role)).map(Map.Entry::getValue).distinct().count());
        }
    }

    @Test
    void singleInstancesOfManyRolesDoNotPileUpOnOneNode() {
        SortedSet<InstanceKey> keys = new TreeSet<>();
        for (int i = 0; i < 9; i++) {
            keys.add(key("words/role" + i + "/0"));
        }
        assertEquals(Map.of(node(1), 3L, node(2), 3L, node(3), 3L),
                perNode(place(keys, List.of(computeNode(1), computeNode(2), computeNode(3)))));
    }

    @Test
    void whatRunsStaysWhenNodesJoin() {
        Map<InstanceKey, NodeId> kept = Map.of(
                key("words/counter/0"), node(1), key("words/counter/1"), node(1), key("words/counter/2"), node(1));
        Placement.Result result = Placement.place(instances("words/counter", 3), kept, List.of(computeNode(1), computeNode(2)));
        assertEquals(kept, result.placed());
    }

    @Test
    void newInstancesMakeUpForTheUnevennessOfTheOld() {
        Map<InstanceKey, NodeId> kept = Map.of(key("words/counter/0"), node(1), key("words/counter/1"), node(1));
        Placement.Result result = Placement.place(instances("words/counter", 4), kept, List.of(computeNode(1), computeNode(2)));
        assertEquals(Map.of(node(1), 2L, node(2), 2L), perNode(result));
    }

    @Test
    void aFullNodeGetsNothingAndWhatFindsNoRoomIsNamedWithTheReason() {
        List<ComputeNode> nodes = List.of(computeNode(1, "a", 1), computeNode(2, "b", 2));
        Placement.Result result = place(instances("words/counter", 4), nodes);
        assertEquals(Map.of(node(1), 1L, node(2), 2L), perNode(result));
        assertEquals(Map.of(key("words/counter/3"),
                "no node has room: the compute nodes that are up (2) run 3 instances, which is their limit; add a node or scale down"),
                result.unplaced());
    }

    @Test
    void nodesThatDoNotAnswerOrLeaveGetNothingNew() {
        List<ComputeNode> nodes = List.of(
                new ComputeNode(node(1), "a", Presence.UNREACHABLE, 64), new ComputeNode(node(2), "b", Presence.LEAVING, 64));
        Placement.Result result = place(instances("words/counter", 1), nodes);
        assertTrue(result.placed().isEmpty());
        assertEquals(Map.of(key("words/counter/0"), "no node with the role 'compute' is up"), result.unplaced());
    }

    @Test
    void theOrderInWhichNodesAreNamedDoesNotMatter() {
        List<ComputeNode> nodes = new ArrayList<>(List.of(computeNode(1), computeNode(2), computeNode(3)));
        Map<InstanceKey, NodeId> placed = place(instances("words/counter", 5), nodes).placed();
        Collections.reverse(nodes);
        assertEquals(placed, place(instances("words/counter", 5), nodes).placed());
    }

    private static Placement.Result place(SortedSet<InstanceKey> desired, List<ComputeNode> nodes) {
        return Placement.place(desired, Map.of(), nodes);
    }

    private static SortedSet<InstanceKey> instances(String role, int count) {
        SortedSet<InstanceKey> keys = new TreeSet<>();
        for (int index = 0; index < count; index++) {
            keys.add(key(role + "/" + index));
        }
        return keys;
    }

    private static Map<NodeId, Long> perNode(Placement.Result result) {
        return result.placed().values().stream().collect(Collectors.groupingBy(node -> node, TreeMap::new, Collectors.counting()));
    }
}
