package io.lazuli.storage.conformance.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.storage.conformance.cloud.LazuliCloud;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What was released keeps working: this version opens the data directories that former ones left behind, with all that
 * is in them, and runs role packages that were compiled against them. Whatever is in {@code
 * src/test/resources/released} is tested.
 */
class ReleasedCloudIT {

    private static final long WHOLE_TIMEOUT_MILLIS = 300_000;
    /** A setting that the deployment {@code words} was given; its package says 10 s. */
    private static final Duration VISIBILITY = Duration.ofSeconds(20);

    static List<Path> archives() {
        return ReleasedCloud.archives();
    }

    @Test
    void thereIsSomethingToTest() {
        assertFalse(ReleasedCloud.archives().isEmpty());
        assertFalse(ReleasedCloud.rolePackages().isEmpty());
    }

    @ParameterizedTest
    @MethodSource("archives")
    void aFormerVersionsCloudServesAllThatIsInItAndRunsItsRoles(Path archive) throws IOException, InterruptedException {
        try (LazuliCloud cloud = ReleasedCloud.unpack(archive)) {
            cloud.keepLogs();
            start(cloud);
            List<String> nodes = cloud.nodeIds();
            SampleQueues queues = new SampleQueues(cloud.connectionString(nodes.getLast()));
            queues.check();
            awaitInstances(cloud);
            OffsetDateTime lineLeft = leaveLine(queues);
            new SampleBlobs(cloud.connectionString(nodes.getFirst())).check();
            new SampleTable(cloud.connectionString(nodes.get(nodes.size() / 2))).check();
            checkAccounts(cloud);
            for (Path jar : ReleasedCloud.rolePackages()) {
                runRolePackage(cloud, queues, jar);
            }
            checkSettings(lineLeft, queues.awaitCounts("totals"));
            update(cloud);
            cloud.deleteLogs();
        }
    }

    private static void start(LazuliCloud cloud) {
        LazuliCloud.Output up = cloud.run("up");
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

    private static void checkAccounts(LazuliCloud cloud) {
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

    private static void runRolePackage(LazuliCloud cloud, SampleQueues queues, Path jar) {
        cloud.command("deploy", jar.toString(), "--name", "former", "--count", "counter=1",
                "--set", "counter.lines-queue=former-lines", "--set", "counter.totals-queue=former-totals");
        queues.putLine("former-lines");
        queues.awaitCounts("former-totals");
        cloud.command("rm", "former");
    }
}
