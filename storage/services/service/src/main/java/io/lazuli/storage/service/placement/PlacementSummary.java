package io.lazuli.storage.service.placement;

import io.lazuli.api.ApiJson;
import io.lazuli.api.storage.PlacementApi.Disk;
import io.lazuli.api.storage.PlacementApi.Member;
import io.lazuli.api.storage.PlacementApi.Move;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.SlotStatus.Progress;
import io.lazuli.storage.chunk.placement.ChunkPlacement.Report;
import io.lazuli.storage.chunk.placement.CloudCapacity;
import io.lazuli.storage.chunk.placement.SlotTable;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Turns the nodes' reports into what the management API shows. It is pure. */
final class PlacementSummary {

    private PlacementSummary() {}

    static Placement of(Report report, List<Move> emptyings, MovedAddresses moved) {
        CloudCapacity capacity = CloudCapacity.of(report);
        List<Member> members = members(report, moved);
        boolean complete = members.stream().allMatch(member -> member.whyIncomplete().isEmpty());
        // The room of a node that is away is not known, and a restart must raise no alarm.
        OptionalLong headroom =
                ChunkMoves.absentHolders(report).isEmpty() ? capacity.repairHeadroomBytes() : OptionalLong.empty();
        Placement placement = new Placement(report.table().version(), capacity.copies(), complete,
                capacity.contentBytes(), capacity.roomBytes(), headroom.isPresent() ? headroom.getAsLong() : null, members,
                Stream.concat(ChunkMoves.of(report).stream(), emptyings.stream()).toList(), List.of());
        return placement.withConcerns(PlacementConcerns.of(placement, capacity.largestNode()));
    }

    private static List<Member> members(Report report, MovedAddresses moved) {
        SlotTable table = report.table();
        SlotStatus silent = new SlotStatus(List.of(), 0, Progress.NONE, Progress.NONE, Progress.NONE);
        return table.members().values().stream().map(member -> {
            SlotStatus status = report.nodes().getOrDefault(member.node(), silent);
            return new Member(member.node().value(), moved.addressOf(member.raftAddress()), member.faultDomain(),
                    ApiJson.word(member.state()), table.slotCountOf(member.node()), report.nodes().containsKey(member.node()),
                    status.surveyedVersion() == table.version(), status.repair().pendingChunks(),
                    status.release().pendingChunks(), status.disks().stream().map(PlacementSummary::disk).toList());
        }).toList();
    }

    private static Disk disk(DiskStatus disk) {
        return new Disk(disk.path(), ApiJson.word(disk.state()), disk.problem(), disk.usedBytes(), disk.garbageBytes(),
                disk.freeBytes(), disk.reserveBytes());
    }
}
