package io.lazuli.systemtest.upgrades;

import static io.lazuli.systemtest.load.NumberedOrders.NAME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.data.tables.TableServiceClient;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.Processes;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.kernel.files.MasterKeyFile;
import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.load.NumberedOrders;
import io.lazuli.systemtest.load.Traffic;
import io.lazuli.systemtest.support.EchoRole;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** {@code lazuli upgrade} and {@code lazuli node restart} on real processes without a supervisor. Times are only printed. */
@Tag(Area.UPGRADES)
class UpgradeCommandIT {

    private static final int NOW = FormatLevel.UNDERSTOOD.highest();
    private static final int REQUESTS_PER_SECOND = Integer.getInteger("lazuli.fault.requestsPerSecond", 10);
    private static final String PACE = "-Dlazuli.upgrade.stop-delay=2s -Dlazuli.upgrade.min-ready=5s";
    private static final String FELL_BACK = "has returned to the version that it had";

    @TempDir
    private static Path files;
    private static String future;
    private static String crashing;
    private static String hanging;

    private LazuliCloud cloud;

    @BeforeAll
    static void makeArchives() throws Exception {
        FutureVersion.build(files);
        future = pack("lazuli");
        crashing = packBroken("crashing", "exit 1");
        hanging = packBroken("hanging", "exec sleep 600");
    }

    @Test
    void noRequestFailsInABrokenUpgradeAGoodOneAndItsFinish() throws Throwable {
        underLoad(() -> {
            timed("broken version", () -> assertFails(FELL_BACK, "upgrade", crashing, "--allow-root"));
            Await.until("the status warns", () -> cloud.run("status").text().contains("the upgrade has stopped"));
            cloud.command("upgrade", "rollback");
            cloud.awaitWhole();
            timed("upgrade", this::upgrade);
            timed("finish", this::finish);
        }, this::lostDisksAreRepairedAsTheManualSays);
    }

    @Test
    @Tag("long")
    void noRequestFailsInARollbackAndARestart() throws Throwable {
        underLoad(() -> {
            timed("upgrade", this::upgrade);
            timed("rollback", this::rollBack);
            timed("restart", () -> cloud.command("node", "restart", "--all"));
        }, () -> { });
    }

    @Test
    void aLoneNodeKeepsItsProcessItsDataAndItsVersion() throws Exception {
        try (LazuliCloud started = start(1)) {
            long pid = started.pid("node-1");
            assertFails("fetch it again", "upgrade", future, "--sha256", "0".repeat(64));
            deployProgramThatStartsOnce();
            timed("upgrade of a lone node", this::upgradeStopsAtTheProgramUntilItIsIgnored);
            assertEquals(pid, cloud.pid("node-1"));
            assertTrue(cloud.launch("status").error().contains("is older than the nodes"));
            cloud.command("queue", "create", "kept");
            cloud.command("queue", "put", "kept", "written by the future");

            cloud.command("down");
            cloud.up();
            assertRuns(FutureVersion.LEVEL, NOW);
            timed("rollback of a lone node", this::rollBack);
            assertTrue(cloud.command("queue", "peek", "kept").text().contains("written by the future"));
            restartReadsTheFilesAgain();
            cloud.deleteLogs();
        }
    }

    @Test
    @Tag("long")
    void theOldVersionReturnsAfterAHangAndAfterAPowerCut() {
        try (LazuliCloud started = start(1)) {
            timed("hanging version", () -> assertFails(FELL_BACK, "upgrade", hanging, "--allow-root", "--timeout", "30"));
            ProcessHandle node = ProcessHandle.of(started.pid("node-1")).orElseThrow();
            cloud.command("upgrade", hanging, "--allow-root", "--no-wait");
            Await.until("the trial has begun", () -> node.info().commandLine().orElse("").endsWith("sleep 600"));
            node.children().forEach(ProcessHandle::destroyForcibly);
            node.destroyForcibly();
            Await.until("the node has ended", () -> !Processes.isRunning(node));
            cloud.up();
            Await.until("the upgrade has stopped", () -> cloud.run("upgrade", "status").text().contains(FELL_BACK));
            rollBack();
            cloud.deleteLogs();
        }
    }

    private void deployProgramThatStartsOnce() throws IOException {
        Path folder = Files.createDirectory(files.resolve("once"));
        Files.writeString(folder.resolve("Procfile"), "worker: sh run.sh\n");
        Files.writeString(folder.resolve("run.sh"), "mkdir '" + files.resolve("started") + "' && exec sleep 3600\n");
        cloud.command("deploy", folder.toString());
    }

    private void upgradeStopsAtTheProgramUntilItIsIgnored() {
        String reason = "the deployment once is not Ready again";
        assertFails(reason, "upgrade", future, "--allow-root", "--timeout", "60");
        assertFails(reason, "upgrade", "finish");
        assertTrue(cloud.command("upgrade", "status").text().contains(reason));
        Await.until("the doctor names the deployment", () -> cloud.run("doctor").text().contains(reason));

        Output output = cloud.command("upgrade", future, "--allow-root", "--ignore", "once");
        assertTrue(output.text().contains("ignores these deployments: once"), output.text());
        assertRuns(FutureVersion.LEVEL, NOW);
    }

    /** The installed version no longer understands the cloud's format level. */
    private void lostDisksAreRepairedAsTheManualSays() throws Exception {
        cloud.stop("node-3");
        DurableFiles.deleteTree(cloud.data().resolve("node-3"));
        cloud.growTo(3);
        cloud.awaitWhole();
        assertRuns(FutureVersion.LEVEL, FutureVersion.LEVEL);

        // A service starts the node of 'init' or 'join' as this does. Its configuration and keys are on another disk.
        Path data = cloud.data().resolve("node-2");
        Path conf = data.resolve("node.conf");
        cloud.stop("node-2");
        for (Path entry : DurableFiles.list(data)) {
            if (!entry.equals(conf) && !entry.endsWith(MasterKeyFile.NAME)) {
                DurableFiles.deleteTree(entry);
            }
        }
        String copy = "tar -C \"$0\" -cf - versions | tar -C \"$1\" -xf -";
        assertEquals(0, new ProcessBuilder("sh", "-c", copy, cloud.data().resolve("node-1").toString(), data.toString())
                .start().waitFor());
        String running = new CloudDirectory(cloud.data()).nodes().getFirst().conf().clusterAddress();
        Process node = cloud.byHand("node", "--config", conf.toString(), "--join", running).directory(data.toFile())
                .redirectOutput(data.resolve("console.log").toFile()).start();
        Await.until("node-2 has its data again", () -> {
            assertTrue(node.isAlive(), "node-2 has ended");
            Output status = cloud.run("status", "--json");
            return status.status() == 0 && cloud.isWhole(status.json());
        });
        assertRuns(FutureVersion.LEVEL, FutureVersion.LEVEL);
    }

    private void restartReadsTheFilesAgain() throws IOException {
        Path conf = cloud.data().resolve("node-1/node.conf");
        String sound = Files.readString(conf);
        Files.writeString(conf, sound + "\nlazuli.node.roles = [nothing]\n");
        assertFails("would not start again", "node", "restart", "--all");
        Files.writeString(conf, sound + "\nlazuli.node.fault-domain = cellar\n");
        Files.writeString(conf.resolveSibling("jvm.options"), "-Xlog:gc:file=restarted.log\n");
        timed("restart of a lone node", () -> cloud.command("node", "restart", "node-1"));
        assertEquals("cellar", cloud.status().at("/nodes/0/faultDomain").asText());
        assertTrue(Files.exists(conf.resolveSibling("restarted.log")));
    }

    private LazuliCloud start(int nodes) {
        cloud = LazuliCloud.start(nodes, PACE);
        cloud.keepLogs();
        awaitLevel(NOW);
        return cloud;
    }

    private void underLoad(Runnable changes, Executable afterwards) throws Throwable {
        try (LazuliCloud started = start(3); LoadBalancer balancer = new LoadBalancer(started)) {
            cloud.command("deploy", EchoRole.writePackage(files.resolve("echo.jar")).toString(), "--route", "echo.test");
            String connection = cloud.connectionString("node-1");
            QueueClient queue = new QueueClientBuilder().connectionString(connection).queueName(NAME).buildClient();
            TableServiceClient tables = new TableServiceClientBuilder().connectionString(connection).buildClient();
            BlobContainerClient blobs =
                    new BlobContainerClientBuilder().connectionString(connection).containerName(NAME).buildClient();
            Traffic.create(attempt -> queue.createIfNotExists());
            Traffic.create(attempt -> tables.createTableIfNotExists(NAME));
            Traffic.create(attempt -> blobs.createIfNotExists());
            cloud.nodeIds().forEach(node -> balancer.await(node, true, 1));

            ConstantRateClient.Report report = observe(changes, balancer);
            System.out.println(report);
            assertEquals(Map.of(), report.refused(), () -> ReplacementIT.failed(report));
            BitSet stored = NumberedOrders.stored(queue, tables.getTableClient(NAME));
            blobs.listBlobs().forEach(blob -> stored.set(Integer.parseInt(blob.getName())));
            assertEquals(List.of(), report.requests().stream().filter(request -> !request.operation().service().equals("gateway"))
                    .map(ConstantRateClient.Request::number).filter(number -> !stored.get(number)).toList(), "lost");
            afterwards.execute();
            cloud.deleteLogs();
        }
    }

    private ConstantRateClient.Report observe(Runnable changes, LoadBalancer balancer) throws InterruptedException {
        try (ConstantRateClient client = new ConstantRateClient(REQUESTS_PER_SECOND, ReplacementIT.operations(cloud, balancer))) {
            client.awaitSuccesses(1);
            changes.run();
            client.awaitSuccesses(2);
            return client.finish();
        }
    }

    private void upgrade() {
        Output output = cloud.command("upgrade", future, "--allow-root");
        System.out.print(output.error() + output.text());
        assertRuns(FutureVersion.LEVEL, NOW);
    }

    private void rollBack() {
        assertTrue(cloud.command("upgrade", "rollback", "--json").json().path("upgrade").isNull());
        assertRuns(NOW, NOW);
        Await.until("the other versions are deleted", () -> cloud.nodeIds().stream()
                .allMatch(node -> cloud.data().resolve(node).resolve("versions").toFile().list().length == 0));
    }

    private void finish() {
        cloud.command("upgrade", "finish");
        awaitLevel(FutureVersion.LEVEL);
        assertFails("cannot be rolled back", "upgrade", "rollback");
    }

    private void awaitLevel(int level) {
        Await.until("all nodes know level " + level, () -> cloud.nodeIds().stream()
                .allMatch(node -> cloud.admin(node).call(UpgradeApi.STATUS).formatLevel() == level));
    }

    private void assertRuns(int highestLevel, int cloudLevel) {
        for (String node : cloud.nodeIds()) {
            UpgradeApi.UpgradeStatus status = cloud.admin(node).call(UpgradeApi.STATUS);
            assertEquals(List.of(highestLevel, cloudLevel), List.of(status.highestFormatLevel(), status.formatLevel()), node);
        }
    }

    private void assertFails(String reason, String... arguments) {
        Output output = cloud.run(arguments);
        assertTrue(output.status() == 1 && output.error().contains(reason), output.toString());
    }

    private static void timed(String what, Runnable work) {
        long beganNanos = System.nanoTime();
        work.run();
        System.out.printf(Locale.ROOT, "%s: %.0f s%n", what, (System.nanoTime() - beganNanos) / 1e9);
    }

    /** A version that passes the checks, and runs that shell command instead of a node. */
    private static String packBroken(String name, String command) throws Exception {
        Path bin = Files.createDirectories(files.resolve(name).resolve("bin"));
        Files.createFile(bin.resolveSibling("build.properties"));
        Files.write(bin.resolve("lazuli"), List.of(
                "[ \"$1\" != node ] || " + command, "echo version: " + name, "echo format levels: 2 to " + FutureVersion.LEVEL));
        return pack(name);
    }

    /** Jars do not shrink, so it saves the time of gzip. */
    private static String pack(String folder) throws Exception {
        Path archive = files.resolve(folder + ".tar");
        assertEquals(0, new ProcessBuilder("tar", "-C", files.toString(), "-cf", archive.toString(), folder).start().waitFor());
        Files.writeString(Path.of(archive + ".sha256"), FileDigest.of(archive) + "  " + archive.getFileName() + "\n");
        return archive.toString();
    }
}
