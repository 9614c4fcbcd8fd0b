package io.lazuli.cli.node;

import io.lazuli.api.storage.PartitionApi;
import io.lazuli.api.storage.PartitionApi.NodeChunks;
import io.lazuli.api.storage.PlacementApi;
import io.lazuli.api.storage.PlacementApi.Member;
import io.lazuli.api.storage.PlacementApi.MoveKind;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.cli.status.PlacementText;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether the chunks of a node that is being removed are still needed. It is pure. */
final class RemovalProgress {

    private RemovalProgress() {}

    /** Returns what the removal waits for. If that is empty, the others have all chunks that they can see. */
    static Optional<String> pending(String node, PartitionApi.Chunks chunks) {
        Optional<NodeChunks> held = chunks.nodes().stream().filter(one -> one.node().equals(node)).findFirst();
        Placement placement = chunks.placement();
        if (placement == null) {
            // Without slots, a dead voter leaves its groups only when the others have its chunks.
            return held.filter(one -> count(one.chunks()) > 0).map(one -> moving(node));
        }
        Optional<Member> member = placement.member(node);
        if (placement.known() && member.isEmpty() && held.isEmpty()) {
            return Optional.empty();
        }
        if (member.isEmpty() || member.get().active()) {
            return Optional.of("waiting for the cloud to plan the removal of " + node);
        }
        if (!member.get().answered() || held.filter(NodeChunks::answered).isEmpty()) {
            return Optional.of(node + " does not answer. " + (member.get().slots() > 0
                    ? "No other node can take its copies; start one, or use --fewer-copies" : repair(placement)));
        }
        return ofLiving(member.get(), held.get(), placement);
    }

    /** Whether the node or one of its disks is silent. The others cannot miss a chunk whose only copy is there. */
    static boolean mayHideChunks(String node, Placement placement) {
        return placement != null && placement.member(node)
                .filter(member -> member.answered() && member.disks().stream().noneMatch(PlacementApi.Disk::offline)).isEmpty();
    }

    private static Optional<String> ofLiving(Member member, NodeChunks held, Placement placement) {
        String node = member.node();
        if (member.slots() > 0 || !member.surveyed() || member.disks().stream().anyMatch(PlacementApi.Disk::opening)) {
            return Optional.of(describe(node, placement));
        }
        long damaged = count(held.damagedChunks());
        if (count(held.chunks()) == 0 && damaged > 0 && placement.complete()) {
            return Optional.of("only " + Words.count(damaged, "damaged chunk") + " left on " + node + ". If that stays so, no "
                    + "other node has a copy: restore or delete the damaged blobs, or stop " + node + " to give them up");
        }
        if (count(held.chunks()) + damaged + member.surplusChunks() > 0) {
            return Optional.of(describe(node, placement));
        }
        // What an offline disk held was not handed over.
        return member.disks().stream().anyMatch(PlacementApi.Disk::offline) && !placement.complete()
                ? Optional.of("a disk of " + node + " is offline. " + repair(placement)) : Optional.empty();
    }

    /** Returns a line of progress. The placement is null before chunks are placed by slots. */
    static String describe(String node, Placement placement) {
        return Stream.ofNullable(placement).flatMap(placed -> placed.moves().stream())
                .filter(move -> MoveKind.REMOVAL.isOf(move) && node.equals(move.node())).findFirst().map(PlacementText::of)
                .orElse(moving(node));
    }

    private static String repair(Placement placement) {
        return placement.moves().stream().filter(MoveKind.REPAIR::isOf).findFirst().map(PlacementText::of)
                .or(() -> placement.members().stream().flatMap(member -> member.whyIncomplete().stream()).findFirst())
                .orElse("The others check their copies");
    }

    private static String moving(String node) {
        return "moving what " + node + " holds to the other nodes";
    }

    private static long count(Long told) {
        return told == null ? 0 : told;
    }
}
