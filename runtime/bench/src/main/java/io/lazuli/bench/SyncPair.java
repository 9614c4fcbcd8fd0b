package io.lazuli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Two folders that a tool keeps equal. Each measurement changes the first. */
final class SyncPair {

    private static final int SMALL_FILE_BYTES = 8 << 10;
    private static final int SAVED_BYTES = 20_000;
    /** {@code rclone bisync} refuses a folder that is empty, or in which all has changed. */
    private static final int FIRST_FILES = 3;
    private static final long QUIET_MILLIS = 1_000;
    private static final long POLL_MILLIS = 2;
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(10);
    /** Before idleness is measured, the compiler of a JVM and the database of Syncthing finish their work. */
    private static final long REST_SECONDS = 5;

    private final SyncTool tool;
    private final Path a;
    private final Path b;
    /** What is new is written here, and then moved into the first folder at one instant. */
    private final Path draft;
    private final List<CountedLink> links;
    private final Servers servers;
    private final List<Process> processes;
    private final Path saved;

    private interface Change {
        void happen() throws IOException;
    }

    /** @param bytes of each link */
    record Carried(double seconds, List<Long> bytes) {

        String traffic() {
            return bytes.stream().filter(count -> count > 0).map(SyncPair::size).collect(Collectors.joining(" + "));
        }

        String figures() {
            return String.format(Locale.ROOT, "%.2f s; %s", seconds, traffic());
        }
    }

    /** Returns when the tool has carried a few files. */
    SyncPair(SyncTool tool, Path directory, List<CountedLink> links, Servers servers) throws IOException, InterruptedException {
        this.tool = tool;
        this.a = Files.createDirectories(directory.resolve("a"));
        this.b = Files.createDirectories(directory.resolve("b"));
        this.draft = directory.resolve("draft");
        this.links = links;
        this.servers = servers;
        List<Path> first = SyncFiles.writeSmall(a, FIRST_FILES, SMALL_FILE_BYTES, 0);
        saved = first.getFirst();
        processes = tool.start(a, b, links);
        awaitEqual(first);
    }

    Carried addSmallFiles(String folder, int count) throws IOException, InterruptedException {
        List<Path> names = SyncFiles.writeSmall(draft, count, SMALL_FILE_BYTES, folder.hashCode()).stream()
                .map(Path.of(folder)::resolve).toList();
        return carry(names, () -> Files.move(draft, a.resolve(folder)));
    }

    String save(int rounds) throws IOException, InterruptedException {
        SplittableRandom random = new SplittableRandom(rounds);
        List<Carried> all = new ArrayList<>();
        while (all.size() < rounds) {
            byte[] content = SyncFiles.bytes(random, SAVED_BYTES + all.size());
            all.add(carry(List.of(saved), () -> Files.write(a.resolve(saved), content)));
        }
        all.sort(Comparator.comparing(Carried::seconds));
        Carried median = all.get(rounds / 2);
        return String.format(Locale.ROOT, "%.3f s (%.3f s); %s", median.seconds(), all.getLast().seconds(), median.traffic());
    }

    /** Replaces the large file, as a program does that has inserted something. */
    Carried putLargeFile(int mebibytes, int insertedBytes) throws IOException, InterruptedException {
        Path name = Path.of("large.bin");
        SyncFiles.writeLarge(draft, mebibytes, insertedBytes);
        return carry(List.of(name), () -> Files.move(draft, a.resolve(name), StandardCopyOption.ATOMIC_MOVE));
    }

    String idle(int seconds) throws InterruptedException {
        if (processes.isEmpty()) {
            return "does not run";
        }
        TimeUnit.SECONDS.sleep(REST_SECONDS);
        long cpuNanos = cpuNanos();
        long requests = requests();
        long bytes = allBytes();
        TimeUnit.SECONDS.sleep(seconds);
        return String.format(Locale.ROOT, "%d ms of CPU; %d requests; %s",
                TimeUnit.NANOSECONDS.toMillis(cpuNanos() - cpuNanos), requests() - requests, size(allBytes() - bytes));
    }

    private Carried carry(List<Path> names, Change change) throws IOException, InterruptedException {
        servers.run("flush", List.of("sync", "-f", a.toString()));
        awaitQuiet();
        List<Long> before = links.stream().map(CountedLink::bytes).toList();
        long startNanos = System.nanoTime();
        change.happen();
        FutureTask<Long> arrival = new FutureTask<>(() -> awaitEqual(names));
        Thread.ofPlatform().daemon().start(arrival);
        tool.carry();
        double seconds = (await(arrival) - startNanos) / 1e9;
        awaitQuiet();
        return new Carried(seconds,
                IntStream.range(0, links.size()).mapToObj(i -> links.get(i).bytes() - before.get(i)).toList());
    }

    private static long await(FutureTask<Long> arrival) throws IOException, InterruptedException {
        try {
            return arrival.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
    }

    /**
     * Returns the {@link System#nanoTime} at which the last of the files was equal. Each change has another size, and all
     * tools give a file its name when it is whole. So sizes tell the time, and the contents are compared afterwards.
     */
    private long awaitEqual(List<Path> names) throws IOException, InterruptedException {
        long sinceNanos = System.nanoTime();
        for (Path name : names) {
            long size = Files.size(a.resolve(name));
            while (b.resolve(name).toFile().length() != size) {
                if (System.nanoTime() - sinceNanos > PATIENCE_NANOS || !processes.stream().allMatch(Process::isAlive)) {
                    throw new IOException(tool.name() + " has not carried " + name);
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
        long nanos = System.nanoTime();
        for (Path name : names) {
            if (Files.mismatch(a.resolve(name), b.resolve(name)) >= 0) {
                throw new IOException(tool.name() + " has given " + name + " its size, but not its content");
            }
        }
        return nanos;
    }

    private void awaitQuiet() throws InterruptedException {
        for (long before = -1; before != allBytes(); Thread.sleep(QUIET_MILLIS)) {
            before = allBytes();
        }
    }

    private long allBytes() {
        return links.stream().mapToLong(CountedLink::bytes).sum();
    }

    private long requests() {
        return links.stream().mapToLong(CountedLink::requests).sum();
    }

    private long cpuNanos() {
        return processes.stream().mapToLong(process -> ClosedLoop.cpuNanos(process.toHandle())).sum();
    }

    static String size(long bytes) {
        return bytes < 1_000_000 ? String.format(Locale.ROOT, "%.1f kB", bytes / 1e3)
                : String.format(Locale.ROOT, "%,.1f MB", bytes / 1e6);
    }
}
