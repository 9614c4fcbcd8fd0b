package io.lazuli.bench;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the time of {@code up} and the highest rates of queues, tables and blobs, and prints a table in Markdown. Two
 * distributions take turns in the order A B B A, so that a drift of the machine meets both alike. Run by hand.
 */
@Command(name = "cloud-benchmark", mixinStandardHelpOptions = true, sortOptions = false, showDefaultValues = true)
public final class CloudBenchmark implements Callable<Integer> {

    /** A workload that comes later can make the JIT discard code of an earlier one. */
    private static final int WARM_UP_PASSES = 2;
    private static final double MICRO_NANOS = 1e3;
    private static final double SECOND_MILLIS = 1e3;

    @Option(names = "--distribution", required = true, description = "The distribution to measure.")
    private Path distribution;

    @Option(names = "--beside", description = "Another distribution, to compare with.")
    private Path beside;

    @Option(names = "--large-blobs", description = "Measure only puts and gets of 1 MiB.")
    private boolean largeBlobs;

    @Option(names = "--nodes", defaultValue = "1", description = "Of each cloud.")
    private int nodes;

    @Option(names = "--connections", defaultValue = "64", description = "Each has one request under way.")
    private int connections;

    @Option(names = "--rounds", defaultValue = "4", description = "How often each figure is measured.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "3", description = "Of one measurement.")
    private int seconds;

    @Option(names = "--warm-up-seconds", defaultValue = "10", description = "Of each workload on each cloud.")
    private int warmUpSeconds;

    @Option(names = "--port-offset", defaultValue = "5000", description = "Of the first cloud; the other one follows it.")
    private int portOffset;

    @Option(names = "--data", defaultValue = "${sys:java.io.tmpdir}",
            description = "A directory on the disk to measure. The run needs some GB there, and deletes them.")
    private Path data;

    private record Sample(ClosedLoop.Result load, double nodeMicrosPerRequest) {}

    /** One distribution, and what was measured of it. */
    private record Side(String name, LaunchedCloud cloud, List<Duration> starts, Map<Workload, List<Sample>> samples) {

        Side(String name, LaunchedCloud cloud) {
            this(name, cloud, new ArrayList<>(), new LinkedHashMap<>());
        }
    }

    private final List<Side> sides = new ArrayList<>();

    public static void main(String[] args) {
        System.exit(new CommandLine(new CloudBenchmark()).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (nodes < 1 || connections < 1 || rounds < 1 || seconds < 1 || warmUpSeconds < 0) {
            System.err.println("nodes, connections, rounds and seconds must be at least 1, and the warm-up at least 0");
            return CommandLine.ExitCode.USAGE;
        }
        Path directory = Files.createTempDirectory(data, "cloud-benchmark");
        sides.add(new Side("measured", new LaunchedCloud(distribution, directory.resolve("measured"), nodes, portOffset)));
        if (beside != null) {
            int offset = sides.getFirst().cloud.nextPortOffset();
            sides.add(new Side("beside", new LaunchedCloud(beside, directory.resolve("beside"), nodes, offset)));
        }
        // Nodes outlive the process that started them, also after Ctrl-C.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(directory)));
        if (!largeBlobs) {
            measureStarts();
        }
        warmUp();
        measureRates();
        return print() == 0 ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    /** No other cloud runs meanwhile. The first start of each does not count: it records the archives for fast starts. */
    private void measureStarts() throws IOException, InterruptedException {
        for (int round = 0; round <= rounds; round++) {
            for (Side side : inTurn(round)) {
                Duration time = side.cloud.up();
                System.err.println(side.name + ": up took " + time.toMillis() + " ms");
                if (round > 0) {
                    side.starts.add(time);
                }
                side.cloud.remove();
            }
        }
    }

    private void warmUp() throws IOException, InterruptedException {
        for (Side side : sides) {
            side.cloud.up();
            for (Workload workload : workloads()) {
                workload.prepare(side.cloud.endpoints(workload.service).getFirst());
            }
        }
        for (int pass = 0; pass < WARM_UP_PASSES; pass++) {
            for (Workload workload : workloads()) {
                for (Side side : inTurn(pass)) {
                    load(side, workload, Duration.ofSeconds(warmUpSeconds).dividedBy(WARM_UP_PASSES), "warm-up");
                }
            }
        }
    }

    private void measureRates() throws IOException, InterruptedException {
        for (int round = 1; round <= rounds; round++) {
            for (Workload workload : workloads()) {
                for (Side side : inTurn(round)) {
                    side.samples.computeIfAbsent(workload, first -> new ArrayList<>())
                            .add(load(side, workload, Duration.ofSeconds(seconds), "round " + round));
                }
            }
        }
    }

    private List<Workload> workloads() {
        return largeBlobs ? Workload.LARGE_BLOBS : Workload.STANDARD;
    }

    private List<Side> inTurn(int round) {
        return round % 2 == 0 ? sides : sides.reversed();
    }

    private Sample load(Side side, Workload workload, Duration time, String stage) throws IOException, InterruptedException {
        long cpuNanos = side.cloud.cpuNanos();
        ClosedLoop.Result result = ClosedLoop.run(workload, side.cloud.endpoints(workload.service), connections, time);
        System.err.printf(Locale.ROOT, "%s, %s: %s: %,.0f/s, %d failed, the client took %.2f cores%n",
                side.name, stage, workload.title, result.perSecond(), result.failures(), result.clientCores());
        return new Sample(result, (side.cloud.cpuNanos() - cpuNanos) / MICRO_NANOS / Math.max(1, result.answered()));
    }

    /** Returns how many requests have failed. */
    private long print() {
        System.out.println("| Request | Distribution | A second: median (range) | p50 | p99 | CPU time of the nodes | Failed |");
        System.out.println("|---|---|---|---|---|---|---|");
        long allFailures = 0;
        for (Workload workload : workloads()) {
            for (Side side : sides) {
                List<Sample> samples = side.samples.get(workload);
                long failures = samples.stream().mapToLong(sample -> sample.load.failures()).sum();
                allFailures += failures;
                System.out.printf(Locale.ROOT, "| %s | %s | %s | %.1f ms | %.1f ms | %.0f µs | %d |%n", workload.title, side.name,
                        medianAndRange("%,.0f", sorted(samples, sample -> sample.load.perSecond())),
                        median(sorted(samples, sample -> sample.load.p50Millis())),
                        median(sorted(samples, sample -> sample.load.p99Millis())),
                        median(sorted(samples, Sample::nodeMicrosPerRequest)), failures);
            }
        }
        System.out.println();
        sides.stream().filter(side -> !side.starts.isEmpty()).forEach(side -> System.out.println("Seconds of up, " + side.name
                + ": " + medianAndRange("%.1f", sorted(side.starts, time -> time.toMillis() / SECOND_MILLIS))));
        return allFailures;
    }

    private static <T> double[] sorted(List<T> samples, ToDoubleFunction<T> figure) {
        return samples.stream().mapToDouble(figure).sorted().toArray();
    }

    private static double median(double[] sorted) {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private static String medianAndRange(String format, double[] sorted) {
        return String.format(Locale.ROOT, format + " (" + format + " to " + format + ")",
                median(sorted), sorted[0], sorted[sorted.length - 1]);
    }

    private void cleanUp(Path directory) {
        try {
            for (Side side : sides) {
                side.cloud.end();
            }
            DurableFiles.deleteTree(directory);
        } catch (IOException | InterruptedException e) {
            System.err.println("nodes may still run in " + directory + ": " + e);
        }
    }
}
