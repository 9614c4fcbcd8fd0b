package io.lazuli.bench;

import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.BroadcastPace;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures which share of an even load the busiest node takes, in clouds of several sizes. It prints a table in Markdown, and its
 * progress on standard error. Run by hand, on Linux.
 */
@Command(name = "share-benchmark", mixinStandardHelpOptions = true, sortOptions = false, showDefaultValues = true)
public final class ShareBenchmark implements Callable<Integer> {

    /** The quick compiler is done after a short warm-up. With large memtables, Raft logs stay in their write-ahead files. */
    private static final List<String> NODE_OPTIONS = List.of("-XX:TieredStopAtLevel=1",
            "-Dlazuli.store.raft.log-storage.memtable=64MiB", "-Dlazuli.store.raft.log-storage.wal=128MiB");

    @Option(names = "--distribution", required = true, description = "The distribution to measure. The last one counts.")
    private Path distribution;

    @Option(names = "--nodes", split = ",", defaultValue = "3,6,9", description = "The sizes of the clouds.")
    private List<Integer> sizes;

    @Option(names = "--max-groups", defaultValue = "auto", description = "It replaces the 1 that 'lazuli up' writes.")
    private String maxGroups;

    @Option(names = "--rate", defaultValue = "30", description = "Requests a second to the whole cloud.")
    private int perSecond;

    @Option(names = "--warm-up-seconds", defaultValue = "60", description = "How long the load runs before it is measured.")
    private int warmUpSeconds;

    @Option(names = "--seconds", defaultValue = "60", description = "How long the load is measured.")
    private int loadSeconds;

    @Option(names = "--idle-seconds", defaultValue = "60", description = "How long the idle cloud is measured.")
    private int idleSeconds;

    @Option(names = "--deploys", defaultValue = "3", description = "The figures of catalogs are the mean of so many deploys.")
    private int deploys;

    @Option(names = "--node-option", description = "One more option of the nodes' JVMs.")
    private List<String> extraNodeOptions = new ArrayList<>();

    @Option(names = "--port-offset", defaultValue = "4500", description = "Of each cloud; one runs at a time.")
    private int portOffset;

    public static void main(String[] args) {
        System.exit(new CommandLine(new ShareBenchmark()).setOverwrittenOptionsAllowed(true).execute(args));
    }

    @Override
    public Integer call() throws InterruptedException {
        if (Collections.min(sizes) < 2
                || IntStream.of(perSecond, warmUpSeconds, loadSeconds, idleSeconds, deploys).anyMatch(value -> value < 1)) {
            System.err.println("clouds need at least 2 nodes, and the rate, the durations and the deploys must be at least 1");
            return CommandLine.ExitCode.USAGE;
        }
        List<String> columns = new ArrayList<>();
        Map<String, String> rows = new LinkedHashMap<>();
        for (int nodes : sizes) {
            try {
                measure(nodes).forEach((title, figure) -> rows.merge(title, figure, (left, right) -> left + " | " + right));
                columns.add(nodes + " nodes");
            } catch (IOException | ExecutionException | AdminException | CliException e) {
                System.err.println("the cloud of " + nodes + " nodes has failed, and its directory is kept: " + e);
            }
        }
        System.out.printf("| Figure | %s |%n|---|%s%n", String.join(" | ", columns), "---|".repeat(columns.size()));
        rows.forEach((title, cells) -> System.out.printf("| %s | %s |%n", title, cells));
        return columns.size() == sizes.size() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private Map<String, String> measure(int nodes) throws IOException, InterruptedException, ExecutionException {
        Path directory = Files.createTempDirectory("share-benchmark");
        LaunchedCloud cloud = new LaunchedCloud(distribution.toAbsolutePath(), directory.resolve("cloud"), nodes, portOffset);
        NODE_OPTIONS.forEach(cloud::addNodeOption);
        cloud.addNodeOption("-Dlazuli.store.max-groups=" + maxGroups);
        // A node derives its timings from this number, and whether it takes the defaults of a crowded machine.
        cloud.addNodeOption("-Dlazuli.cluster.expected-nodes=" + Math.max(BroadcastPace.FEW_NODES + 1, Collections.max(sizes)));
        extraNodeOptions.forEach(cloud::addNodeOption);
        // Nodes outlive the process that started them, also after Ctrl-C.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> kill(cloud)));
        Map<String, String> figures;
        try {
            figures = new ShareTrial(cloud, directory,
                    new ShareTrial.Plan(perSecond, warmUpSeconds, loadSeconds, idleSeconds, deploys)).run();
        } finally {
            kill(cloud);
        }
        DurableFiles.deleteTree(directory);
        return figures;
    }

    private static void kill(LaunchedCloud cloud) {
        try {
            cloud.kill();
        } catch (IOException e) {
            System.err.println("nodes may be left running: " + e);
        }
    }
}
