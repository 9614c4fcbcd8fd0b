package io.lazuli.fabric.controller;

import static io.lazuli.fabric.api.Samples.computeNode;
import static io.lazuli.fabric.api.Samples.deployed;
import static io.lazuli.fabric.api.Samples.key;
import static io.lazuli.fabric.api.Samples.node;
import static io.lazuli.fabric.api.Samples.report;
import static io.lazuli.fabric.api.Samples.role;
import static io.lazuli.fabric.api.Samples.status;
import static io.lazuli.fabric.api.Samples.webRole;
import static io.lazuli.spec.instance.InstanceState.READY;
import static io.lazuli.spec.instance.InstanceState.STARTING;
import static io.lazuli.spec.instance.InstanceState.STOPPING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EvacuationTest {

    private final Fleet fleet = new Fleet();

    @BeforeEach
    void theFirstOfTwoNodesRunsAWebInstanceAndAWorker() {
        fleet.update(deployed("shop", webRole("web", 1), role("worker", 1)));
        fleet.nodes(List.of(computeNode(1), computeNode(2)));
        fleet.report(report(1, 1, web(READY), worker(READY)));
        fleet.report(report(2, 1));
        fleet.adopt();
        assertAssigned("[web, worker] []");
    }

    @Test
    void aWebInstanceServesUntilItsSuccessorIsReadyAndAWorkerStopsFirst() {
        drain(web(READY), worker(READY));
        assertAssigned("[web] [web]");
        drain(web(READY), worker(STOPPING));
        fleet.report(report(2, 1, web(STARTING)));
        assertAssigned("[web] [web]");
        drain(web(READY));
        assertAssigned("[web] [web, worker]");
        fleet.report(report(2, 1, web(READY)));
        assertAssigned("[] [web, worker]");
    }

    @Test
    void nothingMovesBeforeTheNodeKnowsThatItIsDrained() {
        fleet.drained(Set.of(node(1)));
        assertAssigned("[web, worker] []");
    }

    @Test
    void bothCopiesOfAMovingWebInstanceAreShown() {
        drain(web(READY));
        fleet.replan();
        assertEquals(List.of("node-2 STARTING", "node-1 STOPPING"), fleet.instanceInfos(Optional.empty()).stream()
                .filter(info -> info.key().role().equals("web")).map(info -> info.node().orElseThrow() + " " + info.phase())
                .toList());
    }

    @Test
    void aResumeInTheMiddleLeavesNoGapAndNoSecondWorker() {
        drain(web(READY), worker(STOPPING));
        fleet.replan();
        fleet.drained(Set.of());
        assertAssigned("[web, worker] [web]");
    }

    @Test
    void aNewControllerFinishesTheMove() {
        drain(web(READY));
        fleet.report(report(2, 1, web(STARTING), worker(READY)));
        fleet.adopt();
        assertAssigned("[web] [web, worker]");
    }

    @Test
    void whatHasNoOtherPlaceStaysOnADrainedNodeButNotOnOneThatStops() {
        fleet.nodes(List.of(computeNode(1)));
        assertTrue(fleet.isNeeded(node(1)));
        drain(web(READY), worker(READY));
        assertAssigned("[web, worker]");
        fleet.report(new NodeReport(node(1), "domain-1", 1, 64, List.of(web(READY)), true, true));
        assertAssigned("[]");
        assertTrue(fleet.webRoles().getFirst().problem().contains("drained or stopping"));
    }

    @Test
    void theOldCopyStaysWhenTheNodeOfItsSuccessorDies() {
        drain(web(READY));
        fleet.replan();
        fleet.nodes(List.of(computeNode(1)));
        assertAssigned("[web]");
    }

    private void drain(InstanceStatus... running) {
        fleet.drained(Set.of(node(1)));
        fleet.report(new NodeReport(node(1), "domain-1", 1, 64, List.of(running), true, false));
    }

    private void assertAssigned(String rolesByNode) {
        assertEquals(rolesByNode, fleet.replan().assignments().values().stream()
                .map(specs -> specs.stream().map(spec -> spec.key().role()).toList().toString())
                .collect(Collectors.joining(" ")));
    }

    private static InstanceStatus web(InstanceState state) {
        return new InstanceStatus(key("shop/web/0"), 1, state, 0, 0, "", 1, 20_000);
    }

    private static InstanceStatus worker(InstanceState state) {
        return status("shop/worker/0", 1, state, 0);
    }
}
