package io.lazuli.bench;

import static io.lazuli.bench.NumberedBlobs.COPIES;

import io.lazuli.api.storage.PartitionApi.NodeChunks;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Fills one container until the cloud is full, and counts the blobs that have three copies. */
final class CapacityTrial {

    /** Shorter intervals shorten the run. Reserves, rates and the size of extents are as shipped. */
    static final List<String> NODE_OPTIONS = List.of("-Dlazuli.chunk.local.care-interval=1s",
            "-Dlazuli.chunk.replication.compare-interval=3s", "-Dlazuli.chunk.replication.settle=1s");

    private static final Duration QUIET_TIME = Duration.ofSeconds(5);
    private static final int MAX_FILL_PASSES = 8;
    /** A pass that adds no more than this share of the blobs is the last. */
    private static final double LAST_PASS_SHARE = 0.005;

    private CapacityTrial() {}

    static long fill(SmallDiskCloud cloud, NumberedBlobs blobs) throws IOException, InterruptedException {
        List<NodeChunks> nodes = blobs.count() == 0 ? List.of() : awaitRest(cloud);
        // A refusal need not be final, because compaction may free more space.
        for (int pass = 1; pass <= MAX_FILL_PASSES; pass++) {
            int added = blobs.add(Integer.MAX_VALUE);
            cloud.log("the cloud took " + added + " more blobs, and has " + blobs.count());
            if (added > 0) {
                nodes = awaitRest(cloud);
            }
            if (added <= LAST_PASS_SHARE * blobs.count()) {
                break;
            }
        }
        blobs.verify();
        long inFiles = blobs.countOnThreeDisks(cloud.liveDisks());
        // Each copy that the sum lacks costs one blob, and each unacknowledged put may have left three copies.
        long byCounts = nodes.stream().mapToLong(NodeChunks::chunks).sum() - (long) COPIES * blobs.unacknowledgedPuts()
                - (COPIES - 1L) * blobs.count();
        cloud.log("all blobs were read back; with three copies: " + inFiles + " by the files, " + byCounts + " by the counts");
        // Three nodes drop nothing, so their files are exact. A baseline that is too low would raise the ratios.
        return nodes.size() == COPIES ? inFiles : Math.min(inFiles, byCounts);
    }

    private static List<NodeChunks> awaitRest(SmallDiskCloud cloud) throws IOException, InterruptedException {
        return cloud.awaitRest(QUIET_TIME, (nodes, changedAtMillis) ->
                nodes.stream().allMatch(node -> node.chunks() > 0 && node.comparedAtMillis() > changedAtMillis));
    }
}
