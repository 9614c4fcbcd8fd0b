package io.lazuli.storage.service.placement;

import io.lazuli.api.ApiJson;
import io.lazuli.api.storage.PlacementApi.Move;
import io.lazuli.api.storage.PlacementApi.MoveKind;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.SlotStatus;
import io.lazuli.storage.chunk.SlotStatus.Progress;
import io.lazuli.storage.chunk.placement.ChunkPlacement.Report;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.model.ChunkRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Adds up the nodes' progress to the moves between nodes, and finds why one stands still. It is pure. */
final class ChunkMoves {

    private static final int MAX_NAMED_NODES = 5;

    private ChunkMoves() {}

    static List<Move> of(Report report) {
        List<Move> moves = new ArrayList<>();
        sum(MoveKind.REPAIR, report, SlotStatus::repair).ifPresent(moves::add);
        Optional<Move> rebalance = sum(MoveKind.REBALANCE, report, SlotStatus::rebalance);
        List<Move> removals = report.table().members().values().stream()
                .filter(member -> isLeaving(member) && report.nodes().containsKey(member.node()))
                .map(member -> removal(member.node(), report, rebalance.map(Move::bytesPerSecond).orElse(0L)))
                .filter(move -> move.pendingBytes() > 0).toList();
        moves.addAll(removals);
        // Nodes count what they fetch from a leaving node as rebalancing. That is not shown twice.
        if (removals.isEmpty()) {
            rebalance.or(() -> sum(MoveKind.CLEANUP, report, SlotStatus::release)).ifPresent(moves::add);
        }
        return moves;
    }

    /** The nodes work side by side, so the slowest one decides the remaining time. */
    private static Optional<Move> sum(MoveKind kind, Report report, Function<SlotStatus, Progress> part) {
        List<Progress> all = report.nodes().values().stream().map(part).toList();
        List<Progress> busy = all.stream().filter(progress -> progress.pendingChunks() > 0).toList();
        if (busy.isEmpty()) {
            return Optional.empty();
        }
        long doneBytes = busy.stream().mapToLong(Progress::doneBytes).sum();
        long pendingBytes = busy.stream().mapToLong(Progress::pendingBytes).sum();
        long bytesPerSecond = busy.stream().mapToLong(Progress::bytesPerSecond).sum();
        if (bytesPerSecond == 0) {
            String reason = whyStalled(kind, report, nodes(report, status -> part.apply(status).pendingChunks() > 0));
            return Optional.of(new Move(ApiJson.word(kind), null, null, doneBytes, pendingBytes, 0, null, reason));
        }
        long seconds = busy.stream().filter(progress -> progress.bytesPerSecond() > 0)
                .mapToLong(progress -> Math.ceilDiv(progress.pendingBytes(), progress.bytesPerSecond()))
                .reduce(Math.ceilDiv(pendingBytes, bytesPerSecond), Math::max);
        return Optional.of(new Move(ApiJson.word(kind), null, null, doneBytes, pendingBytes, bytesPerSecond, seconds, null));
    }

    /** The node drops its copies in bursts. The rate at which the others fetch them is the steadier one. */
    private static Move removal(NodeId node, Report report, long fetchedPerSecond) {
        SlotStatus status = report.nodes().get(node);
        long pendingBytes = usedBytes(status);
        long bytesPerSecond = fetchedPerSecond > 0 ? fetchedPerSecond : status.release().bytesPerSecond();
        // A later removal with --fewer-copies can leave too few nodes to confirm the copies of this one.
        boolean irreplaceable = report.table().slotCountOf(node) > 0
                || (report.table().members().get(node).state() == SlotMember.State.LEAVING
                        && report.table().holders().stream().anyMatch(holders -> holders.size() < SlotTable.COPIES));
        boolean moving = bytesPerSecond > 0 && !irreplaceable;
        String reason = irreplaceable ? "no other node can take its copies; start one, or remove it with --fewer-copies"
                : whyStalled(MoveKind.REMOVAL, report, List.of(node));
        return new Move(ApiJson.word(MoveKind.REMOVAL), node.value(), null, status.release().doneBytes(), pendingBytes,
                moving ? bytesPerSecond : 0, moving ? Math.ceilDiv(pendingBytes, bytesPerSecond) : null, moving ? null : reason);
    }

    private static String whyStalled(MoveKind kind, Report report, List<NodeId> waiting) {
        Function<SlotStatus, Progress> fetched = kind == MoveKind.REPAIR ? SlotStatus::repair : SlotStatus::rebalance;
        List<NodeId> full = nodes(report, status -> fetched.apply(status).pendingChunks() > 0 && !hasRoom(status));
        if (!full.isEmpty()) {
            return "there is no room on " + names(full);
        }
        if (!absentHolders(report).isEmpty()) {
            return "there is no answer from " + names(absentHolders(report));
        }
        if (kind != MoveKind.REPAIR && !nodes(report, status -> status.repair().pendingChunks() > 0).isEmpty()) {
            return "the repair goes first";
        }
        if (!nodes(report, status -> status.surveyedVersion() != report.table().version()).isEmpty()) {
            return "the nodes are still comparing their chunks";
        }
        return "no chunk has moved lately (if that lasts, read the log of " + names(waiting) + ")";
    }

    private static List<NodeId> nodes(Report report, Predicate<SlotStatus> test) {
        return report.nodes().entrySet().stream().filter(node -> test.test(node.getValue())).map(Map.Entry::getKey).toList();
    }

    static boolean isLeaving(SlotMember member) {
        return member.state() == SlotMember.State.LEAVING || member.state() == SlotMember.State.DISPENSABLE;
    }

    static List<NodeId> absentHolders(Report report) {
        return report.table().members().keySet().stream()
                .filter(node -> !report.nodes().containsKey(node) && report.table().slotCountOf(node) > 0).toList();
    }

    static boolean hasRoom(SlotStatus status) {
        return status.disks().stream().anyMatch(disk -> disk.state() == DiskStatus.State.IN_USE
                && disk.freeBytes() - disk.reserveBytes() > 2L * ChunkRun.CHUNK_BYTES);
    }

    static long usedBytes(SlotStatus status) {
        return status.disks().stream().mapToLong(DiskStatus::usedBytes).sum();
    }

    static String names(List<NodeId> nodes) {
        return nodes.stream().limit(MAX_NAMED_NODES).map(NodeId::value).collect(Collectors.joining(", "))
                + (nodes.size() > MAX_NAMED_NODES ? " and " + (nodes.size() - MAX_NAMED_NODES) + " more" : "");
    }
}
