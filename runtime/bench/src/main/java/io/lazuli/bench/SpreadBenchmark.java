package io.lazuli.bench;

import static io.lazuli.bench.NumberedBlobs.COPIES;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures how capacity and repair time follow the number of nodes. It prints tables in Markdown, each row as soon as it is
 * known, and its progress on standard error. Run by hand, as root.
 */
@Command(name = "spread-benchmark", mixinStandardHelpOptions = true, sortOptions = false, showDefaultValues = true)
public final class SpreadBenchmark implements Callable<Integer> {

    /** The nodes have as many Raft groups as on machines of their own, but they share a few cores. */
    private static final List<String> NODE_OPTIONS =
            List.of("-Dlazuli.store.max-groups=3", "-XX:TieredStopAtLevel=1", "-Dlazuli.cluster.acceptable-pause=8s");
    private static final int BLOBS_PER_MEBIBYTE = (1 << 20) / NumberedBlobs.BLOB_BYTES;

    private enum Part { CAPACITY, UPGRADE, REPAIR }

    @Option(names = "--distribution", required = true, description = "The distribution to measure.")
    private Path distribution;

    @Option(names = "--parts", split = ",", defaultValue = "capacity,repair", description = "Of capacity, upgrade and repair.")
    private List<Part> parts;

    @Option(names = "--older", description = "The distribution that fills the first three nodes in the part upgrade.")
    private Path older;

    @Option(names = "--grow-to", split = ",", defaultValue = "4,6,9", description = "The sizes to which three full nodes grow.")
    private List<Integer> growthSizes;

    @Option(names = "--disk-mib", defaultValue = "600",
            description = "The size of each disk, which is in memory. The part repair adds twice --lost-mib.")
    private int diskMebibytes;

    @Option(names = "--repair-nodes", split = ",", defaultValue = "4,9", description = "The sizes of clouds that lose a node.")
    private List<Integer> repairSizes;

    @Option(names = "--lost-mib", defaultValue = "250", description = "The content on the lost node.")
    private int lostMebibytes;

    @Option(names = "--fetch-per-second", defaultValue = "1MiB", description = "The rate of each node in the part repair.")
    private String fetchRate;

    @Option(names = "--node-option", description = "One more option of the nodes' JVMs.")
    private List<String> extraNodeOptions = new ArrayList<>();

    @Option(names = "--port-offset", defaultValue = "5500", description = "Of each cloud; one runs at a time.")
    private int portOffset;

    public static void main(String[] args) {
        System.exit(new CommandLine(new SpreadBenchmark()).setCaseInsensitiveEnumValuesAllowed(true).execute(args));
    }

    @Override
    public Integer call() throws InterruptedException {
        if ((parts.contains(Part.UPGRADE) && older == null) || diskMebibytes < 1 || lostMebibytes < 1
                || Stream.concat(growthSizes.stream(), repairSizes.stream()).anyMatch(nodes -> nodes <= COPIES)) {
            System.err.println("the part upgrade needs --older, sizes must be at least 1 MiB, and clouds at least 4 nodes");
            return CommandLine.ExitCode.USAGE;
        }
        int exitCode = CommandLine.ExitCode.OK;
        for (Part part : parts) {
            try {
                if (part == Part.REPAIR) {
                    measureRepair();
                } else {
                    measureCapacity(part == Part.UPGRADE);
                }
            } catch (IOException e) {
                System.out.println("The part " + part + " has failed: " + e);
                exitCode = CommandLine.ExitCode.SOFTWARE;
            }
            System.out.println();
        }
        return exitCode;
    }

    private void measureCapacity(boolean upgrades) throws IOException, InterruptedException {
        System.out.printf("| Nodes%s | Acknowledged | With three copies | Against N/3 times the first | Failed requests |%n"
                + "|---|---|---|---|---|%n", upgrades ? ", upgraded when three were full" : "");
        try (SmallDiskCloud cloud = newCloud(upgrades ? older : distribution, diskMebibytes, CapacityTrial.NODE_OPTIONS)) {
            NumberedBlobs blobs = start(cloud, COPIES);
            long baseline = CapacityTrial.fill(cloud, blobs);
            printCapacity(COPIES, blobs, baseline, baseline);
            if (upgrades) {
                cloud.upgrade(distribution);
            }
            for (int nodes : growthSizes.stream().sorted().toList()) {
                cloud.growTo(nodes);
                printCapacity(nodes, blobs, CapacityTrial.fill(cloud, blobs), baseline);
            }
            cloud.discardLogs();
        }
    }

    private static void printCapacity(int nodes, NumberedBlobs blobs, long withThreeCopies, long baseline) {
        System.out.printf(Locale.ROOT, "| %d | %d MiB | %d MiB | %.2f | %d |%n", nodes, blobs.count() / BLOBS_PER_MEBIBYTE,
                withThreeCopies / BLOBS_PER_MEBIBYTE, (double) withThreeCopies * COPIES / nodes / baseline,
                blobs.failedRequests());
    }

    private void measureRepair() throws IOException, InterruptedException {
        System.out.printf("| Nodes | On the lost node | Until three copies, at %s/s | Against the first | Failed requests |%n"
                + "|---|---|---|---|---|%n", fetchRate);
        List<RepairTrial.Result> results = new ArrayList<>();
        for (int nodes : repairSizes) {
            try (SmallDiskCloud cloud = newCloud(distribution, diskMebibytes + 2 * lostMebibytes,
                    List.of("-Dlazuli.chunk.replication.fetch-per-second=" + fetchRate))) {
                NumberedBlobs blobs = start(cloud, nodes);
                RepairTrial.Result result = RepairTrial.run(cloud, blobs, lostMebibytes * BLOBS_PER_MEBIBYTE);
                results.add(result);
                System.out.printf(Locale.ROOT, "| %d | %d MiB | %.1f s | %.2f | %d |%n", nodes,
                        result.lostChunks() / BLOBS_PER_MEBIBYTE, result.seconds(),
                        result.seconds() / results.getFirst().seconds(), blobs.failedRequests());
                cloud.discardLogs();
            }
        }
    }

    private SmallDiskCloud newCloud(Path firstDistribution, int mebibytes, List<String> options) throws IOException {
        return new SmallDiskCloud(firstDistribution, mebibytes, portOffset,
                Stream.of(NODE_OPTIONS, options, extraNodeOptions).flatMap(List::stream).toList());
    }

    private static NumberedBlobs start(SmallDiskCloud cloud, int nodes) throws IOException, InterruptedException {
        cloud.growTo(nodes);
        return new NumberedBlobs(cloud.launched().endpoints(Workload.Service.BLOB).getFirst());
    }
}
