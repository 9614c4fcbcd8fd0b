package io.lazuli.bench;

import io.lazuli.api.storage.PartitionApi;
import io.lazuli.api.storage.PartitionApi.NodeChunks;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** A {@link LaunchedCloud} whose nodes each have a tmpfs of the same size. It needs the right to mount. */
final class SmallDiskCloud implements AutoCloseable {

    private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);

    private final Path directory = Files.createTempDirectory("spread-benchmark");
    private final Servers commands = new Servers(directory);
    private final List<Path> disks = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private final LaunchedCloud cloud;
    private final int diskMebibytes;
    private AdminClient admin;
    private int liveNodes;
    private boolean keepsLogs = true;
    private boolean closed;

    /** It has no nodes until {@link #growTo}. */
    SmallDiskCloud(Path distribution, int diskMebibytes, int portOffset, List<String> nodeOptions) throws IOException {
        this.diskMebibytes = diskMebibytes;
        cloud = new LaunchedCloud(distribution, directory.resolve("cloud"), 0, portOffset);
        nodeOptions.forEach(cloud::addNodeOption);
        // Nodes and mounts outlive this process, also after Ctrl-C.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    LaunchedCloud launched() {
        return cloud;
    }

    /** Returns the data directories of the nodes that run. */
    List<Path> liveDisks() {
        return List.copyOf(disks.subList(0, liveNodes));
    }

    synchronized void growTo(int nodes) throws IOException, InterruptedException {
        if (closed) {
            throw new InterruptedException("the benchmark ends");
        }
        log("starting nodes until there are " + nodes + " in " + directory);
        while (disks.size() < nodes) {
            Path disk = Files.createDirectories(cloud.directoryOf("node-" + (disks.size() + 1)));
            commands.run("mount",
                    List.of("mount", "-t", "tmpfs", "-o", "mode=700,size=" + diskMebibytes + "m", "tmpfs", disk.toString()));
            disks.add(disk);
        }
        cloud.growTo(nodes);
        admin = cloud.adminClient();
        liveNodes = nodes;
        awaitReady();
    }

    /** Upgrades one node after the other. */
    void upgrade(Path distribution) throws IOException, InterruptedException {
        for (int node = 1; node <= liveNodes; node++) {
            log("upgrading node-" + node);
            cloud.upgrade(node, distribution);
            awaitReady();
        }
    }

    /** {@code up} may return when only a majority is ready. */
    private void awaitReady() throws IOException, InterruptedException {
        await("the cloud is ready", nodes -> admin.readiness().ready());
    }

    void killLastNode() throws IOException {
        cloud.process(liveNodes--).destroyForcibly();
    }

    /** Polls until exactly the live nodes answer and the condition holds. A refusal of the management API counts as "not yet". */
    List<NodeChunks> await(String what, Predicate<List<NodeChunks>> condition) throws IOException, InterruptedException {
        long beganNanos = System.nanoTime();
        long loggedNanos = beganNanos;
        String state = "";
        while (System.nanoTime() - beganNanos < WAIT_TIMEOUT.toNanos()) {
            try {
                List<NodeChunks> nodes = admin.call(PartitionApi.CHUNKS).nodes().stream().filter(NodeChunks::answered).toList();
                state = describe(nodes);
                if (nodes.size() == liveNodes && condition.test(nodes)) {
                    log(what + ": " + state);
                    return nodes;
                }
            } catch (AdminException | CliException e) {
                state = e.getMessage();
            }
            if (System.nanoTime() - loggedNanos > LOG_INTERVAL.toNanos()) {
                log("waiting until " + what + ": " + state);
                loggedNanos = System.nanoTime();
            }
            Thread.sleep(POLL_INTERVAL);
        }
        throw new IOException("waited too long until " + what + ": " + state);
    }

    /** Waits until the condition holds, and no node has gained, dropped or compacted chunks for the quiet time. */
    List<NodeChunks> awaitRest(Duration quietTime, RestCondition condition) throws IOException, InterruptedException {
        return await("the chunks are at rest", new Predicate<>() {
            private List<List<Long>> lastSizes = List.of();
            private long changedAtMillis;

            @Override
            public boolean test(List<NodeChunks> nodes) {
                List<List<Long>> sizes = nodes.stream().map(node -> List.of(node.chunks(), node.fileBytes())).toList();
                if (!sizes.equals(lastSizes)) {
                    lastSizes = sizes;
                    changedAtMillis = System.currentTimeMillis();
                }
                return System.currentTimeMillis() - changedAtMillis > quietTime.toMillis()
                        && condition.holds(nodes, changedAtMillis);
            }
        });
    }

    interface RestCondition {
        boolean holds(List<NodeChunks> nodes, long changedAtMillis);
    }

    private static String describe(List<NodeChunks> nodes) {
        return "chunks " + nodes.stream().map(NodeChunks::chunks).toList()
                + ", missing " + nodes.stream().map(node -> node.comparedAtMillis() == 0 ? "?" : node.missingChunks()).toList()
                + ", MiB in files " + nodes.stream().map(node -> node.fileBytes() >> 20).toList()
                + ", MiB free " + nodes.stream().map(node -> node.freeBytes() >> 20).toList();
    }

    void log(String message) {
        System.err.printf(Locale.ROOT, "%4d s  %s%n", Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(), message);
    }

    /** The measurement has succeeded, so {@link #close} leaves nothing. */
    synchronized void discardLogs() {
        keepsLogs = false;
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            cloud.kill();
            for (Path disk : disks) {
                if (Files.exists(disk.resolve("log/node.log"))) {
                    Files.copy(disk.resolve("log/node.log"), directory.resolve(disk.getFileName() + ".log"));
                }
                // A killed process keeps its files open until its last thread has ended.
                commands.run("umount", List.of("umount", "--lazy", disk.toString()));
            }
            if (keepsLogs) {
                log("the logs are kept in " + directory);
            } else {
                DurableFiles.deleteTree(directory);
            }
        } catch (IOException | InterruptedException e) {
            log("nodes or mounts may be left in " + directory + ": " + e);
        }
    }
}
