package io.lazuli.storage.service.placement;

import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.SlotStatus.Progress;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.placement.ChunkPlacement.Report;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.chunk.placement.SlotTable;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/** What the nodes n1, n2… of a cloud report. They have equal disks and equal shares, until a test changes that. */
final class ReportedCloud {

    static final long GIB = 1L << 30;
    static final long DISK_BYTES = 100 * GIB;
    static final long VERSION = 5;

    final SortedMap<NodeId, SlotMember> members = new TreeMap<>();
    final SortedMap<NodeId, SlotStatus> statuses = new TreeMap<>();

    ReportedCloud(int nodes, long usedGib) {
        for (int number = 1; number <= nodes; number++) {
            state(number, SlotMember.State.ACTIVE);
            disks(number, disk("/d" + number, DiskStatus.State.IN_USE, "", usedGib));
        }
    }

    static NodeId node(int number) {
        return new NodeId("n" + number);
    }

    static DiskStatus disk(String path, DiskStatus.State state, String problem, long usedGib) {
        return new DiskStatus(path, state, problem, path, DISK_BYTES - usedGib * GIB, 0, usedGib * GIB, 0);
    }

    ReportedCloud state(int number, SlotMember.State state) {
        members.put(node(number), new SlotMember(node(number), "host:" + number, "rack-" + number, DISK_BYTES, state));
        return this;
    }

    ReportedCloud disks(int number, DiskStatus... disks) {
        statuses.put(node(number), new SlotStatus(List.of(disks), VERSION, Progress.NONE, Progress.NONE, Progress.NONE));
        return this;
    }

    ReportedCloud fetching(int number, long surveyedVersion, Progress repair, Progress rebalance) {
        statuses.compute(node(number),
                (node, old) -> new SlotStatus(old.disks(), surveyedVersion, repair, rebalance, old.release()));
        return this;
    }

    ReportedCloud silent(int number) {
        statuses.remove(node(number));
        return this;
    }

    Report report() {
        List<NodeId> active = members.values().stream().filter(SlotMember::isActive).map(SlotMember::node).toList();
        List<NodeId> nodes = active.size() < SlotTable.COPIES ? List.copyOf(members.keySet()) : active;
        List<List<NodeId>> holders = IntStream.range(0, Slots.COUNT).mapToObj(slot -> IntStream.range(0, SlotTable.COPIES)
                .mapToObj(copy -> nodes.get((slot + copy) % nodes.size())).distinct().toList()).toList();
        return new Report(new SlotTable(new UUID(1, 1), VERSION, members, holders), new TreeMap<>(statuses));
    }

    Placement summary() {
        return PlacementSummary.of(report(), List.of(), MovedAddresses.NONE);
    }
}
