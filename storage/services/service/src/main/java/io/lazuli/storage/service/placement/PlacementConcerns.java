package io.lazuli.storage.service.placement;

import io.lazuli.api.ApiJson;
import io.lazuli.api.storage.PlacementApi.Concern;
import io.lazuli.api.storage.PlacementApi.ConcernKind;
import io.lazuli.api.storage.PlacementApi.Disk;
import io.lazuli.api.storage.PlacementApi.Member;
import io.lazuli.api.storage.PlacementApi.MoveKind;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.config.Sizes;
import io.lazuli.storage.chunk.Slots;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides what needs an operator, and words it for the status, the console and the doctor alike. It is pure. */
final class PlacementConcerns {

    static final String MORE_ROOM = "add a storage node or a disk, or delete blobs";

    /** The warning comes when blobs can grow by less than this share. The alert LazuliRepairRoomLow has the same limit. */
    private static final double MIN_REPAIR_HEADROOM = 0.2;

    private PlacementConcerns() {}

    static List<Concern> of(Placement placement, Optional<NodeId> largestNode) {
        List<Concern> concerns = new ArrayList<>();
        for (Member member : placement.members()) {
            if (!member.answered() && (member.slots() > 0 || (!member.active() && !placement.complete()))) {
                concerns.add(absent(member));
            }
            member.disks().stream().filter(disk -> disk.offline() || !(disk.opening() || disk.problem().isEmpty()))
                    .forEach(disk -> concerns.add(disk(member.node(), disk)));
        }
        placement.moves().stream().filter(move -> MoveKind.REPAIR.isOf(move) && move.stalledBy() != null)
                .forEach(move -> concerns.add(new Concern(ApiJson.word(ConcernKind.STALLED_REPAIR), "", null,
                        "the repair of blobs stands still: " + move.stalledBy(), "some of their bytes have too few copies",
                        "start the nodes that are down, and add a node or a disk where room is lacking")));
        Long headroomBytes = placement.repairHeadroomBytes();
        if (headroomBytes != null && headroomBytes < MIN_REPAIR_HEADROOM * placement.storedBytes()) {
            largestNode.ifPresent(node -> concerns.add(repairRoom(headroomBytes, node)));
        }
        return concerns;
    }

    static Set<String> absentNodes(Placement placement) {
        return placement.concerns().stream().filter(ConcernKind.ABSENT_NODE::isOf).map(Concern::node).collect(Collectors.toSet());
    }

    /** A node that somebody hears is not gone, and is not to be given up. */
    static Placement withHeard(Placement placement, Set<String> heard) {
        return placement.withConcerns(placement.concerns().stream()
                .map(concern -> !ConcernKind.ABSENT_NODE.isOf(concern) || !heard.contains(concern.node()) ? concern
                        : new Concern(concern.kind(), concern.node(), null,
                                concern.node() + " runs, but does not tell this node of its chunks",
                                "new blobs may get fewer copies",
                                "wait if it has just started; otherwise repair the links that 'lazuli doctor' names"))
                .toList());
    }

    private static Concern absent(Member member) {
        String node = member.node();
        String kind = ApiJson.word(ConcernKind.ABSENT_NODE);
        if (member.slots() == 0) {
            return new Concern(kind, node, null, node + " is gone and given up", "the other nodes make its copies of blobs anew",
                    "keep them running until the repair has ended");
        }
        String consequence = Math.ceilDiv(100 * member.slots(), Slots.COUNT) + "% of the bytes of blobs lack its copy";
        return member.active()
                ? new Concern(kind, node, null, node + " is gone or does not answer", consequence,
                        "start " + node + " again, or, if its data are lost: lazuli node replace " + node)
                : new Concern(kind, node, null, node + " is gone, and no other node can take its place", consequence,
                        "start another storage node, or run 'lazuli node remove " + node + " --fewer-copies'");
    }

    private static Concern disk(String node, Disk disk) {
        String kind = ApiJson.word(ConcernKind.DISK);
        String name = "the disk " + disk.path() + " of " + node;
        return disk.offline()
                ? new Concern(kind, node, disk.path(), name + " is offline: " + disk.problem(),
                        "its chunks count as missing copies", "mount, mend or replace the disk")
                : new Concern(kind, node, disk.path(), name + " has a problem: " + disk.problem(),
                        "requests for blobs may be slow", "look at the disk's health and load, or replace it");
    }

    private static Concern repairRoom(long headroomBytes, NodeId largest) {
        String problem = headroomBytes < 0
                ? "the cloud holds " + Sizes.format(-headroomBytes) + " of blobs too much to repair the loss of " + largest
                : "after " + Sizes.format(headroomBytes) + " more of blobs there is no room to repair the loss of " + largest;
        return new Concern(ApiJson.word(ConcernKind.REPAIR_ROOM), "", null, problem,
                "some bytes would then stay at two copies", MORE_ROOM);
    }
}
