package io.lazuli.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.cli.local.StartProgress.Failed;
import io.lazuli.cli.local.StartProgress.NodeState;
import io.lazuli.cli.local.StartProgress.State;
import io.lazuli.cli.local.StartProgress.Up;
import io.lazuli.cli.local.StartProgress.Verdict;
import io.lazuli.cli.local.StartProgress.Wait;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StartProgressTest {

    private static final long TIMEOUT_MILLIS = 120_000;
    private static final NodeState READY = new NodeState(State.READY, "");
    private static final NodeState STARTS = new NodeState(State.WAITS, "starting");
    private static final NodeState ENDED = new NodeState(State.ENDED, "node-3 ended");
    private static final NodeState TWO_COPIES = new NodeState(State.SERVES, "2 of 3 replicas");

    @Test
    void itIsUpWhenEveryNodeIsReady() {
        assertEquals(new Up(List.of()), judge(0, READY, READY, READY));
        assertEquals(new Wait(), judge(0, READY, STARTS, STARTS));
    }

    @Test
    void aUsualStartHasOneCalmLineAndASlowOneItsReasons() {
        Map<String, NodeState> nodes = Map.of("node-1", TWO_COPIES, "node-2", READY);
        assertEquals("starting 2 nodes", StartProgress.line(nodes, StartProgress.CALM_MILLIS - 1));
        assertEquals("waiting for node-1 (2 of 3 replicas)", StartProgress.line(nodes, StartProgress.CALM_MILLIS));
    }

    @Test
    void aMajorityIsEnoughForANodeThatEnded() {
        assertEquals(new Up(List.of("node-3 ended")), judge(0, READY, READY, ENDED));
        assertEquals(new Wait(), judge(0, READY, STARTS, ENDED));
        assertEquals(new Failed("node-3 ended\nnode-3 ended"), judge(0, ENDED, READY, ENDED));
    }

    @Test
    void aNodeThatIsLateIsWaitedForAWhile() {
        assertEquals(new Wait(), judge(StartProgress.STRAGGLER_MILLIS - 1, READY, READY, STARTS));
        assertEquals(new Up(List.of("node-3 is not ready: starting")),
                judge(StartProgress.STRAGGLER_MILLIS, READY, READY, STARTS));
    }

    @Test
    void missingCopiesAreWaitedForAMoment() {
        assertEquals(new Wait(), judge(StartProgress.COPIES_MILLIS - 1, TWO_COPIES, TWO_COPIES, TWO_COPIES));
        assertEquals(new Up(List.of("2 of 3 replicas")), judge(StartProgress.COPIES_MILLIS, TWO_COPIES, TWO_COPIES, TWO_COPIES));
    }

    @Test
    void withoutAMajorityTheStartFailsWithItsCauseWhenTheTimeIsOver() {
        NodeState waits = new NodeState(State.WAITS, "node-1 has no data; waiting for node-2 or node-3");
        Map<String, NodeState> nodes = nodes(waits, STARTS, STARTS);
        assertEquals(new Wait(), StartProgress.judge(nodes, Set.of(), 0, TIMEOUT_MILLIS, TIMEOUT_MILLIS));
        assertEquals(
                new Failed("not ready after 120 s: node-1 (" + waits.reason() + "); node-2, node-3 (starting)"),
                StartProgress.judge(nodes, Set.of(), 0, TIMEOUT_MILLIS + 1, TIMEOUT_MILLIS));
    }

    @Test
    void aNodeThatIsAddedHasToCome() {
        Set<String> added = Set.of("node-3");
        assertEquals(new Failed("node-3 ended"), StartProgress.judge(nodes(READY, READY, ENDED), added, 0, 0, TIMEOUT_MILLIS));
        assertEquals(
                new Failed("not ready after 120 s: node-3 (starting)"),
                StartProgress.judge(nodes(READY, READY, STARTS), added, TIMEOUT_MILLIS, TIMEOUT_MILLIS + 1, TIMEOUT_MILLIS));
        assertEquals(new Wait(), StartProgress.judge(
                nodes(TWO_COPIES, TWO_COPIES, TWO_COPIES), added,
                StartProgress.COPIES_MILLIS, StartProgress.COPIES_MILLIS, TIMEOUT_MILLIS));
    }

    private static Verdict judge(long servedMillis, NodeState one, NodeState two, NodeState three) {
        return StartProgress.judge(nodes(one, two, three), Set.of(), servedMillis, servedMillis, TIMEOUT_MILLIS);
    }

    private static Map<String, NodeState> nodes(NodeState one, NodeState two, NodeState three) {
        Map<String, NodeState> nodes = new LinkedHashMap<>();
        nodes.put("node-1", one);
        nodes.put("node-2", two);
        nodes.put("node-3", three);
        return nodes;
    }
}
