package io.lazuli.storage.service.placement;

import io.lazuli.api.ApiJson;
import io.lazuli.api.storage.PlacementApi;
import io.lazuli.api.storage.PlacementApi.Move;
import io.lazuli.api.storage.PlacementApi.MoveKind;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.service.Samples;
import java.util.List;

/** The metrics of the whole cloud's chunks. One node reports them. */
public final class PlacementSamples {

    private PlacementSamples() {}

    public static void add(Samples samples, Placement placement) {
        samples.flag("lazuli.placement.complete", "Whether all chunks are known to have all their copies", placement.complete());
        if (!placement.known()) {
            return;
        }
        samples.gauge("lazuli.placement.stored.bytes", "Content: one copy of each chunk", placement.storedBytes());
        samples.gauge("lazuli.placement.room.bytes", "Content that still fits on the nodes that answer", placement.roomBytes());
        if (placement.repairHeadroomBytes() != null) {
            samples.gauge("lazuli.placement.repair.headroom.bytes",
                    "Content that can be added while the largest node can still be repaired", placement.repairHeadroomBytes());
        }
        for (MoveKind kind : MoveKind.values()) {
            List<Move> moves = placement.moves().stream().filter(kind::isOf).toList();
            String[] labels = {"kind", ApiJson.word(kind)};
            samples.gauge("lazuli.placement.move.pending.bytes", "What is left to move",
                    moves.stream().mapToLong(Move::pendingBytes).sum(), labels);
            samples.flag("lazuli.placement.move.stalled", "Whether a move stands still",
                    moves.stream().anyMatch(move -> move.stalledBy() != null), labels);
        }
        for (PlacementApi.Member member : placement.members()) {
            samples.flag("lazuli.placement.holder.absent", "Whether a node holds slots and does not answer",
                    !member.answered() && member.slots() > 0, "holder", member.node());
            member.disks().forEach(disk -> addDisk(samples, disk, "holder", member.node(), "disk", disk.path()));
        }
    }

    private static void addDisk(Samples samples, PlacementApi.Disk disk, String... labels) {
        samples.gauge("lazuli.placement.disk.used.bytes", "Chunks on a disk", disk.usedBytes(), labels);
        samples.gauge("lazuli.placement.disk.free.bytes", "Free on a disk's file system", disk.freeBytes(), labels);
        samples.flag("lazuli.placement.disk.offline", "Whether a disk fails, hangs or is not mounted", disk.offline(), labels);
        samples.flag("lazuli.placement.disk.degraded", "Whether a disk serves, but is slow or has another problem",
                !disk.offline() && !disk.opening() && !disk.problem().isEmpty(), labels);
    }
}
