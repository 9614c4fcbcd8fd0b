package io.lazuli.monitor.events;

import static io.lazuli.fabric.api.RoleScaling.Mode.FOLLOWING;
import static io.lazuli.fabric.api.RoleScaling.Mode.HELD;
import static io.lazuli.fabric.api.RoleScaling.Mode.PAUSED;
import static io.lazuli.fabric.api.RoleScaling.Mode.STOPPED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.FabricService.InstancePhase;
import io.lazuli.fabric.api.FabricService.RoleInfo;
import io.lazuli.fabric.api.RoleScaling;
import io.lazuli.fabric.api.RoleScaling.Mode;
import io.lazuli.fabric.api.ScaleDecision;
import io.lazuli.monitor.events.EventLog.Event;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.ScaleRule;
import io.lazuli.spec.web.TrafficState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Only the picture passes from one look to the next, as it does to the next recorder. */
class ScaleEventsTest {

    private final List<ScaleDecision> decisions = new ArrayList<>();
    private Picture picture = Picture.EMPTY;
    private long nowMillis = 1_000_000;
    private long createdAtMillis = 1;
    private Optional<String> owner = Optional.of("red");
    private int failing;
    private List<Event> last;

    @Test
    void eachDecisionIsToldOnceWithItsTimeAndItsNumbers() {
        decide(1, 0);
        assertEquals("created autoscaled", look(FOLLOWING, 0));
        ScaleDecision up = decide(0, 4);
        decide(4, 0);
        assertEquals("autoscaled autoscaled", look(FOLLOWING, 0), "although the count is the same");
        assertEquals(new Event(up.atMillis(), EventLog.Severity.INFO, EventLog.Kind.DEPLOYMENT, "autoscaled", "shop",
                "Role shop/web grew from 0 to 4 by its rule: 400 messages", "red"), last.getFirst());
        Picture before = picture;
        assertEquals("", look(FOLLOWING, 0));
        assertEquals(before, picture);
    }

    @Test
    void aRuleThatGoesAndComesBackRepeatsNothingButANewDeploymentBeginsAnew() {
        decide(1, 2);
        look(FOLLOWING, 2);
        assertEquals("", look(null, 2));
        assertEquals("", look(FOLLOWING, 2));
        createdAtMillis++;
        decisions.clear();
        decide(1, 3);
        assertEquals("removed created autoscaled", look(FOLLOWING, 3));
    }

    @Test
    void aDecisionWaitsUntilItsProjectIsKnown() {
        look(FOLLOWING, 1);
        decide(1, 2);
        owner = Optional.empty();
        assertEquals("", look(FOLLOWING, 2));
        owner = Optional.of("red");
        assertEquals("autoscaled", look(FOLLOWING, 2));
    }

    @Test
    void whatHaltsARuleFollowsItsDecisionsAndWhatResumesItComesFirst() {
        look(FOLLOWING, 1);
        decide(1, 4);
        assertEquals("autoscaled rule-paused scaled", look(PAUSED, 2));
        assertEquals("Role shop/web was scaled from 4 to 2", last.getLast().message());
        decide(2, 5);
        assertEquals("rule-resumed autoscaled", look(FOLLOWING, 5));
        assertEquals("held scaled", look(HELD, 0));
        decide(0, 1);
        assertEquals("released autoscaled", look(FOLLOWING, 1));
        decide(1, 2);
        assertEquals("autoscaled stopped", look(STOPPED, 0));
        decide(1, 3);
        assertEquals("started autoscaled", look(FOLLOWING, 3));
    }

    @Test
    void decisionsThatAreNoLongerKeptAreToldAsOneChange() {
        look(FOLLOWING, 1);
        IntStream.rangeClosed(1, RoleScaling.MAX_DECISIONS + 3).forEach(count -> decide(count, count + 1));
        assertEquals("scaled" + " autoscaled".repeat(RoleScaling.MAX_DECISIONS), look(FOLLOWING, RoleScaling.MAX_DECISIONS + 4));
        assertEquals("Role shop/web was scaled from 1 to 4", last.getFirst().message());
    }

    @Test
    void failingInstancesThatComeAndGoAreOneFailure() {
        look(FOLLOWING, 20);
        failing = 3;
        assertEquals("failed", look(FOLLOWING, 20));
        for (int count : List.of(20, 1, 12)) {
            failing = count;
            assertEquals("", look(FOLLOWING, 20));
        }
        failing = 0;
        assertEquals("recovered", look(FOLLOWING, 20));
    }

    private ScaleDecision decide(int from, int to) {
        decisions.add(new ScaleDecision(decisions.size() + 1, "web", from, to, to * 100 + " messages", ++nowMillis));
        return decisions.getLast();
    }

    /** @param mode null for a role without a rule */
    private String look(Mode mode, int count) {
        nowMillis += 5_000;
        List<ScaleDecision> kept = decisions.subList(Math.max(0, decisions.size() - RoleScaling.MAX_DECISIONS), decisions.size());
        RoleInfo web = new RoleInfo("web", RoleKind.WEB, count, 0, List.of(), "",
                Optional.ofNullable(mode).map(known -> new RoleScaling(ScaleRule.NONE, known, kept)));
        DeploymentInfo shop = new DeploymentInfo(
                "shop", "", createdAtMillis, false, List.of(web), mode == STOPPED, List.of(), "red", mode == HELD,
                TrafficState.LIVE);
        List<InstanceInfo> instances = IntStream.range(0, failing).mapToObj(index -> new InstanceInfo(
                new InstanceKey("shop", "web", index), Optional.empty(), Optional.empty(), InstancePhase.CYCLING, 1, 0, "crash"))
                .toList();
        Survey survey =
                new Survey(Optional.empty(), Optional.of(List.of(shop)), Map.of(), Optional.of(instances), Optional.empty());
        Picture after = survey.applyTo(picture, Set.of(), nowMillis).ownedBy(any -> owner, picture);
        last = Changes.between(picture, after, survey.decisions(), nowMillis);
        picture = after;
        return last.stream().map(Event::action).collect(Collectors.joining(" "));
    }
}
