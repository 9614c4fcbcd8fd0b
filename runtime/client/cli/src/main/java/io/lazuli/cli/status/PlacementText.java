package io.lazuli.cli.status;

import io.lazuli.api.storage.PlacementApi;
import io.lazuli.api.storage.PlacementApi.Move;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;

/** The room for blobs, the moves and the disks, for people. */
public final class PlacementText {

    private PlacementText() {}

    /** A healthy cloud at rest has one line. */
    static String summary(Placement placement) {
        if (!placement.known()) {
            return "Blobs: room and copies are not known yet; 'lazuli status --chunks' waits longer for the nodes.";
        }
        List<String> lines = new ArrayList<>();
        boolean comparing = placement.members().stream().anyMatch(member -> member.answered() && !member.surveyed());
        lines.add("Blobs: " + room(placement) + "." + (comparing ? " The nodes are comparing their chunks." : ""));
        placement.moves().forEach(move -> lines.add(of(move) + "."));
        placement.concerns().forEach(concern -> lines.add("Warning: " + concern.sentence()));
        return Console.plain(String.join("\n", lines));
    }

    /** The room for further blobs, as a clause. Writes may still work when no more fit with all copies. */
    public static String room(Placement placement) {
        List<PlacementApi.Member> active = placement.members().stream().filter(PlacementApi.Member::active).toList();
        long answering = active.stream().filter(PlacementApi.Member::answered).count();
        boolean away = answering < active.size();
        long copies = away && answering > 1 ? Math.min(answering, placement.copies()) : placement.copies();
        String withCopies = "with " + copies + (copies == 1 ? " copy" : " copies") + (away ? " on the nodes that answer" : "");
        if (placement.roomBytes() > 0) {
            return "room for " + ByteCount.of(placement.roomBytes()) + " more, " + withCopies;
        }
        // An earlier version reports 0 while a node is away.
        return away ? "the room is not known while nodes do not answer"
                : "no more fit " + withCopies + (copies > 2 ? "; writes go on while enough nodes have room" : "");
    }

    public static String of(Move move) {
        long percent = 100 * move.doneBytes() / Math.max(1, move.doneBytes() + move.pendingBytes());
        String progress = title(move) + ": " + percent + "%, " + ByteCount.of(move.pendingBytes()) + " left";
        if (move.stalledBy() != null) {
            return progress + ", stands still: " + move.stalledBy();
        }
        return progress + (move.remainingSeconds() == null ? ", rate not measured yet"
                : ", about " + Words.span(Math.max(2, move.remainingSeconds()) * 1_000) + " at "
                        + ByteCount.of(move.bytesPerSecond()) + "/s");
    }

    private static String title(Move move) {
        return switch (move.kind()) {
            case "repair" -> "Repair";
            case "rebalance" -> "Rebalancing";
            case "cleanup" -> "Dropping surplus copies";
            case "removal" -> "Removal of " + move.node();
            case "emptying" -> "Emptying " + move.disk() + " of " + move.node();
            default -> move.kind();
        };
    }

    static String details(Placement placement) {
        if (!placement.known()) {
            return "The node that was asked has not read the slot table yet. That needs a leader of group 0.";
        }
        Table table = new Table("DISK", "NODE", "FAULT DOMAIN", "NODE STATE", "SLOTS", "DISK STATE", "USED", "GARBAGE", "FREE",
                "RESERVE");
        for (PlacementApi.Member member : placement.members()) {
            String state = member.active() && !member.answered() ? "away" : member.state();
            if (member.disks().isEmpty()) {
                table.row("-", member.node(), member.faultDomain(), state, member.slots(), "-", "-", "-", "-", "-");
            }
            member.disks().forEach(disk -> table.row(disk.path(), member.node(), member.faultDomain(), state, member.slots(),
                    disk.state().replace('_', ' '), ByteCount.of(disk.usedBytes()), ByteCount.of(disk.garbageBytes()),
                    ByteCount.of(disk.freeBytes()), ByteCount.of(disk.reserveBytes())));
        }
        Long headroomBytes = placement.repairHeadroomBytes();
        return table + "\n\n" + summary(placement) + (headroomBytes == null || headroomBytes < 0 ? ""
                : "\nWith up to " + ByteCount.of(headroomBytes) + " more, the loss of the largest node can be repaired.");
    }
}
