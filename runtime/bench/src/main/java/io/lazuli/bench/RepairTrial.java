package io.lazuli.bench;

import static io.lazuli.bench.NumberedBlobs.COPIES;

import io.lazuli.api.cluster.NodeApi;
import io.lazuli.api.storage.PartitionApi.NodeChunks;
import io.lazuli.cli.admin.AdminClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Kills the last node of a cloud, and measures the time from {@code node replace} until each blob has three copies again. */
final class RepairTrial {

    /** The default of {@code lazuli.chunk.replication.settle}: younger chunks are not repaired yet. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(10);

    record Result(long lostChunks, double seconds) {}

    private RepairTrial() {}

    /** @param chunksToLose blobs are added until the last node has so many */
    static Result run(SmallDiskCloud cloud, NumberedBlobs blobs, int chunksToLose) throws IOException, InterruptedException {
        String victim = "node-" + cloud.launched().nodes();
        cloud.await("all nodes have compared their chunks", RepairTrial::nothingIsMissing);
        for (int held = 0; held < chunksToLose; held = chunksOf(victim, cloud.await("blobs are added", nodes -> true))) {
            if (blobs.add(chunksToLose - held) == 0) {
                throw new IOException("the cloud is full, and " + victim + " has only " + held + " chunks");
            }
        }
        long wantedCopies = (long) COPIES * blobs.count();
        long maxCopies = wantedCopies + (long) COPIES * blobs.unacknowledgedPuts();
        int lostChunks = chunksOf(victim, cloud.awaitRest(SETTLE_TIME, (nodes, changedAtMillis) ->
                nothingIsMissing(nodes) && copies(nodes) >= wantedCopies && copies(nodes) <= maxCopies));

        AdminClient admin = cloud.launched().adminClient();
        cloud.killLastNode();
        // The request is refused until the cluster has removed the node.
        cloud.await(victim + " is replaced", nodes -> {
            admin.call(NodeApi.REPLACE, new NodeApi.OfNode(victim));
            return true;
        });
        long replacedNanos = System.nanoTime();
        cloud.await("all blobs have three copies", nodes -> nothingIsMissing(nodes) && copies(nodes) >= wantedCopies);
        double seconds = (System.nanoTime() - replacedNanos) / 1e9;

        long repaired = blobs.countOnThreeDisks(cloud.liveDisks());
        if (repaired < blobs.count()) {
            throw new IOException("no node misses a chunk, but " + (blobs.count() - repaired) + " blobs lack a copy");
        }
        blobs.verify();
        return new Result(lostChunks, seconds);
    }

    private static boolean nothingIsMissing(List<NodeChunks> nodes) {
        return nodes.stream().allMatch(node -> node.comparedAtMillis() > 0 && node.missingChunks() == 0);
    }

    private static long copies(List<NodeChunks> nodes) {
        return nodes.stream().mapToLong(NodeChunks::chunks).sum();
    }

    private static int chunksOf(String name, List<NodeChunks> nodes) {
        return Math.toIntExact(copies(nodes.stream().filter(node -> node.node().equals(name)).toList()));
    }
}
