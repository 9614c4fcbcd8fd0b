package io.lazuli.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cluster.membership.DowningPlan.Broken;
import io.lazuli.kernel.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.UniqueAddress;
import org.junit.jupiter.api.Test;

class DowningPlanTest {

    private static final long SILENCE_NANOS = 1_000_000_000L;
    private static final UniqueAddress A = member(1);
    private static final UniqueAddress B = member(2);
    private static final UniqueAddress C = member(3);
    private static final UniqueAddress COMPUTE = member(4);

    private final DowningPlan plan = new DowningPlan(0);
    private final Set<Broken> broken = new HashSet<>();
    private final Set<UniqueAddress> ended = new HashSet<>();
    private final Map<UniqueAddress, Long> heartbeatAgeNanos = new HashMap<>();
    private List<UniqueAddress> voters = List.of(A, B, C);
    private final ReplacedLeaders replaced = new ReplacedLeaders();
    private long silenceNanos = SILENCE_NANOS;
    private boolean leadsStore;
    private boolean removalWaits;

    @Test
    void aMemberWhosePortsAreClosedGoesAtOnceIfAMajorityMissesIt() {
        ended.add(C);
        cannotReach(A, C);
        assertEquals(Set.of(), removedBy(A, 0));
        cannotReach(B, C);
        assertEquals(Set.of(C), removedBy(A, 0));
    }

    @Test
    void aSilentMemberGoesAfterATimeAndStaysIfItAnswersMeanwhile() {
        cannotReach(A, C);
        cannotReach(B, C);
        assertEquals(Set.of(), removedBy(A, 0));
        assertEquals(Set.of(), removedBy(A, SILENCE_NANOS - 1));
        broken.clear();
        assertEquals(Set.of(), removedBy(A, SILENCE_NANOS));
        cannotReach(A, C);
        cannotReach(B, C);
        assertEquals(Set.of(), removedBy(A, SILENCE_NANOS + 1));
        assertEquals(Set.of(C), removedBy(A, 2 * SILENCE_NANOS + 1));
    }

    @Test
    void twoSilentMembersMayBeSilentForTwiceAsLong() {
        for (UniqueAddress silent : List.of(C, COMPUTE)) {
            cannotReach(A, silent);
            cannotReach(B, silent);
        }
        assertEquals(Set.of(), removedBy(A, 0));
        assertEquals(Set.of(), removedBy(A, 2 * SILENCE_NANOS - 1));
        assertEquals(Set.of(C, COMPUTE), removedBy(A, 2 * SILENCE_NANOS));
    }

    @Test
    void theOthersActOnlyIfTheFirstDoesNot() {
        ended.add(C);
        cannotReach(A, C);
        cannotReach(B, C);
        assertEquals(Set.of(), removedBy(B, 0));
        assertEquals(Set.of(C), removedBy(B, DowningPlan.TURN_NANOS));
    }

    @Test
    void aMinorityRemovesNobodyHoweverLongItLasts() {
        cannotReach(A, B);
        cannotReach(A, C);
        cannotReach(A, COMPUTE);
        assertEquals(Set.of(), removedBy(A, 0));
        assertEquals(Set.of(), removedBy(A, 1_000 * SILENCE_NANOS));
        voters = List.of(A, B);
        assertEquals(Set.of(), removedBy(A, 2_000 * SILENCE_NANOS));
    }

    @Test
    void aComputeNodeHasNoVoteAndIsRemovedByThoseWhoHave() {
        ended.add(COMPUTE);
        cannotReach(A, COMPUTE);
        cannotReach(B, COMPUTE);
        cannotReach(COMPUTE, A);
        cannotReach(COMPUTE, B);
        assertEquals(Set.of(COMPUTE), removedBy(A, 0));
        voters = List.of(B);
        assertEquals(Set.of(COMPUTE), removedBy(B, 0));
    }

    @Test
    void severalThatAreGoneAreRemovedTogether() {
        voters = List.of(A, B, COMPUTE, C, member(5));
        for (UniqueAddress gone : List.of(C, member(5))) {
            ended.add(gone);
            List.of(A, B, COMPUTE).forEach(living -> cannotReach(living, gone));
        }
        assertEquals(Set.of(C, member(5)), removedBy(A, 0));
    }

    @Test
    void ofTwoThatCannotReachEachOtherOneGoesAtMostAndNeverWhoLeadsTheStore() {
        leadsStore = true;
        cannotReach(A, B);
        cannotReach(B, A);
        assertEquals(Set.of(), removedBy(A, 0));
        assertEquals(Set.of(), removedBy(A, DowningPlan.DISAGREEMENT_NANOS - 1));
        assertEquals(Set.of(B), removedBy(A, DowningPlan.DISAGREEMENT_NANOS));
        assertEquals(Set.of(A), removedBy(B, DowningPlan.DISAGREEMENT_NANOS));
        assertEquals(Set.of(B), removedBy(C, DowningPlan.DISAGREEMENT_NANOS));
        leadsStore = false;
        assertEquals(Set.of(), removedBy(C, DowningPlan.DISAGREEMENT_NANOS));
    }

    @Test
    void nobodyGoesForMissingAMemberThatTheLeaderHasNotHeardEither() {
        leadsStore = true;
        cannotReach(C, B);
        assertEquals(Set.of(), removedBy(A, 0));
        heartbeatAgeNanos.put(B, DowningPlan.DISAGREEMENT_NANOS);
        assertEquals(Set.of(B), removedBy(A, DowningPlan.DISAGREEMENT_NANOS));
        heartbeatAgeNanos.put(B, SILENCE_NANOS);
        assertEquals(Set.of(B), removedBy(A, 2 * DowningPlan.DISAGREEMENT_NANOS - 1));
        assertEquals(Set.of(C), removedBy(A, 2 * DowningPlan.DISAGREEMENT_NANOS));
    }

    @Test
    void nobodyGoesForWhatAMemberHasSaidBeforeItFellSilent() {
        leadsStore = true;
        cannotReach(B, C);
        assertEquals(Set.of(), removedBy(A, 0));
        heartbeatAgeNanos.put(B, DowningPlan.DISAGREEMENT_NANOS);
        assertEquals(Set.of(B), removedBy(A, DowningPlan.DISAGREEMENT_NANOS));
    }

    @Test
    void aLeaderThatHearsNeitherEndOfALinkWaits() {
        leadsStore = true;
        cannotReach(B, C);
        assertEquals(Set.of(), removedBy(A, 0));
        List.of(B, C).forEach(member -> heartbeatAgeNanos.put(member, DowningPlan.DISAGREEMENT_NANOS));
        assertEquals(Set.of(), removedBy(A, DowningPlan.DISAGREEMENT_NANOS));
    }

    @Test
    void silenceCountsFromTheFirstVoterThatNoticesIt() {
        cannotReach(A, C);
        assertEquals(Set.of(), removedBy(A, 0));
        cannotReach(B, C);
        assertEquals(Set.of(), removedBy(A, SILENCE_NANOS / 4));
        assertEquals(Set.of(), removedBy(A, SILENCE_NANOS - 1));
        assertEquals(Set.of(C), removedBy(A, SILENCE_NANOS));
    }

    @Test
    void theMajorityMustAgreeForHalfOfTheTimeHoweverEarlyOneVoterWas() {
        cannotReach(A, C);
        assertEquals(Set.of(), removedBy(A, -5 * SILENCE_NANOS));
        cannotReach(B, C);
        assertEquals(Set.of(), removedBy(A, 0));
        assertEquals(Set.of(), removedBy(A, SILENCE_NANOS / 2 - 1));
        assertEquals(Set.of(C), removedBy(A, SILENCE_NANOS / 2));
    }

    @Test
    void aMemberThatMissesManyGoesInsteadOfThem() {
        leadsStore = true;
        cannotReach(B, C);
        assertEquals(Set.of(), removedBy(A, 0));
        cannotReach(B, COMPUTE);
        assertEquals(Set.of(B), removedBy(A, DowningPlan.DISAGREEMENT_NANOS));
    }

    @Test
    void whoIsFirstToMissEndedMembersDoesNotGoForIt() {
        leadsStore = true;
        removalWaits = true;
        ended.addAll(Set.of(B, COMPUTE));
        ended.forEach(member -> cannotReach(member(5), member));
        assertEquals(Set.of(), removedBy(A, 0));
        assertEquals(Set.of(COMPUTE), removedBy(A, DowningPlan.BLOCKING_NANOS));
    }

    @Test
    void aLeaderThatWasJustReplacedGoesAsSoonAsAMajorityMissesIt() {
        replaced.observe(0, C, -1);
        replaced.observe(0, B, 0);
        cannotReach(A, C);
        assertEquals(Set.of(), removedBy(A, 0));
        cannotReach(B, C);
        assertEquals(Set.of(C), removedBy(A, 0));
    }

    @Test
    void aReplacedLeaderKeepsTheTimeThatABusyMachineAdds() {
        silenceNanos = 3 * SILENCE_NANOS;
        replaced.observe(0, C, -1);
        replaced.observe(0, B, 0);
        cannotReach(A, C);
        cannotReach(B, C);
        assertEquals(Set.of(), removedBy(A, 0));
        assertEquals(Set.of(), removedBy(A, silenceNanos - DowningPlan.ELECTION_NANOS - 1));
        assertEquals(Set.of(C), removedBy(A, silenceNanos - DowningPlan.ELECTION_NANOS));
    }

    @Test
    void anEarlierElectionIsNoEvidence() {
        replaced.observe(0, C, -ReplacedLeaders.RECENT_NANOS - 2);
        replaced.observe(0, B, -ReplacedLeaders.RECENT_NANOS - 1);
        replaced.observe(0, B, 0);
        cannotReach(A, C);
        cannotReach(B, C);
        assertEquals(Set.of(), removedBy(A, 0));
    }

    @Test
    void aLeaderThatReachesNoMajorityStepsDownAndRemovesNobody() {
        leadsStore = true;
        cannotReach(A, B);
        assertEquals(Set.of(), removedBy(A, 0));
        assertFalse(plan.mustStepDown(viewOf(A), DowningPlan.ISOLATION_NANOS));
        cannotReach(A, C);
        assertEquals(Set.of(), removedBy(A, 0));
        assertFalse(plan.mustStepDown(viewOf(A), DowningPlan.ISOLATION_NANOS - 1));
        assertTrue(plan.mustStepDown(viewOf(A), DowningPlan.ISOLATION_NANOS));
        assertEquals(Set.of(), removedBy(A, 2 * DowningPlan.DISAGREEMENT_NANOS));
    }

    @Test
    void whoHoldsUpARemovalGoesSooner() {
        leadsStore = true;
        removalWaits = true;
        cannotReach(B, C);
        assertEquals(Set.of(), removedBy(A, 0));
        assertEquals(Set.of(C), removedBy(A, DowningPlan.BLOCKING_NANOS));
    }

    @Test
    void whatAMemberSaidThatIsBeingRemovedCountsNoMore() {
        UniqueAddress former = member(6);
        ended.add(C);
        cannotReach(former, C);
        cannotReach(A, C);
        assertEquals(Set.of(), removedBy(A, 0));
        cannotReach(B, C);
        assertEquals(Set.of(C), removedBy(A, 0));
    }

    @Test
    void nobodyIsRemovedBeforeTheVotersAreKnown() {
        voters = List.of();
        ended.add(B);
        cannotReach(A, B);
        cannotReach(C, B);
        assertEquals(Set.of(), removedBy(A, 100 * SILENCE_NANOS));
    }

    private void cannotReach(UniqueAddress observer, UniqueAddress subject) {
        broken.add(new Broken(observer, subject));
    }

    private Set<UniqueAddress> removedBy(UniqueAddress self, long nowNanos) {
        return plan.toRemove(viewOf(self), nowNanos);
    }

    private DowningPlan.View viewOf(UniqueAddress self) {
        Map<UniqueAddress, NodeId> members = new HashMap<>();
        for (int number = 1; number <= 5; number++) {
            members.put(member(number), node(member(number)));
        }
        int majority = voters.isEmpty() ? 0 : voters.size() / 2 + 1;
        Set<NodeId> voting = voters.stream().map(DowningPlanTest::node).collect(Collectors.toUnmodifiableSet());
        return new DowningPlan.View(
                self, members, removalWaits, Set.copyOf(broken), voting, majority, leadsStore, ended, replaced.members(),
                silenceNanos, heartbeatAgeNanos);
    }

    private static NodeId node(UniqueAddress member) {
        return new NodeId("node-" + member.address().port().get());
    }

    private static UniqueAddress member(int number) {
        return new UniqueAddress(new Address("pekko", "lazuli", "127.0.0.1", number), number);
    }
}
