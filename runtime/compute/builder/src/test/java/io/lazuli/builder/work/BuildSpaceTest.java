package io.lazuli.builder.work;

import static io.lazuli.builder.work.BuildExecutorTest.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class BuildSpaceTest {

    private static final int LARGE_BYTES = 4 << 20;

    /** A build that has written a file, and waits for its latch. */
    private record Running(CountDownLatch finish, Future<BuildOutcome<String>> outcome) {

        void assertSucceeds() throws Exception {
            finish.countDown();
            assertEquals(new BuildOutcome.Succeeded<>(""), outcome.get());
        }
    }

    private final ExecutorService threads = Executors.newCachedThreadPool();
    @TempDir
    Path directory;
    private BuildNode node;

    @BeforeEach
    void open() throws IOException {
        node = new BuildNode(directory, "");
    }

    @AfterEach
    void close() {
        threads.shutdownNow();
        threads.close();
    }

    @Test
    void theBuildThatFillsTheDiskIsStoppedAndAnotherProjectKeepsItsBuildAndItsCache() throws Exception {
        start("modest", "site", 1).assertSucceeds();
        Running modest = start("modest", "shop", 1);
        Running greedy = start("greedy", "big", LARGE_BYTES);

        node.freeBytesNow = () -> hasFiles("big") ? BuildNode.RESERVE_BYTES : Long.MAX_VALUE;

        assertFails("nearly full", greedy.outcome().get());
        modest.assertSucceeds();
        assertEquals(2, node.files("caches").size());
    }

    @Test
    void aLargeBuildEvictsOnlyTheCachesOfItsOwnProject() throws Exception {
        start("modest", "site", 1).assertSucceeds();
        start("greedy", "old", 1).assertSucceeds();
        Running greedy = start("greedy", "big", LARGE_BYTES);

        node.freeBytes = 2 * BuildNode.RESERVE_BYTES;
        node.executor.sweep();

        assertTrue(hasFiles("site") && !hasFiles("old"));
        node.freeBytes = Long.MAX_VALUE;
        greedy.assertSucceeds();
    }

    @Test
    void theCachesOfOneProjectGoBeforeTheBuildOfAnother() throws Exception {
        start("greedy", "big", LARGE_BYTES).assertSucceeds();
        Running modest = start("modest", "shop", 1);
        CountDownLatch freed = new CountDownLatch(1);

        node.freeBytesNow = () -> {
            if (hasFiles("big")) {
                return BuildNode.RESERVE_BYTES;
            }
            freed.countDown();
            return Long.MAX_VALUE;
        };

        freed.await();
        modest.assertSucceeds();
    }

    @Test
    void allBuildsEndIfTheDiskStaysFull() throws Exception {
        Running modest = start("modest", "shop", 1);
        Running greedy = start("greedy", "big", LARGE_BYTES);

        node.freeBytes = BuildNode.RESERVE_BYTES;

        assertFails("nearly full", greedy.outcome().get());
        assertFails("nearly full", modest.outcome().get());
    }

    @Test
    void aWriterThatNoMeasurementSeesIsStoppedAlsoWhileFilesAreBeingRemoved() throws Exception {
        BuildDirectories directories = new BuildDirectories(node.data);
        AtomicLong freeBytes = new AtomicLong(BuildNode.RESERVE_BYTES);
        DiskNeeds disk = new DiskNeeds(freeBytes::get, BuildNode.RESERVE_BYTES, new NodeWarnings(), DiskNeeds.unlimited().bar());
        BuildSpace space = new BuildSpace(directories, node.executor.caches(), () -> disk, node.clock, neverRun -> { });
        DiskGuard build = new DiskGuard("team", directories.take("running"), disk, LARGE_BYTES, new Cancellation());
        space.add(build);
        space.release(directories.take("ended"));

        space.relieve(disk);
        assertFalse(build.isCancelled());
        freeBytes.set(BuildNode.RESERVE_BYTES / 2);
        space.relieve(disk);

        assertTrue(build.isCancelled());
    }

    private boolean hasFiles(String deployment) throws IOException {
        return Stream.concat(node.files("running").stream(), node.files("caches").stream())
                .anyMatch(found -> found.getFileName().toString().startsWith(deployment + "."));
    }

    private Running start(String project, String deployment, int bytes) throws Exception {
        BuildJob job =
                new BuildJob(new Tenancy(project, "", false), 1, deployment, 0, 1, Map.of(), Map.of(), MirrorAccess.NONE, false);
        byte[] content = new byte[bytes];
        new Random(TestSeed.get()).nextBytes(content);
        CountDownLatch written = new CountDownLatch(1);
        CountDownLatch finish = new CountDownLatch(1);
        Future<BuildOutcome<String>> outcome = threads.submit(() -> node.run(job, Map.of("a", ""), workspace -> {
            Files.write(workspace.cache("any").resolve("file"), content);
            written.countDown();
            finish.await();
            return "";
        }));
        written.await();
        return new Running(finish, outcome);
    }
}
