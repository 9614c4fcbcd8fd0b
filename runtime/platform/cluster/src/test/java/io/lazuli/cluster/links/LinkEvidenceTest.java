package io.lazuli.cluster.links;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.monitor.Links;
import io.lazuli.cluster.links.LinkReport.Contact;
import io.lazuli.cluster.links.LinkReport.Fault;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The nodes n1 and n2 seem to be missing, and n3 is well. Their addresses are their numbers. */
class LinkEvidenceTest {

    private static final List<String> CLUSTER = List.of("cluster");
    private static final List<String> NONE = List.of();

    private Map<String, String> leadersByFollower = Map.of();
    private List<Fault> remembered = List.of();

    @Test
    void twoNodesThatOnlyAThirdHearsHaveABrokenLink() {
        assertEquals(new Links(
                        List.of(new Links.Broken(
                                "n1", "n2", true, "n1 and n2 cannot reach each other (no answer at the port cluster)")),
                        Map.of("n1", List.of("n3"), "n2", List.of("n3")), List.of(0)),
                judge(report("2", dropped("1")), report("1", dropped("2")), third()));
    }

    @Test
    void aOneWayFaultIsNotBlamedOnTheNodeThatOnlyMissesItsAnswers() {
        assertEquals(List.of("n2 cannot reach n1 (refused at the port cluster), though n1 can connect to n2"),
                problems(report("1", mute("2")), report("2", refused("1")), third()));
    }

    @Test
    void connectionsThatCarryNoMessagesAreABrokenLink() {
        assertEquals(List.of("n1 and n2 cannot reach each other (messages get no answer)"),
                problems(report("1", mute("2")), report("2", mute("1")), third()));
    }

    @Test
    void nothingIsClaimedOfTheWayBackFromAnOlderNode() {
        assertEquals(List.of("n1 cannot reach n2 (refused at the port cluster)"), problems(report("1", refused("2")), third()));
    }

    @Test
    void anEndedOrFrozenNodeIsNotHeardAndHasNoBrokenLink() {
        for (Contact dead : List.of(refused("2"), dropped("2"), mute("2"))) {
            assertEquals(Links.NONE, judge(report("1", dead), report("3", dead)));
        }
    }

    @Test
    void aStartingNodeIsHeardOnItsRaftPortAndHasNoBrokenLink() {
        Contact starting = new Contact("2", "", false, true, List.of("raft"), CLUSTER, NONE);
        assertEquals(new Links(List.of(), Map.of("n2", List.of("n3")), List.of()), judge(report("3", starting)));
    }

    @Test
    void aLeaderWitnessesItsFollowersOnlyIfItGivesNoReport() {
        leadersByFollower = Map.of("2", "3");
        assertEquals(Map.of("n2", List.of("n3")), judge(report("1", dropped("2"))).heardBy());
        assertEquals(Links.NONE, judge(report("1", dropped("2")), report("3", dropped("2"))));
    }

    @Test
    void aFaultOfOneRoundIsNotConfirmed() {
        assertEquals(List.of(), evidence(report("1", refused("2")), third()).faultsConfirmedBy(List.of()));
    }

    @Test
    void aFaultIsRememberedWhileTheDownedNodeStartsButNotAfterItsRepair() {
        remembered = evidence(report("1", dropped("2")), third()).faults();
        Links meanwhile = judge(report("1", dropped("2")), report("3", answers("1"), refused("2")));
        assertEquals(List.of("n3"), meanwhile.heardBy().get("n2"));
        assertEquals(1, meanwhile.broken().size());
        assertEquals(NONE, problems(report("1", answers("2")), third()));
    }

    @Test
    void aThirdNodeAlsoTriesTheEndThatSeemsWell() {
        SurveyScope scope = new SurveyScope(List.of("2"), List.of("1", "3", "4", "5"), Map.of(), Map.of());
        assertEquals(List.of("2", "1", "4", "5"), scope.targetsOf("3", "1"));
        assertEquals(List.of("2"), scope.targetsOf("5", "1"));
    }

    private List<String> problems(LinkReport... reports) {
        return judge(reports).broken().stream().map(Links.Broken::problem).toList();
    }

    private Links judge(LinkReport... reports) {
        return evidence(reports).judge(evidence(reports).faults());
    }

    private LinkEvidence evidence(LinkReport... reports) {
        return new LinkEvidence(
                new SurveyScope(List.of("1", "2"), List.of("3"), Map.of("1", "n1", "2", "n2", "3", "n3"), leadersByFollower),
                List.of(reports));
    }

    private LinkReport third() {
        return report("3", answers("1"), answers("2"));
    }

    private LinkReport report(String address, Contact... contacts) {
        return new LinkReport("n" + address, address, "", List.of(contacts), List.of(0), remembered);
    }

    private static Contact answers(String address) {
        return new Contact(address, "", true, false, CLUSTER, NONE, NONE);
    }

    private static Contact mute(String address) {
        return new Contact(address, "", false, false, CLUSTER, NONE, NONE);
    }

    private static Contact refused(String address) {
        return new Contact(address, "", false, false, NONE, CLUSTER, NONE);
    }

    private static Contact dropped(String address) {
        return new Contact(address, "", false, false, NONE, NONE, CLUSTER);
    }
}
