package io.lazuli.systemtest.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What was released keeps working: this version opens the data directories that former ones left behind, with all that
 * is in them, and runs role packages that were compiled against them. It also restores their backups. The files are in
 * {@code src/test/resources/released}. All clouds have the same ports, so they are in one class, whose tests run one by one.
 */
class ReleasedCloudIT {

    private static final long WHOLE_TIMEOUT_MILLIS = 300_000;
    /** A setting that the deployment {@code words} was given; its package says 10 s. */
    private static final Duration VISIBILITY = Duration.ofSeconds(20);

    @Test
    @Tag(Area.PROMISES)
    @Needs({Prerequisite.BUBBLEWRAP, Prerequisite.ROUTER, Prerequisite.NODE_JS, Prerequisite.POSTGRESQL_15, Prerequisite.RUNC,
            Prerequisite.XZ})
    void aCloudOfFormat30ServesAllThatIsInItAndRunsItsRoles(@TempDir Path home) throws IOException, InterruptedException {
        try (LazuliCloud cloud = ReleasedCloud.unpack("format-30-three-nodes-killed.tar.xz")) {
            cloud.keepLogs();
            start(cloud);
            checkStorageAndRoles(cloud, "docs", "papers");
            new SampleServices(cloud, SampleServices.FORMAT_30).check(home);
            SampleCompute compute = new SampleCompute(cloud);
            compute.check();
            compute.checkSnapshotByHand();
            cloud.deleteLogs();
        }
    }

    @Test
    @Tag(Area.PROMISES)
    @Needs({Prerequisite.BUBBLEWRAP, Prerequisite.ROUTER, Prerequisite.NODE_JS, Prerequisite.POSTGRESQL_15, Prerequisite.RUNC})
    void aBackupOfFormat30BringsAllOfItsCloudBackAndReleasedPackagesRun(@TempDir Path backup, @TempDir Path home)
            throws IOException, InterruptedException {
        try (Cloud cloud = TestCloud.start(1)) {
            cloud.keepLogs();
            restoreAndCheckServices(cloud, "backup-of-format-30.tar.gz", SampleServices.FORMAT_30, backup, home);
            SampleCompute compute = new SampleCompute(cloud);
            compute.start();
            compute.check();
            new SampleRuntime(cloud).checkReleasedPackages();
            runRolePackage(cloud, new SampleQueues(cloud.connectionString(cloud.nodeIds().getFirst())),
                    ReleasedCloud.file("word-count-78f5267.jar"));
            cloud.deleteLogs();
        }
    }

    @ParameterizedTest
    @Tag(Area.FORMATS)
    @ValueSource(strings = {"format-1-one-node.tar.gz", "format-1-three-nodes-killed.tar.gz"})
    void aCloudOfFormat1ServesAllThatIsInItAndRunsItsRoles(String archive) throws IOException, InterruptedException {
        try (LazuliCloud cloud = ReleasedCloud.unpack(archive)) {
            cloud.keepLogs();
            start(cloud);
            SampleQueues queues = new SampleQueues(cloud.connectionString(cloud.nodeIds().getLast()));
            queues.check("lines", "orders", "totals");
            awaitInstances(cloud);
            OffsetDateTime lineLeft = leaveLine(queues);
            checkBlobsTableAndAccounts(cloud, "docs");
            runRolePackage(cloud, queues, ReleasedCloud.file("word-count-78f5267.jar"));
            checkSettings(lineLeft, queues.awaitCounts("totals"));
            update(cloud);
            cloud.deleteLogs();
        }
    }

    @Test
    @Tag(Area.FORMATS)
    void aCloudOfFormat7ServesAllThatIsInItAndRunsItsRoles() throws IOException, InterruptedException {
        try (LazuliCloud cloud = ReleasedCloud.unpack("format-7-three-nodes-killed.tar.gz")) {
            cloud.keepLogs();
            start(cloud);
            checkStorageAndRoles(cloud, "docs");
            cloud.deleteLogs();
        }
    }

    @Test
    @Tag(Area.FORMATS)
    void aBackupOfFormat7BringsAllOfItsCloudBack(@TempDir Path backup) throws IOException, InterruptedException {
        try (Cloud cloud = TestCloud.start(1)) {
            cloud.keepLogs();
            restore(cloud, "backup-of-format-7.tar.gz", backup);
            checkStorageAndRoles(cloud, "docs");
            deployAgain(cloud, "guestbook", "guestbook-11d8dcef.jar");
            deployAgain(cloud, "store", "cart-11d8dcef.jar");
            cloud.deleteLogs();
        }
    }

    @Test
    @Tag(Area.FORMATS)
    @Needs({Prerequisite.BUBBLEWRAP, Prerequisite.NODE_JS, Prerequisite.POSTGRESQL_15, Prerequisite.XZ})
    void aCloudOfFormat17ServesAllThatIsInItAndRunsItsRoles(@TempDir Path home) throws IOException, InterruptedException {
        try (LazuliCloud cloud = ReleasedCloud.unpack("format-17-three-nodes-killed.tar.xz")) {
            cloud.keepLogs();
            start(cloud);
            checkStorageAndRoles(cloud, "docs", "papers");
            new SampleServices(cloud, SampleServices.FORMAT_17).check(home);
            cloud.deleteLogs();
        }
    }

    @Test
    @Tag(Area.FORMATS)
    @Needs({Prerequisite.BUBBLEWRAP, Prerequisite.NODE_JS, Prerequisite.POSTGRESQL_15})
    void aBackupOfFormat17BringsAllOfItsCloudBack(@TempDir Path backup, @TempDir Path home)
            throws IOException, InterruptedException {
        try (Cloud cloud = TestCloud.start(1)) {
            cloud.keepLogs();
            restoreAndCheckServices(cloud, "backup-of-format-17.tar.gz", SampleServices.FORMAT_17, backup, home);
            cloud.deleteLogs();
        }
    }

    private static void restoreAndCheckServices(Cloud cloud, String archive, SampleServices.Written written, Path backup,
            Path home) throws IOException, InterruptedException {
        restore(cloud, archive, backup);
        cloud.command("start", "order");
        cloud.command("start", "greeter", "--project", "sales");
        cloud.command("workflow", "hub", "resume", "--deployment", "order");
        checkStorageAndRoles(cloud, "docs", "papers");
        new SampleServices(cloud, written).check(home);
        deployAgain(cloud, "order", "order-d80eaf68.jar");
    }

    private static void restore(Cloud cloud, String archive, Path backup) throws IOException, InterruptedException {
        ReleasedCloud.extract(archive, backup);
        // The development account exists already, and would keep its settings without --replace.
        cloud.command(Map.of("LAZULI_BACKUP_PASSPHRASE", "a passphrase for the sample"),
                "restore", backup.toString(), "--replace");
        cloud.command("start", "guestbook", "store", "nightly");
    }

    private static void checkStorageAndRoles(Cloud cloud, String... containers) throws IOException {
        new SampleQueues(cloud.connectionString(cloud.nodeIds().getLast())).check("guestbook", "lines", "orders", "totals");
        checkBlobsTableAndAccounts(cloud, containers);
        new SampleRuntime(cloud).check();
    }

    /** The deployment has just worked with this very package, so only its upload and its checks are left to try. */
    private static void deployAgain(Cloud cloud, String deployment, String rolePackage) throws IOException {
        Path jar = ReleasedCloud.file(rolePackage);
        String history = cloud.command("history", deployment, "--json").text();
        assertTrue(history.contains(FileDigest.of(jar)), history);
        cloud.command("deploy", jar.toString(), "--name", deployment);
    }

    private static void start(LazuliCloud cloud) {
        Output up = cloud.run("up");
        assertEquals(0, up.status(),
                () -> "the cloud did not start; it can have no other ports, for they are its replicas' names:\n" + up.error());
        cloud.awaitWhole(WHOLE_TIMEOUT_MILLIS);
    }

    /** The former version stored what was set by hand merged with the package's values. */
    private static void update(LazuliCloud cloud) {
        cloud.command("deploy", "word-count", "--name", "words", "--min-ready", "0");
        awaitInstances(cloud);
        JsonNode updated = cloud.command("history", "words", "--json").json().at("/versions/1");
        assertEquals("succeeded", updated.path("outcome").asText());
        assertTrue(updated.path("overridden").toString().contains("counter.settings.visibility-seconds"), updated.toString());
    }

    private static void checkBlobsTableAndAccounts(Cloud cloud, String... containers) {
        List<String> nodes = cloud.nodeIds();
        new SampleBlobs(cloud.connectionString(nodes.getFirst())).check(List.of(containers));
        new SampleTable(cloud.connectionString(nodes.get(nodes.size() / 2))).check();
        String accounts = cloud.command("account", "list").text();
        assertTrue(accounts.lines().anyMatch(line -> line.startsWith("shop ") && line.contains("active")), accounts);
        assertTrue(cloud.command("account", "set", "shop", "--json").json().path("versioning").asBoolean());
        new SampleBlobs(cloud.command("account", "connection-string", "shop").text().strip()).checkVersioning();
    }

    private static void awaitInstances(LazuliCloud cloud) {
        Sample.await("both instances of 'words' are ready", () -> {
            JsonNode instances = cloud.command("ps", "words", "--json").json().path("instances");
            assertEquals(2, instances.size(), instances.toString());
            return instances.findValuesAsText("state").equals(List.of("Ready", "Ready"));
        });
    }

    /**
     * An instance that cannot put its counts fails, and leaves its line hidden for as long as the deployment's settings
     * say.
     */
    private static OffsetDateTime leaveLine(SampleQueues queues) {
        queues.delete("totals");
        return queues.putLine("lines");
    }

    private static void checkSettings(OffsetDateTime lineLeft, OffsetDateTime counted) {
        Duration hidden = Duration.between(lineLeft, counted);
        assertTrue(hidden.compareTo(VISIBILITY) >= 0,
                () -> "'words' was deployed with visibility-seconds = 20; its line came back after " + hidden);
    }

    private static void runRolePackage(Cloud cloud, SampleQueues queues, Path jar) {
        cloud.command("deploy", jar.toString(), "--name", "former", "--count", "counter=1",
                "--set", "counter.lines-queue=former-lines", "--set", "counter.totals-queue=former-totals");
        queues.putLine("former-lines");
        queues.awaitCounts("former-totals");
        cloud.command("rm", "former");
    }
}
