package io.lazuli.storage.service.placement;

import static io.lazuli.storage.service.placement.ReportedCloud.GIB;
import static io.lazuli.storage.service.placement.ReportedCloud.disk;
import static io.lazuli.storage.service.placement.ReportedCloud.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.store.keeper.Retirement;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemovalRulesTest {

    @Test
    void theOthersMustHaveTheRoom() {
        assertEquals("", refusal(new ReportedCloud(4, 60), false));
        assertRefused("lack 60.0 GiB of room for the 90.0 GiB of blobs on n1. First add",
                refusal(new ReportedCloud(4, 90), false));
        assertRefused("lack 60.0 GiB", refusal(new ReportedCloud(4, 90).silent(1), true));
    }

    @Test
    void aNodeThatIsLeavingGivesNoRoomEvenBeforeTheTableKnows() {
        ReportedCloud cloud = new ReportedCloud(5, 70);
        assertEquals("", refusal(cloud, false));
        assertRefused("of room", refusal(cloud, false, new Retirement("host:2", "n2", Retirement.Kind.REMOVED, false)));
    }

    @Test
    void aNewNodeGivesRoomEvenBeforeTheTableKnows() {
        assertEquals("", refusal(new ReportedCloud(3, 90).disks(4, disk("/new", DiskStatus.State.IN_USE, "", 0)), false));
    }

    @Test
    void fewerThanThreeNodesNeedConsent() {
        assertRefused("--fewer-copies", refusal(new ReportedCloud(4, 1).state(2, SlotMember.State.LEAVING), false));
        assertRefused("no answer from n2", refusal(new ReportedCloud(4, 1).silent(2), false));
        assertEquals("", refusal(new ReportedCloud(3, 100), true));
    }

    @Test
    void theCommandCanBeRepeatedWhileTheNodeLeaves() {
        assertEquals("", refusal(new ReportedCloud(4, 90).state(1, SlotMember.State.LEAVING).silent(2), false));
    }

    @Test
    void theLastCopiesAreNotGivenUp() {
        assertRefused("on n1, n2, n3, and none", refusal(new ReportedCloud(9, 1).silent(1).silent(2).silent(3), true));
    }

    @Test
    void theNameOfALostNodeDoesNotRemoveItsSuccessor() {
        ReportedCloud cloud = new ReportedCloud(5, 1).silent(1);
        cloud.members.put(node(1), new SlotMember(node(1), "host:5", "rack-1", GIB, SlotMember.State.LOST));
        assertRefused("n5 has its address now", refusal(cloud, false));
    }

    private static String refusal(ReportedCloud cloud, boolean fewerCopies, Retirement... retired) {
        return RemovalRules.refusal(cloud.members.get(node(1)), fewerCopies, cloud.report(), List.of(retired)).orElse("");
    }

    private static void assertRefused(String words, String refusal) {
        assertTrue(refusal.contains(words), refusal);
    }
}
