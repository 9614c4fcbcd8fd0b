package io.lazuli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.monitor.Links;
import io.lazuli.cluster.CloudView.GroupStatus;
import io.lazuli.cluster.CloudView.NodeStatus;
import io.lazuli.cluster.CloudView.ReplicaStatus;
import io.lazuli.cluster.links.LinkSurvey;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What is wrong with the copies of the data is said in words. */
class CopyReportTest {

    @Test
    void nothingIsSaidOfAWholeCloudNorOfANodeWithoutCopies() {
        assertEquals(List.of(), report(List.of(up(1), up(2), up(3), down(4)), group(1, 1, 2, 3)));
        assertEquals(List.of(), report(List.of(up(1)), group(0, 1)));
    }

    @Test
    void aNodeThatIsGoneIsNamedWithWhatItMeansAndWhatToDo() {
        assertEquals(
                List.of(
                        "node-3 is gone, with its copies of group 1; the other nodes serve them. "
                                + "Start node-3 again, or, if its data are lost: lazuli node replace node-3",
                        "group 1 has 2 of 3 copies: one more failure stops writes of group 1. "
                                + "Start node-3 again, or, if its data are lost: lazuli node replace node-3"),
                report(List.of(up(1), up(2), down(3)), group(1, 1, 2, -3)));
    }

    @Test
    void aNewGroupWithoutALeaderIsNotBlamedOnNodesThatAreDown() {
        GroupStatus electing = new GroupStatus(1, Optional.empty(), 1, 1, group(1, 1, 2).replicas());
        List<GroupStatus> groups = List.of(group(0, 1, 2), electing);

        assertEquals("group 1 has no leader yet, as is usual for some seconds after a node has joined or started. "
                        + "All nodes run; if it stays so, run 'lazuli doctor'",
                new CopyReport(List.of(up(1), up(2)), groups, Set.of()).problem(electing).orElseThrow());
        assertEquals("group 1 has no leader, so its data can be neither read nor written. "
                        + "Start the nodes that are down; most of its copies have to be there",
                new CopyReport(List.of(up(1), down(2)), groups, Set.of()).problem(electing).orElseThrow());
    }

    @Test
    void aGroupOfFiveBearsAnotherFailure() {
        assertEquals(
                "group 0 has 4 of 5 copies: writes of group 0 go on after 1 more failure. "
                        + "Start node-5 again, or, if its data are lost: lazuli node replace node-5",
                report(List.of(up(1), up(2), up(3), up(4), down(5)), group(0, 1, 2, 3, 4, -5)).getLast());
    }

    @Test
    void aCopyThatIsBeingMadeNeedsNobody() {
        assertEquals(
                List.of("group 1 has 2 of 3 copies: one more failure stops writes of group 1. "
                        + "The missing copy is being made; wait until it is there"),
                report(List.of(up(1), up(2), up(3)), group(1, 1, 2)));
    }

    @Test
    void aNodeThatWasGivenUpIsNotAskedFor() {
        List<String> problems = new CopyReport(
                List.of(up(1), up(2), down(3)), List.of(group(1, 1, 2, -3)), Set.of("host:3")).problems();
        assertEquals(2, problems.size(), problems::toString);
        problems.forEach(problem -> assertTrue(problem.contains("start another storage node"), problem));
        assertTrue(problems.getLast().startsWith("group 1 has 2 of 3 copies: one more failure"), problems::toString);
    }

    @Test
    void aNodeBehindABrokenLinkIsNotGoneAndItsGroupsAreNotCalledDead() {
        Links.Broken link = new Links.Broken("node-1", "node-3", true, "node-1 and node-3 cannot reach each other");
        Links links = new Links(List.of(link), Map.of("node-3", List.of("node-2")), List.of(1, 2));
        assertEquals(
                List.of(link.sentence(),
                        "group 1 has 2 of 3 copies: one more failure stops writes of group 1. Repair the broken link",
                        "group 2 has a leader that this node does not reach: requests for its data may fail here. "
                                + "Repair the broken link"),
                new CopyReport(List.of(up(1), up(2)),
                        List.of(group(1, 1, 2, -3), new GroupStatus(2, Optional.empty(), 0, 0, List.of())), Set.of(),
                        new LinkSurvey.Result(links, Map.of("host:3", "node-3"))).problems());
    }

    @Test
    void linksAreTriedOnlyWhileSomethingIsMissing() {
        assertEquals(Optional.empty(), Suspects.of(List.of(up(1), up(2), up(3)), List.of(group(0, 1, 2, 3)), ""));
        assertEquals(List.of("member:3"),
                Suspects.of(List.of(up(1), up(2), down(3)), List.of(group(0, 1, 2, -3)), "").orElseThrow().suspects());
    }

    private static List<String> report(List<NodeStatus> nodes, GroupStatus group) {
        return new CopyReport(nodes, List.of(group), Set.of()).problems();
    }

    private static NodeStatus up(int number) {
        return node(number, "up");
    }

    private static NodeStatus down(int number) {
        return node(number, "down");
    }

    private static NodeStatus node(int number, String state) {
        return new NodeStatus("node-" + number, 0, state, Set.of("storage"), "", 0,
                Map.of("raft", "host:" + number, "cluster", "member:" + number), List.of());
    }

    /** @param voters numbers of their nodes, negative if they are gone */
    private static GroupStatus group(int group, int... voters) {
        List<ReplicaStatus> replicas = Arrays.stream(voters)
                .mapToObj(voter -> new ReplicaStatus(voter > 0 ? "node-" + voter : "", "host:" + Math.abs(voter), voter > 0, 0))
                .toList();
        return new GroupStatus(group, Optional.of("node-1"), 1, 1, replicas);
    }
}
