package io.lazuli.cli.status;

import io.lazuli.api.storage.PartitionApi;
import io.lazuli.api.storage.PartitionApi.NodeChunks;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;

/** The bytes of blobs by node, for people. */
final class ChunkTable {

    private ChunkTable() {}

    static String of(PartitionApi.Chunks chunks) {
        Table table = new Table("NODE", "CHUNKS", "CONTENT", "FILES", "ON DISK", "FREE", "MISSING", "DAMAGED", "MENDED",
                "FETCHED", "VERIFIED", "ALL VERIFIED", "");
        for (NodeChunks node : chunks.nodes()) {
            if (node.answered()) {
                table.row(
                        node.node(), node.chunks(), bytes(node.contentBytes()), node.files(), bytes(node.fileBytes()),
                        bytes(node.freeBytes()), missing(node), node.damagedChunks(), node.repairedChunks(), node.fetchedChunks(),
                        bytes(node.verifiedBytes()), time(count(node.scrubbedAtMillis())), remark(node));
            } else {
                table.row(node.node(), "-", "-", "-", "-", "-", "-", "-", "-", "-", "-", "-", "does not answer");
            }
        }
        return table + (chunks.placement() == null ? "" : "\n\n" + PlacementText.details(chunks.placement()));
    }

    /** With how much is there of what should be, while it is being fetched. */
    private static String missing(NodeChunks node) {
        long missing = count(node.missingChunks());
        long held = count(node.chunks());
        if (count(node.comparedAtMillis()) == 0) {
            return "?";
        }
        return missing == 0 ? "0" : missing + " (" + 100 * held / (held + missing) + "% there)";
    }

    private static String remark(NodeChunks node) {
        String notWritable = Objects.requireNonNullElse(node.notWritable(), "");
        return notWritable.isEmpty() && count(node.refusedForClock()) > 0 ? "clocks differ" : notWritable;
    }

    private static String bytes(Long bytes) {
        return ByteCount.of(count(bytes));
    }

    /** An older node leaves out what it does not count. */
    private static long count(Long told) {
        return told == null ? 0 : told;
    }

    private static String time(long epochMillis) {
        return epochMillis == 0 ? "not yet" : Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
