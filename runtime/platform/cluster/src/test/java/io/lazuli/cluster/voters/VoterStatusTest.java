package io.lazuli.cluster.voters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cluster.joining.Joining;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.kernel.files.VoterName;
import io.lazuli.storage.store.local.GroupVoters;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The node has voted as a:1 beside b:1 and c:1. */
class VoterStatusTest {

    private String address = "a:1";
    private Optional<VoterName> kept = Optional.of(new VoterName("a:1", "a:1"));
    private MovedAddresses moved = MovedAddresses.NONE;
    private List<String> voters = List.of("a:1", "b:1", "c:1");
    private boolean hasLeader;
    private Set<String> reached = Set.of();

    @Test
    void aNodeWithoutAMajoritySaysForWhomItWaits() {
        assertWarns("n runs and waits for a majority: group 0 has 1 of its 3 copies and needs 1 of b:1, c:1; ");
        reached = Set.of("c:1");
        assertEquals(Optional.empty(), status().warning());
        voters = List.of("a:1", "b:1");
        assertWarns("has 1 of its 2 copies and needs b:1; ");
    }

    @Test
    void aNodeAtAnotherAddressNamesBothAlsoWithoutItsNote() {
        address = "x:1";
        assertWarns("n has the address x:1 now, but the cloud knows its copies by the address a:1; ");
        kept = Optional.empty();
        assertWarns("put \"a:1=x:1\" into lazuli.cloud.moved");
        assertFalse(status().isConfirmed());
    }

    @Test
    void aNodeAtTheFormerAddressOfAnotherIsNotTakenForIt() {
        address = "b:1";
        assertWarns("\"a:1=b:1\"");
        assertFalse(status().isConfirmed());
    }

    @Test
    void aNodeThatTheOthersHaveAddedAtItsNewAddressKeepsThat() {
        address = "x:1";
        voters = List.of("b:1", "c:1", "x:1");
        hasLeader = true;
        assertTrue(status().isConfirmed());
        assertEquals(Optional.empty(), status().warning());
    }

    @Test
    void afterAMoveTheOthersAreSoughtAtTheirNewAddresses() {
        address = "x:1";
        moved = MovedAddresses.parse(List.of("a:1=x:1", "b:1=y:101", "c:1=z:1"));
        assertTrue(status().isConfirmed());
        assertWarns("needs 1 of y:101, z:1; ");
        assertEquals(List.of(HostPort.parse("y:105"), HostPort.parse("z:5")), status().likelyMembers(5));
    }

    @Test
    void aVoterThatHasForgottenTheMembersFormsNoClusterOfItsOwn() {
        HostPort self = HostPort.parse("a:5");
        Joining forgetful = Joining.decide(self, Joining.Order.NONE, true, List.of(), List.of(), List.of());
        assertEquals(
                List.of(HostPort.parse("b:5"), HostPort.parse("c:5")),
                        forgetful.orAsking(self, status().likelyMembers(5)).seeds());
        voters = List.of("a:1");
        assertEquals(forgetful, forgetful.orAsking(self, status().likelyMembers(5)));
    }

    private void assertWarns(String words) {
        String warning = status().warning().orElse("no warning");
        assertTrue(warning.contains(words), warning);
    }

    private VoterStatus status() {
        return new VoterStatus(
                "n", new VoterName(moved.nameAt(address), address), kept, moved, List.of(new GroupVoters(0, voters, hasLeader)),
                reached::contains, Set.of("b:1", "c:1")::contains);
    }
}
