package io.lazuli.storage.chunk.replication;

import static io.lazuli.storage.chunk.placement.LetterTables.node;
import static io.lazuli.storage.chunk.placement.LetterTables.nodes;
import static io.lazuli.storage.chunk.placement.LetterTables.table;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.store.LeaderBoard.Replicas;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WritePlanTest {

    @Test
    void anAcknowledgementTakesTheOnlyNodeOrTwoAndFromFiveNodesOnThree() {
        assertEquals(1, plan("a", "a1", "a").required());
        assertEquals(2, plan("ab", "a1 b2", "a").required());
        assertEquals(2, plan("abc", "a1 b2 c3 d4", "abcd").required());
        assertEquals(3, plan("abc", "a1 b2 c3 d4 e5", "abc").required());
    }

    @Test
    void nodesCountFromTheirArrivalUntilTheirRepair() {
        assertEquals(2, plan("a", "a1", "ab").required());
        assertEquals(3, plan("abc", "a1 b2 c3", "abcde").required());
        assertEquals(3, plan("abc", "a1 b2 c3 d4LOST e5LOST", "abc").required());
        assertEquals(3, WritePlan.withoutTable(1, cloud("abc", "abcde")).orElseThrow().required());
    }

    @Test
    void aNodeThatLeavesGetsNothing() {
        WritePlan plan = plan("a", "a1 b2DISPENSABLE", "ab");

        assertEquals(nodes("a"), plan.candidates());
        assertEquals(1, plan.required());
    }

    @Test
    void aNodeOfTheSameFaultDomainTakesThePlaceOfAHolder() {
        WriteVotes votes = new WriteVotes();
        votes.place(plan("abc", "a1 b2 c3 d1 e2 f3", "abcdef"));

        assertEquals(nodes("abc"), votes.toAsk(node -> false, node -> false));
        assertEquals(nodes("bcd"), votes.toAsk(node('a')::equals, node -> false));
        assertEquals(nodes("ace"), votes.toAsk(node -> false, node('b')::equals));
    }

    private static WritePlan plan(String holders, String members, String present) {
        return WritePlan.ofSlot(table(holders, members), 0, cloud(present, holders));
    }

    private static StorageNodes cloud(String present, String voters) {
        SortedMap<NodeId, StorageNodes.Site> sites = new TreeMap<>();
        nodes(present).forEach(node -> sites.put(node, new StorageNodes.Site("127.0.0.1", 1, true)));
        return new StorageNodes(sites, Map.of(0, new Replicas(0, 1, voters.length(), nodes(voters))));
    }
}
