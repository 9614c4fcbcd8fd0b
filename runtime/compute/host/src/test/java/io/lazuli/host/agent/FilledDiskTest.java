package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.FilledDisk;
import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real roles write real files. The disk has 12 MiB for them, of which 4 MiB are its reserve. */
class FilledDiskTest extends AgentFixture {

    private static final long MIB = 1 << 20;

    @TempDir
    static Path shared;

    private static Path jar;
    private static String digest;

    private final NodeWarnings warnings = new NodeWarnings();
    private final TestProbe<FilledDisk> bars = kit.createTestProbe();
    /** A look reads the free space before and after it measures the files. */
    private final CountDownLatch firstLook = new CountDownLatch(2);
    private volatile CompletionStage<Boolean> answer = CompletableFuture.failedStage(new IOException("the store is full"));

    @BeforeAll
    static void buildRole() throws Exception {
        jar = new RoleJarBuilder().conf("roles {}").source("t.Writing", """
                package t;
                import java.nio.file.*;
                public class Writing implements io.lazuli.role.WorkerRole {
                    public void run(io.lazuli.role.RoleContext c) throws Exception {
                        Path directory = c.settings().containsKey("relative") ? Path.of(".") : c.workDirectory();
                        Files.write(directory.resolve("data"), new byte[Integer.parseInt(c.settings().get("mib")) << 20]);
                        c.pause(java.time.Duration.ofHours(1));
                    }
                }""").write(shared.resolve("roles.jar"));
        digest = digestOf(jar);
    }

    @BeforeEach
    void awaitFirstLook() throws InterruptedException {
        firstLook.await();
    }

    @Override
    Path jar() {
        return jar;
    }

    @Override
    String digest() {
        return digest;
    }

    @Override
    DiskNeeds disk() {
        return new DiskNeeds(this::freeBytes, 4 * MIB, warnings, filled -> {
            bars.ref().tell(filled);
            return answer;
        });
    }

    @Test
    void aRoleThatFillsTheDiskIsStoppedAndNamedUntilItIsRestarted() {
        InstanceSpec modest = spec("shop/modest/0", 1, Isolation.NODE, Map.of("mib", "0"));
        InstanceSpec greedy = spec("shop/greedy/0", 1, Isolation.NODE, Map.of("mib", "9"));
        assign(1, modest, greedy);

        assertEquals("its files filled the disk of node-1; 'lazuli restart' starts it again",
                await("shop/greedy/0", status -> status.state() == InstanceState.FAILED).lastError());
        List<String> stopped = List.of("the instances of shop/greedy on node-1 are stopped, because their files in "
                + "host/instances/shop.greedy.* filled its disk; correct the role and deploy it, or start each again, as with "
                + "'lazuli restart shop/greedy/0'");
        awaitWarnings(stopped);
        bars.receiveSeveralMessages(2, PATIENCE).forEach(filled -> assertEquals(greedy.copy(), filled.copy()));
        assign(1, modest, greedy);
        NodeReport report = awaitReport(any -> true);
        assertEquals(InstanceState.FAILED, status(report, "shop/greedy/0").orElseThrow().state());
        assertEquals(0, await("shop/modest/0", status -> status.state() == InstanceState.READY).restartCount());

        answer = CompletableFuture.completedStage(true);
        assign(1, modest);
        awaitGone("shop/greedy/0");
        bars.receiveSeveralMessages(3, PATIENCE);
        assertEquals(stopped, warnings.current());

        answer = CompletableFuture.completedStage(false);
        assign(1, modest, spec("shop/greedy/0", 2, Isolation.NODE, Map.of("mib", "5")));
        awaitWarnings(List.of("on the nearly full disk of node-1, role shop/greedy has at least 4 MiB in "
                + "host/instances/shop.greedy.*; make it keep fewer files, or it is stopped when they fill the disk"));
        await("shop/greedy/0", status -> status.state() == InstanceState.READY);
    }

    @Test
    void filesUnderRelativePathsStopTheRoleHostAndAreKept() {
        assign(1, spec("shop/greedy/0", 1, Isolation.SERVICE, Map.of("mib", "9", "relative", "")));

        await("shop/greedy/0", status -> status.state() == InstanceState.FAILED);

        assertTrue(warnings.current().getLast().contains("in host/work/shop filled its disk; delete these files"));
        assertTrue(Files.exists(directory.resolve("host/work/shop/data")));
    }

    private void awaitWarnings(List<String> expected) {
        reports.awaitAssert(PATIENCE, () -> {
            assertEquals(expected, warnings.current());
            return null;
        });
    }

    private long freeBytes() {
        File host = directory.resolve("host").toFile();
        long usedBytes = bytesBelow(new File(host, "instances")) + bytesBelow(new File(host, "work"));
        firstLook.countDown();
        return 12 * MIB - usedBytes;
    }

    private static long bytesBelow(File file) {
        File[] entries = file.listFiles();
        return entries == null ? file.length() : Stream.of(entries).mapToLong(FilledDiskTest::bytesBelow).sum();
    }

    private static InstanceSpec spec(String key, long generation, Isolation isolation, Map<String, String> settings) {
        return new InstanceSpec(
                InstanceKey.parse(key), generation, digest, RoleKind.WORKER, "t.Writing", isolation, settings, NEVER_MILLIS, 64);
    }
}
