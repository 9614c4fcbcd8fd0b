package io.lazuli.storage.store.keeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.store.GroupRow;
import io.lazuli.storage.store.LeaderBoard;
import io.lazuli.storage.store.keeper.KeeperPlan.AddReplica;
import io.lazuli.storage.store.keeper.KeeperPlan.CreateGroup;
import io.lazuli.storage.store.keeper.KeeperPlan.MoveLeadership;
import io.lazuli.storage.store.keeper.KeeperPlan.OpenGroup;
import io.lazuli.storage.store.keeper.KeeperPlan.RemoveReplica;
import io.lazuli.storage.store.keeper.KeeperPlan.StorageMember;
import io.lazuli.storage.store.keeper.KeeperPlan.View;
import io.lazuli.storage.store.keeper.KeeperPlan.Waiting;
import io.lazuli.storage.store.raft.RaftGroup.PeerLag;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.RaftGroup.RaftStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a keeper does next, decided from what it sees. */
class KeeperPlanTest {

    private static final int MAX_GROUPS = 3;

    @Test
    void aLoneNodeHasNothingToDo() {
        assertEquals(List.of(), KeeperPlan.replicaSteps(view(members(1), List.of(led(0, 1)), Map.of(), Set.of())));
    }

    @Test
    void aGroupGrowsByOneReplicaAtATimeUpToThree() {
        assertEquals(List.of(new AddReplica(0, member(2))), KeeperPlan.replicaSteps(view(members(1, 2, 3, 4), List.of(led(0, 1)), null, Set.of())));
        assertEquals(List.of(new AddReplica(0, member(3))), KeeperPlan.replicaSteps(view(members(1, 2, 3, 4), List.of(led(0, 1, 2)), null, Set.of())));
        assertEquals(List.of(), KeeperPlan.replicaSteps(view(members(1, 2, 3, 4), List.of(led(0, 1, 2, 3)), null, Set.of())));
    }

    @Test
    void groupZeroHasFiveReplicasWhereThereAreFiveNodesAndGoesBackToThree() {
        RaftStatus three = led(0, 1, 2, 3);
        assertEquals(List.of(new AddReplica(0, member(4))), KeeperPlan.replicaSteps(view(members(1, 2, 3, 4, 5), List.of(three), null, Set.of())));
        RaftStatus five = led(0, 1, 2, 3, 4, 5);
        assertEquals(List.of(), KeeperPlan.replicaSteps(view(members(1, 2, 3, 4, 5), List.of(five), null, Set.of())));
        assertEquals(
                List.of(new RemoveReplica(0, peer(5))), KeeperPlan.replicaSteps(view(members(1, 2, 3, 4), List.of(five), null, Set.of(peer(5)))));
        assertEquals(
                List.of(new RemoveReplica(0, peer(2))),
                KeeperPlan.replicaSteps(view(members(1, 2, 3, 4), List.of(led(0, 1, 2, 3, 4)), null, Set.of())));
    }

    @Test
    void aReplicaTooManyStaysUntilAllOthersHaveAllRowsAndBytes() {
        View fetching = view(members(1, 2, 3, 4), List.of(led(0, 1, 2, 3, 4)), Set.of(), Map.of(
                1, Set.of(2, 3, 4), 2, Set.of(1, 3, 4), 3, Set.of(1, 2, 4)));
        // Only the one that lacks bytes could go.
        assertEquals(List.of(new RemoveReplica(0, peer(4))), KeeperPlan.replicaSteps(fetching));
        List<PeerLag> behind = List.of(
                new PeerLag(peer(1), 0, true), new PeerLag(peer(2), 0, true), new PeerLag(peer(3), 0, false), new PeerLag(peer(4), 5_000, true));
        assertEquals(List.of(), KeeperPlan.replicaSteps(view(members(1, 2, 3, 4), List.of(status(0, behind)), null, Set.of())));
    }

    @Test
    void aReplicaTooManyThatIsAwayGoesAtOnceIfAllOthersHaveAllRows() {
        RaftStatus fourth = status(0, List.of(
                new PeerLag(peer(1), 0, true), new PeerLag(peer(2), 0, true), new PeerLag(peer(3), 0, true), new PeerLag(peer(4), 9, false)));
        assertEquals(
                List.of(new RemoveReplica(0, peer(4))), KeeperPlan.replicaSteps(view(members(1, 2, 3), List.of(fourth), null, Set.of())));
        RaftStatus joining = status(0, List.of(
                new PeerLag(peer(1), 0, true), new PeerLag(peer(2), 0, false), new PeerLag(peer(3), 0, true), new PeerLag(peer(4), 5_000, true)));
        assertEquals(List.of(), KeeperPlan.replicaSteps(view(members(1, 3, 4), List.of(joining), null, Set.of())));
        RaftStatus three = status(0, List.of(new PeerLag(peer(1), 0, true), new PeerLag(peer(2), 0, true), new PeerLag(peer(3), 0, false)));
        assertEquals(List.of(), KeeperPlan.replicaSteps(view(members(1, 2), List.of(three), null, Set.of())), "no more than it should have");
    }

    @Test
    void aReplicaThatNoOtherNodeCanTakeGoesOnlyIfFewerCopiesWereAccepted() {
        View three = view(members(1, 2, 3), List.of(led(0, 1, 2, 3)), null, Set.of());
        assertEquals(List.of(), KeeperPlan.replicaSteps(leaving(three, Set.of())));
        assertEquals(List.of(new RemoveReplica(0, peer(3))), KeeperPlan.replicaSteps(leaving(three, Set.of("host:3"))));
        // Its place is not filled with itself.
        View two = view(members(1, 2, 3), List.of(led(0, 1, 2)), null, Set.of());
        assertEquals(List.of(), KeeperPlan.replicaSteps(leaving(two, Set.of("host:3"))));
        View dead = view(members(1, 2), List.of(led(0, 1, 2, 3)), null, Set.of(peer(3)));
        assertEquals(List.of(), KeeperPlan.replicaSteps(leaving(dead, Set.of())));
        assertEquals(List.of(new RemoveReplica(0, peer(3))), KeeperPlan.replicaSteps(leaving(dead, Set.of("host:3"))));
    }

    private static View leaving(View view, Set<String> dispensable) {
        KeeperPlan.Cloud cloud = new KeeperPlan.Cloud(
                Map.of(), 2, Set.of(), Set.of(), new CloudPlan(1, Set.of("host:3"), dispensable, Optional.empty()), Map.of());
        return new View(
                view.self(), view.members(), view.led(), view.leaderships(), view.groups(), view.lost(), view.emptied(), view.banned(), view.whole(),
                view.maxGroups(), cloud);
    }

    @Test
    void replicasAreSpreadOverFaultDomains() {
        List<StorageMember> members = List.of(
                new StorageMember(new NodeId("node-1"), peer(1), "rack-a"), new StorageMember(new NodeId("node-2"), peer(2), "rack-a"),
                new StorageMember(new NodeId("node-3"), peer(3), "rack-b"));
        assertEquals(List.of(new AddReplica(0, members.get(2))), KeeperPlan.replicaSteps(view(members, List.of(led(0, 1)), null, Set.of())));
    }

    @Test
    void groupsAreCreatedOnePerStorageNodeUpToTheMaximumByTheLeaderOfGroupZero() {
        assertEquals(
                List.of(new CreateGroup(1, List.of(peer(2), peer(3), peer(1))), new CreateGroup(2, List.of(peer(3), peer(1), peer(2)))),
                KeeperPlan.replicaSteps(view(members(1, 2, 3), List.of(led(0, 1, 2, 3)), Map.of(), Set.of())));
        assertEquals(
                List.of(new CreateGroup(1, List.of(peer(2), peer(1)))),
                KeeperPlan.replicaSteps(view(members(1, 2), List.of(led(0, 1, 2)), Map.of(), Set.of())));
        GroupRow one = new GroupRow(1, true, List.of(peer(1)));
        GroupRow two = new GroupRow(2, true, List.of(peer(1)));
        assertEquals(List.of(), KeeperPlan.replicaSteps(view(members(1, 2, 3, 4), List.of(led(0, 1, 2, 3)), Map.of(1, one, 2, two), Set.of())));
    }

    @Test
    void aGroupThatIsWrittenDownIsOpenedUntilAllHaveConfirmed() {
        GroupRow one = new GroupRow(1, false, List.of(peer(1), peer(2)));
        assertEquals(List.of(new OpenGroup(one)), KeeperPlan.replicaSteps(view(members(1, 2), List.of(led(0, 1, 2)), Map.of(1, one), Set.of())));
    }

    @Test
    void aLostReplicaIsReplacedByAnotherNodeAndOnlyThenRemoved() {
        assertEquals(List.of(), KeeperPlan.replicaSteps(view(members(1, 2), List.of(led(0, 1, 2, 3)), null, Set.of(peer(3)))));
        assertEquals(List.of(new AddReplica(0, member(4))), KeeperPlan.replicaSteps(view(members(1, 2, 4), List.of(led(0, 1, 2, 3)), null, Set.of(peer(3)))));
        assertEquals(
                List.of(new RemoveReplica(0, peer(3))),
                KeeperPlan.replicaSteps(view(members(1, 2, 4), List.of(led(0, 1, 2, 3, 4)), null, Set.of(peer(3)))));
    }

    @Test
    void aVoterWhoseDiskWasReplacedIsRemovedAndThenAddedAsANewOne() {
        View emptied = new View(
                peer(1), members(1, 2, 3), List.of(led(0, 1, 2, 3), led(1, 1, 2, 3)), new TreeMap<>(), Optional.empty(), Set.of(),
                Map.of(0, Set.of(peer(3))), Set.of(), Map.of(), MAX_GROUPS, cloud(3));
        assertEquals(List.of(new RemoveReplica(0, peer(3))), KeeperPlan.replicaSteps(emptied));
        assertEquals(List.of(new AddReplica(0, member(3))), KeeperPlan.replicaSteps(view(members(1, 2, 3), List.of(led(0, 1, 2)), null, Set.of())));
    }

    @Test
    void nobodyElseIsReplacedBeforeOneOfTheOthersHasAllBytes() {
        // Node 4 has replaced node 3 and still fetches, node 1 has lost something, and now node 2 is lost.
        RaftStatus group = led(0, 1, 2, 4);
        View fetching = view(members(1, 4, 5), List.of(group), Set.of(peer(2)), Map.of());
        assertEquals(List.of(), KeeperPlan.replicaSteps(fetching));
        assertEquals(List.of(new Waiting(0, peer(2), List.of(peer(1), peer(4)))), KeeperPlan.waiting(fetching));
        // It has all that node 2 had, but has not asked node 1.
        View partly = view(members(1, 4, 5), List.of(group), Set.of(peer(2)), Map.of(4, Set.of(2)));
        assertEquals(List.of(), KeeperPlan.replicaSteps(partly));
        View complete = view(members(1, 4, 5), List.of(group), Set.of(peer(2)), Map.of(4, Set.of(1)));
        assertEquals(List.of(new AddReplica(0, member(5))), KeeperPlan.replicaSteps(complete));
        assertEquals(List.of(), KeeperPlan.waiting(complete));
        // What was begun is ended: the lost one leaves, whatever anybody has by now.
        assertEquals(List.of(new RemoveReplica(0, peer(2))), KeeperPlan.replicaSteps(
                view(members(1, 4, 5), List.of(led(0, 1, 2, 4, 5)), Set.of(peer(2)), Map.of())));
    }

    @Test
    void aVoterThatCannotGetItsBytesHoldsUpNoReplacementIfAnotherHasAll() {
        assertEquals(List.of(new AddReplica(0, member(5))), KeeperPlan.replicaSteps(
                view(members(1, 4, 5), List.of(led(0, 1, 2, 4)), Set.of(peer(2)), Map.of(1, Set.of(3, 4)))));
    }

    @Test
    void aNewcomerThatDiesBeforeItHasAllBytesIsReplacedItself() {
        assertEquals(List.of(new AddReplica(0, member(5))), KeeperPlan.replicaSteps(
                view(members(1, 2, 5), List.of(led(0, 1, 2, 4)), Set.of(peer(4)), Map.of(1, Set.of(2), 2, Set.of(1)))));
    }

    @Test
    void whatAVoterSaidThatIsNotReachedDoesNotCount() {
        View away = view(members(1, 5), List.of(led(0, 1, 2, 4)), Set.of(peer(2)), Map.of(4, Set.of(1)));
        assertEquals(List.of(), KeeperPlan.replicaSteps(away));
        assertEquals(List.of(new Waiting(0, peer(2), List.of(peer(1), peer(4)))), KeeperPlan.waiting(away));
    }

    @Test
    void aGroupGrowsWhateverBytesThereAre() {
        assertEquals(List.of(new AddReplica(0, member(3))), KeeperPlan.replicaSteps(
                view(members(1, 2, 3), List.of(led(0, 1, 2)), Set.of(), Map.of())));
    }

    @Test
    void leadershipMovesFromTheNodeWithTwoMoreToTheOneWithFewest() {
        List<RaftStatus> led = List.of(led(0, 1, 2, 3), led(2, 1, 2, 3));
        assertEquals(Optional.of(new MoveLeadership(2, peer(3))), KeeperPlan.leadershipStep(view(members(1, 2, 3), led, null, Set.of(), 2, 1, 0)));
        assertEquals(Optional.empty(), KeeperPlan.leadershipStep(view(members(1, 2, 3), led, null, Set.of(), 2, 1, 1)));
        assertEquals(Optional.empty(), KeeperPlan.leadershipStep(view(members(1, 2), led, null, Set.of(), 2, 1)));
    }

    @Test
    void leadershipDoesNotMoveToAReplicaThatIsDownOrBehind() {
        RaftStatus behind = status(2, List.of(new PeerLag(peer(1), 0, true), new PeerLag(peer(2), 5_000, true), new PeerLag(peer(3), 0, false)));
        assertEquals(Optional.empty(), KeeperPlan.leadershipStep(view(members(1, 2, 3), List.of(led(0, 1), behind), null, Set.of(), 2, 0, 0)));
    }

    @Test
    void aNodeThatShouldLeadNothingHandsOverEachGroupToOneThatMay() {
        List<RaftStatus> led = List.of(led(0, 1, 2, 3), led(1, 1, 2), led(2, 1));
        View view = view(members(1, 2, 3), led, null, Set.of(), 3, 1, 0);
        assertEquals(List.of(), KeeperPlan.handOverSteps(view));
        assertEquals(
                List.of(new MoveLeadership(0, peer(3)), new MoveLeadership(1, peer(2))), KeeperPlan.handOverSteps(banned(view, 1)));
        assertEquals(List.of(new MoveLeadership(0, peer(2)), new MoveLeadership(1, peer(2))), KeeperPlan.handOverSteps(banned(view, 1, 3)));
    }

    @Test
    void whereNobodyMayLeadTheLeaderStays() {
        View view = view(members(1, 2, 3), List.of(led(0, 1, 2, 3)), null, Set.of());
        assertEquals(List.of(), KeeperPlan.handOverSteps(banned(view, 1, 2, 3)));
    }

    @Test
    void noLeadershipMovesToANodeThatShouldLeadNothing() {
        View view = view(members(1, 2, 3), List.of(led(0, 1, 2, 3), led(2, 1, 2, 3)), null, Set.of(), 2, 1, 0);
        assertEquals(Optional.empty(), KeeperPlan.leadershipStep(banned(view, 3)));
    }

    @Test
    void aSurplusLeadershipTravelsTowardsAnIdleNodeThatVotesInNoneOfTheOwnGroups() {
        View view = view(members(1, 2, 3, 4), List.of(led(0, 1, 2, 3), led(1, 1, 2, 3)), null, Set.of(), 2, 1, 1, 0);
        View heard = hearing(view, Map.of(2, List.of(2, 1, 3), 3, List.of(3, 1, 4)));
        assertEquals(Optional.of(new MoveLeadership(1, peer(3))), KeeperPlan.leadershipStep(heard));
        assertEquals(Optional.empty(), KeeperPlan.leadershipStep(banned(heard, 3)));
        assertEquals(Optional.empty(), KeeperPlan.leadershipStep(banned(heard, 4)));
    }

    @Test
    void aLeadershipTakesNoDetourAroundAReplicaThatLagsBecauseItWouldComeBack() {
        RaftStatus behind = status(1, List.of(new PeerLag(peer(1), 0, true), new PeerLag(peer(2), 0, true), new PeerLag(peer(3), 5_000, true)));
        View view = view(members(1, 2, 3), List.of(led(0, 1, 2), behind), null, Set.of(), 2, 1, 0);
        assertEquals(Optional.empty(), KeeperPlan.leadershipStep(hearing(view, Map.of(2, List.of(2, 1, 3)))));
    }

    @Test
    void aNewGroupThatHasALeaderDoesNotWaitForAnInitialPeerThatIsGone() {
        GroupRow one = new GroupRow(1, false, List.of(peer(1), peer(2), peer(3)));
        View view = view(members(1, 2), List.of(led(0, 1, 2)), Map.of(1, one), Set.of());
        assertEquals(List.of(new KeeperPlan.MarkOpen(one.opened())), KeeperPlan.replicaSteps(hearing(view, Map.of(1, List.of(2, 1, 3)))));
    }

    @Test
    void aGroupWhoseRowWasNotWrittenIsCreatedAndAHigherOneKeepsItsPeers() {
        View view = view(members(1, 2, 3), List.of(led(0, 1, 2, 3)), Map.of(2, new GroupRow(2, true, List.of(peer(1)))), Set.of());
        assertEquals(List.of(new CreateGroup(1, List.of(peer(2), peer(3), peer(1)))), KeeperPlan.replicaSteps(view));
    }

    @Test
    void aNodeThatIsBeingRemovedBringsNoGroup() {
        View view = view(members(1, 2, 3), List.of(led(0, 1, 2)), Map.of(1, new GroupRow(1, true, List.of(peer(1)))), Set.of());
        assertEquals(List.of(), KeeperPlan.replicaSteps(leaving(view, Set.of())));
    }

    @Test
    void aNewGroupPassesOverANodeWhoseDiskIsFull() {
        View view = new View(
                peer(1), members(1, 2, 3, 4), List.of(led(0, 1, 2, 3)), new TreeMap<>(), Optional.of(Map.of()), Set.of(), Map.of(), Set.of(), Map.of(), 2,
                new KeeperPlan.Cloud(Map.of(), 4, Set.of(member(2).node()), Set.of(), CloudPlan.NONE, Map.of()));
        assertEquals(List.of(new CreateGroup(1, List.of(peer(4), peer(3), peer(1)))), KeeperPlan.replicaSteps(view));
    }

    /** @param voters of other nodes' groups, the leader first */
    private static View hearing(View view, Map<Integer, List<Integer>> voters) {
        Map<Integer, LeaderBoard.Replicas> replicas = new TreeMap<>();
        Map<Integer, NodeId> leaders = new TreeMap<>();
        voters.forEach((group, numbers) -> {
            replicas.put(group, new LeaderBoard.Replicas(group, 1, numbers.size(), numbers.stream().map(one -> member(one).node()).toList()));
            leaders.put(group, member(numbers.getFirst()).node());
        });
        return new View(
                view.self(), view.members(), view.led(), view.leaderships(), view.groups(), view.lost(), view.emptied(), view.banned(), view.whole(),
                view.maxGroups(), new KeeperPlan.Cloud(replicas, view.members().size(), Set.of(), Set.of(), CloudPlan.NONE, leaders));
    }

    private static View banned(View view, Integer... numbers) {
        Set<NodeId> banned = Stream.of(numbers).map(number -> member(number).node()).collect(Collectors.toSet());
        return new View(
                view.self(), view.members(), view.led(), view.leaderships(), view.groups(), view.lost(), view.emptied(), banned, view.whole(), view.maxGroups(),
                view.cloud());
    }

    private static View view(List<StorageMember> members, List<RaftStatus> led, Map<Integer, GroupRow> groups, Set<RaftPeer> lost, int... leaderships) {
        TreeMap<NodeId, Integer> counts = new TreeMap<>();
        for (int i = 0; i < leaderships.length; i++) {
            counts.put(member(i + 1).node(), leaderships[i]);
        }
        Set<NodeId> all = members.stream().map(StorageMember::node).collect(Collectors.toSet());
        Map<NodeId, Map<Integer, Set<NodeId>>> whole = all.stream().collect(Collectors.toMap(
                node -> node, node -> led.stream().collect(Collectors.toMap(RaftStatus::group, status -> all))));
        return new View(peer(1), members, led, counts, Optional.ofNullable(groups).map(TreeMap::new), lost, Map.of(), Set.of(), whole, MAX_GROUPS,
                cloud(members.size()));
    }

    /** @param whole of group 0: which nodes have all bytes, of which others */
    private static View view(List<StorageMember> members, List<RaftStatus> led, Set<RaftPeer> lost, Map<Integer, Set<Integer>> whole) {
        Map<NodeId, Map<Integer, Set<NodeId>>> said = whole.entrySet().stream().collect(Collectors.toMap(
                node -> member(node.getKey()).node(),
                node -> Map.of(0, node.getValue().stream().map(number -> member(number).node()).collect(Collectors.toSet()))));
        return new View(peer(1), members, led, new TreeMap<>(), Optional.empty(), lost, Map.of(), Set.of(), said, MAX_GROUPS,
                cloud(members.size()));
    }

    private static KeeperPlan.Cloud cloud(int storageNodes) {
        return new KeeperPlan.Cloud(Map.of(), storageNodes, Set.of(), Set.of(), CloudPlan.NONE, Map.of());
    }

    private static List<StorageMember> members(Integer... numbers) {
        return Stream.of(numbers).map(KeeperPlanTest::member).toList();
    }

    private static StorageMember member(int number) {
        return new StorageMember(new NodeId("node-" + number), peer(number), "domain-" + number);
    }

    private static RaftPeer peer(int number) {
        return new RaftPeer("host:" + number);
    }

    private static RaftStatus led(int group, Integer... voters) {
        return status(group, Stream.of(voters).map(voter -> new PeerLag(peer(voter), 0, true)).toList());
    }

    private static RaftStatus status(int group, List<PeerLag> lags) {
        return new RaftStatus(group, true, 1, peer(1), lags.stream().map(PeerLag::peer).toList(), 10, 10, lags, null);
    }
}
