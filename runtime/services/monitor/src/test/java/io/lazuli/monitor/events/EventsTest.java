package io.lazuli.monitor.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.Resource;
import io.lazuli.cluster.CloudView.NodeStatus;
import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.FabricService.InstancePhase;
import io.lazuli.fabric.api.FabricService.RoleInfo;
import io.lazuli.fabric.api.HistoryEntry.Cause;
import io.lazuli.fabric.api.HistoryEntry.Outcome;
import io.lazuli.monitor.events.EventLog.Event;
import io.lazuli.monitor.events.Picture.FailedRun;
import io.lazuli.monitor.events.Picture.Past;
import io.lazuli.monitor.events.Picture.Version;
import io.lazuli.monitor.events.Survey.Members;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** From surveys of the cloud to its events. */
class EventsTest {

    private static final Version FIRST = new Version(1, Cause.DEPLOY, Outcome.SUCCEEDED, "");

    private Picture picture = Picture.EMPTY;
    private Set<String> lastWarningKeys = Set.of();
    private long nowMillis = 1_000_000;
    private Function<Resource, Optional<String>> owners = any -> Optional.of(Resource.DEFAULT_PROJECT);

    @Test
    void aNodeJoinsIsLostReturnsAndRestarts() {
        assertEquals("joined a", nodes(node("a", "up", 1)));
        assertEquals("", nodes(node("a", "up", 1)));
        assertEquals("lost a", nodes(node("a", "unreachable", 1)));
        assertEquals("returned a", nodes(node("a", "up", 1)));
        assertEquals("lost a", nodes());
        assertEquals("", nodes(node("a", "joining", 2)));
        assertEquals("restarted a", nodes(node("a", "up", 2)));
    }

    @Test
    void aNodeThatLeftBetweenTwoSurveysIsNotLost() {
        nodes(node("a", "up", 1));

        assertEquals("left a", members(new Members(List.of(node("a", "down", 1)), List.of(), Set.of("a"), false)));
        assertEquals("", nodes(node("a", "down", 1)));
    }

    @Test
    void whileTheCloudStartsAbsentNodesAndProblemsAreNoNews() {
        nodes(node("a", "up", 1), node("b", "up", 1));
        Members starting = new Members(List.of(node("a", "up", 2)), List.of("group 0 has 1 of 3 copies"), Set.of(), true);

        assertEquals("restarted a", members(starting));
        assertEquals("", members(starting));
        assertEquals("lost b", nodes(node("a", "up", 2)));
    }

    @Test
    void aWarningIsRaisedOnceWhenItLastsAndClearedOnlyByItsNode() {
        nodes(node("a", "up", 1));

        assertEquals("", nodes(node("a", "up", 1, "passing")));
        assertEquals("", nodes(node("a", "up", 1, "the clock is 70 s ahead")));
        assertEquals("raised a", nodes(node("a", "up", 1, "the clock is 71 s ahead")));
        assertEquals("", nodes(node("a", "up", 1, "the clock is 72 s ahead")));
        assertEquals("lost a", nodes(node("a", "down", 1)));
        assertEquals("restarted a, cleared a", nodes(node("a", "up", 2)));
    }

    @Test
    void partsThatDoNotAnswerChangeNothing() {
        nodes(node("a", "up", 1));
        shop(1, 2, false, new Past(List.of(FIRST), List.of()));
        accounts(Map.of("photos", 5L));
        Picture before = picture;

        look(new Survey(Optional.empty(), Optional.empty(), Map.of(), Optional.empty(), Optional.empty()));

        assertEquals(before, picture);
    }

    @Test
    void theLifeOfADeploymentIsTold() {
        Version second = new Version(2, Cause.SET, Outcome.SUCCEEDED, "");
        Past back = new Past(List.of(FIRST, second, new Version(3, Cause.ROLLBACK, Outcome.SUCCEEDED, "")), List.of());

        assertEquals("created shop", shop(1, 2, false, new Past(List.of(FIRST), List.of())));
        assertEquals("scaled shop", shop(1, 3, false, new Past(List.of(FIRST), List.of())));
        assertEquals("updating shop",
                shop(1, 3, false, new Past(List.of(FIRST, new Version(2, Cause.SET, Outcome.RUNNING, "")), List.of())));
        assertEquals("updated shop, rolled-back shop", shop(1, 3, false, back));
        assertEquals("stopped shop", shop(1, 0, true, back));
        assertEquals("removed shop, created shop", shop(2, 1, false, Past.NONE));
        assertEquals("removed shop",
                look(new Survey(Optional.empty(), Optional.of(List.of()), Map.of(), Optional.empty(), Optional.empty())));
    }

    @Test
    void eachFailedRunIsToldOnce() {
        FailedRun run = new FailedRun("report", 7, 10, "exit code 2");
        shop(1, 1, false, Past.NONE);

        assertEquals("failed shop", shop(1, 1, false, new Past(List.of(), List.of(run))));
        assertEquals("failed shop", shop(1, 1, false, new Past(List.of(), List.of(run, new FailedRun("report", 5, 20, "")))));
    }

    @Test
    void anInstanceThatKeepsCrashingIsOneFailure() {
        shop(1, 1, false, Past.NONE);

        assertEquals("", instance(InstancePhase.READY, 0, 0));
        assertEquals("failed shop", instance(InstancePhase.READY, 1, 0));
        assertEquals("", instance(InstancePhase.CYCLING, 2, 0));
        assertEquals("", instance(InstancePhase.READY, 3, 0));
        assertEquals("recovered shop", instance(InstancePhase.READY, 3, Survey.RECOVERY_MILLIS));
        assertEquals("", instance(InstancePhase.STOPPING, 3, 0));
    }

    @Test
    void aFloodIsCutButKeepsItsErrors() {
        nodes(node("a", "up", 1));
        Map<String, Long> many = new HashMap<>();
        for (long i = 1; i <= 3 * Changes.MAX_EVENTS; i++) {
            many.put("account" + i, i);
        }

        List<String> told = List.of(look(new Survey(Optional.of(new Members(List.of(), List.of(), Set.of(), false)),
                Optional.empty(), Map.of(), Optional.empty(), Optional.of(Map.copyOf(many)))).split(", "));

        assertEquals(Changes.MAX_EVENTS + 1, told.size());
        assertEquals(List.of("lost a", "omitted "), told.subList(Changes.MAX_EVENTS - 1, told.size()));
        many.remove("account1");
        assertEquals("deleted account1", accounts(many));
    }

    @Test
    void anEventKeepsTheProjectThatItHappenedIn() {
        owners = any -> Optional.of("red");
        assertEquals("created shop in red", shop(1, 1, false, Past.NONE));
        assertEquals("failed shop in red", instance(InstancePhase.CYCLING, 1, 0));
        assertEquals("created photos in red", accounts(Map.of("photos", 5L)));

        owners = any -> Optional.of("blue");
        assertEquals("removed shop in red, created shop in blue, moved photos in blue", shop(2, 1, false, Past.NONE));

        owners = any -> Optional.empty();
        assertEquals("deleted photos in blue", accounts(Map.of()));
    }

    @Test
    void whatHasNoKnownProjectYetIsToldLater() {
        owners = any -> Optional.empty();
        assertEquals("", shop(1, 1, false, Past.NONE));
        assertEquals("", instance(InstancePhase.CYCLING, 1, 0));

        owners = any -> Optional.of("red");
        assertEquals("created shop in red", shop(1, 1, false, Past.NONE));

        owners = any -> Optional.empty();
        assertEquals("", shop(1, 2, false, Past.NONE));

        owners = any -> Optional.of("red");
        assertEquals("scaled shop in red", shop(1, 2, false, Past.NONE));
    }

    private String look(Survey survey) {
        nowMillis += 5_000;
        Picture after = survey.applyTo(picture, lastWarningKeys, nowMillis).ownedBy(owners, picture);
        List<Event> events = Changes.between(picture, after, survey.decisions(), nowMillis);
        picture = after;
        lastWarningKeys = survey.warningKeys();
        return String.join(", ", events.stream().map(event ->
                event.action() + " " + event.subject() + (event.project() == null ? "" : " in " + event.project())).toList());
    }

    private String members(Members members) {
        return look(new Survey(Optional.of(members), Optional.empty(), Map.of(), Optional.empty(), Optional.empty()));
    }

    private String nodes(NodeStatus... nodes) {
        return members(new Members(List.of(nodes), List.of(), Set.of(), false));
    }

    private String accounts(Map<String, Long> accounts) {
        return look(new Survey(Optional.empty(), Optional.empty(), Map.of(), Optional.empty(),
                Optional.of(Map.copyOf(accounts))));
    }

    private String shop(long createdAtMillis, int count, boolean stopped, Past past) {
        DeploymentInfo shop = new DeploymentInfo(
                "shop", "digest", createdAtMillis, false, List.of(new RoleInfo("web", RoleKind.WEB, count, 0)), stopped,
                        List.of());
        return look(new Survey(Optional.empty(), Optional.of(List.of(shop)), Map.of("shop", past), Optional.empty(),
                Optional.empty()));
    }

    private String instance(InstancePhase phase, int restarts, long ageMillis) {
        InstanceInfo instance = new InstanceInfo(new InstanceKey("shop", "web", 0), Optional.of("a"), Optional.empty(), phase,
                restarts, nowMillis - ageMillis, restarts == 0 ? "" : "crash " + restarts);
        return look(new Survey(Optional.empty(), Optional.empty(), Map.of(), Optional.of(List.of(instance)), Optional.empty()));
    }

    private static NodeStatus node(String id, String state, long startedAtMillis, String... warnings) {
        return new NodeStatus(id, 1, state, Set.of("storage"), id, startedAtMillis, Map.of(), List.of(warnings));
    }
}
