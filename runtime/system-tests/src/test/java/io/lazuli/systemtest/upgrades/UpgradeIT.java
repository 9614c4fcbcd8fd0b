package io.lazuli.systemtest.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.local.Processes;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.systemtest.load.BlobTraffic;
import io.lazuli.systemtest.load.QueueTraffic;
import io.lazuli.systemtest.load.Traffic;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The nodes of a cloud are replaced by those of the next version, one by one, while clients work: nothing acknowledged
 * is lost, new forms are written only when the last node understands them, and from then on no node of this version
 * takes part any more.
 */
@Tag(Area.PROMISES)
class UpgradeIT {

    private static final int NODES = 3;
    private static final int NOW = FormatLevel.UNDERSTOOD.highest();
    /** New nodes start beside the clients, on the same machine. */
    private static final Duration REST = Duration.ofMillis(LongForm.choose(50, 20));
    private static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(20);
    private static final long[] BLOB_SIZES = {40_000, 300_001};
    private static final long MAX_BLOB_BYTES = 10_000_000;
    private static final Duration BLOB_TRY_TIMEOUT = Duration.ofSeconds(10);
    private static final long WHOLE_TIMEOUT_MILLIS = 240_000;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    @TempDir
    Path directory;

    @Test
    void nodeByNodeUnderLoadAndNotBack() throws Exception {
        Path future = FutureVersion.build(directory);
        List<Traffic> traffics = new ArrayList<>();
        try (LazuliCloud cloud = LazuliCloud.start(NODES)) {
            cloud.keepLogs();
            traffics.add(new QueueTraffic(cloud, "upgrade", VISIBILITY_TIMEOUT, REST));
            long seed = TestSeed.get();
            traffics.add(new BlobTraffic(cloud, "upgrade", 1, BLOB_SIZES, MAX_BLOB_BYTES, seed, BLOB_TRY_TIMEOUT));
            traffics.forEach(Traffic::start);
            Traffic.awaitService(traffics);
            cloud.use(future);
            for (String node : cloud.nodeIds()) {
                assertEquals(Collections.nCopies(NODES, NOW), levels(cloud), "the last node is not replaced yet");
                cloud.stop(node);
                cloud.awaitWhole(WHOLE_TIMEOUT_MILLIS);
            }
            await("the level has risen", () -> levels(cloud).equals(Collections.nCopies(NODES, FutureVersion.LEVEL)));
            Traffic.awaitService(traffics);
            assertEquals(List.of(), problems(traffics));
            thisVersionIsRefused(cloud);
            cloud.use(future);
            cloud.deleteLogs();
        } finally {
            traffics.forEach(Traffic::askToStop);
        }
    }

    /**
     * Neither one of the cloud's own nodes, which knows the level from its data, nor a new one, which asks the others.
     */
    private static void thisVersionIsRefused(LazuliCloud cloud) throws Exception {
        cloud.stop("node-1");
        cloud.use(LazuliCloud.launcher());
        Output up = cloud.run("up", "--nodes", Integer.toString(NODES + 1));
        assertTrue(up.error().contains("understands the formats of level " + FormatLevel.UNDERSTOOD), up.error());
        String tooOld = "the cloud is at level " + FutureVersion.LEVEL + ": it is too old";
        for (String name : List.of("console.log", "node.log")) {
            await("node-1 says why it ends", () -> log(cloud, "node-1", name).contains(tooOld));
            await("node-4 says why it ends", () -> log(cloud, "node-4", name).contains("the cloud refuses this node"));
        }
        assertTrue(log(cloud, "node-2", "node.log").contains(tooOld));
    }

    private static String log(LazuliCloud cloud, String node, String name) throws IOException {
        Path log = cloud.data().resolve(node).resolve("log").resolve(name);
        return Files.exists(log) ? Files.readString(log) : "";
    }

    private static List<Integer> levels(LazuliCloud cloud) throws IOException {
        List<Integer> levels = new ArrayList<>();
        for (String node : cloud.nodeIds()) {
            levels.add(Integer.parseInt(Files.readString(cloud.data().resolve(node).resolve("format-level")).strip()));
        }
        return levels;
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        long beganNanos = System.nanoTime();
        while (!condition.call()) {
            assertTrue(System.nanoTime() - beganNanos < TIMEOUT_NANOS, () -> "waited too long until " + what);
            Processes.pause();
        }
    }

    private static List<String> problems(List<Traffic> traffics) throws Exception {
        traffics.forEach(Traffic::askToStop);
        List<String> problems = new ArrayList<>();
        for (Traffic traffic : traffics) {
            traffic.awaitStop();
            problems.addAll(traffic.problems());
        }
        return problems;
    }
}
