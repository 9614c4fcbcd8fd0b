package io.lazuli.fabric.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.spec.instance.Tenancy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProjectReservesTest {

    private final Map<String, DeploymentState> deployments = new HashMap<>();
    private final Map<String, Integer> routes = new HashMap<>();
    private final ProjectReserves reserves =
            new ProjectReserves(8, name -> deployments.getOrDefault(name, DeploymentState.absent(name)));
    private List<String> created = List.of("a", "b");

    @Test
    void deploysThatAreUnderWayLeaveTheOtherProjectItsShare() {
        assertEquals(6, admittedOf(10, "a"));
        assertTrue(refusal("a9", "a", 0).contains("would have 7 deployments"));
        assertEquals("", refusal("a0", "a", 0));
        assertEquals(2, admittedOf(2, "b"));
    }

    @Test
    void theNameOfAFailedDeployCountsUntilItIsForgotten() {
        admittedOf(6, "a");
        reserves.onSettled(DeploymentState.absent("a0"));
        assertTrue(refusal("next", "a", 0).contains("other projects"));
        reserves.release("a0"::equals);
        assertEquals("", refusal("next", "a", 0));
    }

    @Test
    void theOnlyProjectMeetsNoReserveUntilDefaultOwnsADeployment() {
        created = List.of("a");
        assertEquals("", refusal("wide", "a", RouteClaims.MAX_ROUTES));
        exists("site", "default", 1);
        assertTrue(refusal("wide", "a", 1_501).contains("room for only 1500"));
    }

    @Test
    void aProjectAboveItsShareKeepsAndUpdatesWhatItHasButDoesNotGrow() {
        IntStream.range(0, 7).forEach(number -> exists("a" + number, "a", 260));
        assertEquals("", refusal("a0", "a", 260));
        assertTrue(refusal("a0", "a", 261).contains("web roles and routes"));
        assertEquals("", refusal("site", "b", 180));
    }

    @Test
    void aMoveCannotTakeTheReserveAndARestoreCan() {
        IntStream.range(0, 6).forEach(number -> exists("a" + number, "a", 0));
        exists("moved", "b", 0);
        assertTrue(refusal("moved", "a", 0).contains("other projects"));
        assertEquals("", refusal("restored", "", 1_900));
    }

    private long admittedOf(int deploys, String project) {
        return IntStream.range(0, deploys).filter(number -> refusal(project + number, project, 0).isEmpty()).count();
    }

    private void exists(String name, String project, int size) {
        deployments.put(name,
                Samples.deployed(name).apply(new DeploymentEvent.TenancyChanged(new Tenancy(project, "", false), 0)));
        routes.put(name, size);
    }

    private String refusal(String name, String project, int size) {
        ProjectReserves.Request request = new ProjectReserves.Request(name, project, created, routes.getOrDefault(name, 0), size);
        Optional<ControllerReply.Refused> refusal = reserves.refusal(request, deployments.keySet(), routes);
        if (refusal.isEmpty()) {
            reserves.onAdmitted(request);
        }
        return refusal.map(ControllerReply.Refused::message).orElse("");
    }
}
