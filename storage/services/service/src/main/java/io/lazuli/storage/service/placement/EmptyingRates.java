package io.lazuli.storage.service.placement;

import io.lazuli.api.ApiJson;
import io.lazuli.api.storage.PlacementApi.Move;
import io.lazuli.api.storage.PlacementApi.MoveKind;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.placement.ChunkPlacement.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Measures how fast disks are emptied, from their used bytes in successive reports. Any thread may use it. */
final class EmptyingRates {

    /** Once a disk has been watched for so long, its rate is taken over at least this time. */
    static final Duration WINDOW = Duration.ofSeconds(30);

    private record DiskKey(NodeId node, String path) {}

    private record Sample(long nanos, long usedBytes) {}

    private record History(long firstUsedBytes, Sample older, Sample newer) {}

    private Map<DiskKey, History> histories = Map.of();

    /** Returns a move for each disk that is being emptied, and forgets all other disks. */
    synchronized List<Move> observe(Report report, long nowNanos) {
        Map<DiskKey, History> next = new HashMap<>();
        List<Move> moves = new ArrayList<>();
        report.nodes().forEach((node, status) -> {
            for (DiskStatus disk : status.disks()) {
                if (disk.state() == DiskStatus.State.EMPTYING && disk.usedBytes() > 0) {
                    DiskKey key = new DiskKey(node, disk.path());
                    Sample now = new Sample(nowNanos, disk.usedBytes());
                    next.put(key, advance(histories.get(key), now));
                    moves.add(move(key, next.get(key), now, ChunkMoves.hasRoom(status)));
                }
            }
        });
        histories = next;
        return moves;
    }

    private static History advance(History history, Sample now) {
        if (history == null || now.usedBytes() > history.newer().usedBytes()) {
            return new History(now.usedBytes(), now, now);
        }
        return now.nanos() - history.newer().nanos() < WINDOW.toNanos() ? history
                : new History(history.firstUsedBytes(), history.newer(), now);
    }

    private static Move move(DiskKey key, History history, Sample now, boolean hasRoom) {
        long millis = TimeUnit.NANOSECONDS.toMillis(now.nanos() - history.older().nanos());
        long bytesPerSecond = millis <= 0 ? 0 : Math.ceilDiv((history.older().usedBytes() - now.usedBytes()) * 1_000, millis);
        String stalledBy = null;
        if (bytesPerSecond == 0 && !hasRoom) {
            stalledBy = "the other disks of " + key.node() + " have no room";
        } else if (bytesPerSecond == 0 && millis >= WINDOW.toMillis()) {
            stalledBy = "no chunk has moved lately (if that lasts, read the log of " + key.node() + ")";
        }
        return new Move(ApiJson.word(MoveKind.EMPTYING), key.node().value(), key.path(),
                history.firstUsedBytes() - now.usedBytes(), now.usedBytes(), bytesPerSecond,
                bytesPerSecond > 0 ? Math.ceilDiv(now.usedBytes(), bytesPerSecond) : null, stalledBy);
    }
}
