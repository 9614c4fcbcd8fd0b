package io.lazuli.fabric.durable;

import static io.lazuli.fabric.api.Samples.DIGEST;
import static io.lazuli.fabric.api.Samples.deployed;
import static io.lazuli.fabric.api.Samples.role;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.account.AccountBookState;
import io.lazuli.fabric.account.AccountEvent;
import io.lazuli.fabric.account.AccountKey;
import io.lazuli.fabric.api.DurableRecord;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.controller.DirectoryEvent;
import io.lazuli.fabric.controller.DirectoryState;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.VersionSpec;
import io.lazuli.spec.role.ImageHealth;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.ImageProcess;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The golden files are what clouds have on their disks: a test that fails here is mended in the code, never in the file. */
class FabricDurableSerializerTest {

    private final FabricDurableSerializer serializer = new FabricDurableSerializer();

    static Stream<Arguments> records() {
        RoleSpec actor = new RoleSpec("cart", RoleKind.ACTOR, "sample.Cart", Isolation.NODE, 256, 5_000, Map.of("b", "ü \"2\"", "a", "1"), 4);
        AccountKey key1 = new AccountKey("A".repeat(86) + "==");
        AccountKey key2 = new AccountKey("B".repeat(84) + "BA==");
        AccountBookState book = AccountBookState.empty().apply(new AccountEvent.EpochRaised(4))
                .apply(new AccountEvent.Created("shop", key1, key2, 1_700_000_000_006L))
                .apply(new AccountEvent.Created("old", key1, key2, 1_700_000_000_007L))
                .apply(new AccountEvent.DeletionRequested("old", 1_700_000_000_008L));
        return Stream.of(
                Arguments.of("account-created/1", new AccountEvent.Created("shop", key1, key2, 1_700_000_000_006L)),
                Arguments.of("account-key-rolled/1", new AccountEvent.KeyRolled("shop", 2, key1, 1_700_000_000_009L)),
                Arguments.of("account-deletion-requested/1", new AccountEvent.DeletionRequested("old", 1_700_000_000_008L)),
                Arguments.of("account-deletion-refused/1", new AccountEvent.DeletionRefused("old", 1_700_000_000_009L)),
                Arguments.of("account-gone/1", new AccountEvent.Gone("old", 1_700_000_000_010L)),
                Arguments.of("account-epoch-raised/1", new AccountEvent.EpochRaised(4)),
                Arguments.of("accounts/1", book),
                Arguments.of("deployed/1", new DeploymentEvent.Deployed("request-1", DIGEST, List.of(role("counter", 3), actor), 1_700_000_000_000L)),
                Arguments.of("scaled/1", new DeploymentEvent.Scaled(Map.of("counter", 5, "cart", 0), 1_700_000_000_001L)),
                Arguments.of("instance-restarted/1", new DeploymentEvent.InstanceRestarted("counter", 2, 1_700_000_000_002L)),
                Arguments.of("instance-ended-node/1", new DeploymentEvent.InstanceEndedNode("counter", 2, "node-3", 1_700_000_000_011L)),
                Arguments.of("removal-requested/1", new DeploymentEvent.RemovalRequested(1_700_000_000_003L)),
                Arguments.of("update-moved/1", new DeploymentEvent.UpdateMoved(UpdateStage.PAUSED, 10_001)),
                Arguments.of("update-reversed/1", new DeploymentEvent.UpdateReversed("bad", "", Optional.of(0))),
                Arguments.of("update-first-start-noted/1", new DeploymentEvent.FirstStartNoted("bad")),
                Arguments.of("update-ready-roles-noted/1", new DeploymentEvent.ReadyRolesNoted(List.of("web"))),
                Arguments.of("update-kept/1", new DeploymentEvent.UpdateKept("bad", List.of("web"))),
                Arguments.of("update-ended/1", new DeploymentEvent.UpdateEnded()),
                Arguments.of("update-discarded/1", new DeploymentEvent.StagedDiscarded()),
                Arguments.of("removed/1", new DeploymentEvent.Removed(1_700_000_000_004L)),
                Arguments.of("deployment/1", new DeploymentSnapshot(deployed("words", role("counter", 3))
                        .apply(new DeploymentEvent.InstanceRestarted("counter", 2, 1_700_000_000_002L)))),
                Arguments.of("epoch-raised/1", new DirectoryEvent.EpochRaised(7)),
                Arguments.of("name-registered/1", new DirectoryEvent.NameRegistered("words", DIGEST, 3, 1_700_000_000_005L)),
                Arguments.of("name-forgotten/1", new DirectoryEvent.NameForgotten("words", 3)),
                Arguments.of("drain-changed/1", new DirectoryEvent.DrainChanged(Samples.node(2), true)),
                Arguments.of("directory/1", new DirectoryState(7, 3, Map.of(
                        "words", new DirectoryState.Entry(DIGEST, 3, 1_700_000_000_005L), "shop", new DirectoryState.Entry(DIGEST, 2, 1_600_000_000_000L)))));
    }

    @ParameterizedTest
    @MethodSource({"records", "io.lazuli.fabric.durable.JobSamples#records"})
    void writesWhatTheGoldenFileHolds(String manifest, DurableRecord record) throws IOException {
        assertEquals(manifest, serializer.manifest(record));
        assertEquals(golden(manifest), new String(serializer.toBinary(record), StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @MethodSource({"records", "io.lazuli.fabric.durable.JobSamples#records"})
    void readsWhatTheGoldenFileHolds(String manifest, DurableRecord record) throws IOException {
        assertEquals(record, serializer.fromBinary(golden(manifest).getBytes(StandardCharsets.UTF_8), manifest));
    }

    @Test
    void aWorkflowRoleKeepsItsNumberOfSteps() throws IOException {
        DurableRecord deployed = new DeploymentEvent.Deployed("request-1", DIGEST, List.of(new RoleSpec(
                "order", RoleKind.WORKFLOW, "a.Order", Isolation.SERVICE, 64, 5, Map.of(), 1, RoleOptions.NONE.with("maxSteps", 3))), 7);
        byte[] stored = serializer.toBinary(deployed);
        assertTrue(new String(stored, StandardCharsets.UTF_8).contains("\"maxSteps\":3"));
        assertEquals(deployed, serializer.fromBinary(stored, serializer.manifest(deployed)));
    }

    @Test
    void aWorkflowRoleKeepsThatItHoldsOnAnException() throws IOException {
        DurableRecord deployed = new DeploymentEvent.Deployed("request-1", DIGEST, List.of(new RoleSpec("order",
                RoleKind.WORKFLOW, "a.Order", Isolation.SERVICE, 64, 5, Map.of(), 1,
                RoleOptions.NONE.with("holdsOnException", true))), 7);
        byte[] stored = serializer.toBinary(deployed);
        assertTrue(new String(stored, StandardCharsets.UTF_8).contains("\"holdsOnException\":true"));
        assertEquals(deployed, serializer.fromBinary(stored, serializer.manifest(deployed)));
    }

    /** The field is optional: a snapshot without it, as older versions wrote them, is among the records above. */
    @Test
    void aSnapshotMayHoldWhichNodesAnInstanceHasEnded() throws IOException {
        DeploymentSnapshot snapshot = new DeploymentSnapshot(deployed("words", role("counter", 3))
                .apply(new DeploymentEvent.InstanceEndedNode("counter", 2, "node-3", 1_700_000_000_011L))
                .apply(new DeploymentEvent.InstanceEndedNode("counter", 2, "node-1", 1_700_000_000_012L)));
        assertStoredAs("deployment-1-ended-nodes", "deployment/1", snapshot);
    }

    @Test
    void aFilledDiskIsKeptInTheEventAndInSnapshots() throws IOException {
        DeploymentEvent filled = new DeploymentEvent.InstanceEndedNode("counter", 2, "node-3", 11, 0, true);
        assertStoredAs("instance-ended-node-1-disk", "instance-ended-node/1", filled);
        DeploymentSnapshot snapshot = new DeploymentSnapshot(deployed("words", role("counter", 3)).apply(filled));
        assertEquals(snapshot, serializer.fromBinary(serializer.toBinary(snapshot), "deployment/1"));
    }

    @Test
    void rolesMayHaveOptionsAndTheDirectoryDrainedNodes() throws IOException {
        assertStoredAs("deployed-1-web", "deployed/1", new DeploymentEvent.Deployed("request-1", "ab", List.of(Samples.webRole("web", 2)), 5));
        assertStoredAs("directory-1-drained", "directory/1", DirectoryState.empty().apply(new DirectoryEvent.DrainChanged(Samples.node(2), true)));
    }

    @Test
    void imagesKeepTheirStoredForm() throws IOException {
        ImageOptions image = new ImageOptions("app:1", "sha256:a", Map.of("amd64", "sha256:b"), 80,
                new ImageProcess(true, List.of("e"), "/app", "www", "SIGQUIT"), new ImageHealth(true, List.of("up"), 1, 2, 3, 4),
                Map.of("/etc/a", "a"), true, List.of("w"), List.of("db"), List.of("log"), "c");
        RoleSpec web = Samples.webRole("web", 2);
        assertStoredAs("deployed-1-image", "deployed/1",
                new DeploymentEvent.Deployed("request-1", "ab", List.of(web.withOptions(web.options().withImage(image))), 5));
    }

    @Test
    void updatesKeepTheirStoredForms() throws IOException {
        Overrides overrides = Overrides.ofCounts(Map.of("web", 2));
        DeploymentState first = deployed("shop", Samples.webRole("web", 2));
        DeploymentEvent started = first.decide(new DeploymentRequest.StartUpdate("request-2", 1, HistoryEntry.Cause.STAGE,
                new VersionSpec("cd", first.roles(), overrides), overrides, new UpdatePolicy(1, 2, 3)), 9, 5).event().orElseThrow();
        assertStoredAs("update-started-1", "update-started/1", started);
        assertStoredAs("deployment-1-staged", "deployment/1", new DeploymentSnapshot(first.apply(started).apply(new DeploymentEvent.UpdateEnded())));
    }

    @Test
    void restoredAndStoppedDeploymentsKeepTheirStoredForms() throws IOException {
        DeploymentState first = deployed("words", role("counter", 3));
        DeploymentEvent restored = new DeploymentEvent.Restored(
                "request-2", first.roles(), 5, first.versions().history(), List.of("counter.settings.key"));
        assertStoredAs("restored-1", "restored/1", restored);
        assertStoredAs("stopped-changed-1", "stopped-changed/1", new DeploymentEvent.StoppedChanged(true, 6));
        DeploymentSnapshot snapshot = new DeploymentSnapshot(DeploymentState.absent("words").apply(new DeploymentEvent.Restored(
                "request-2", first.roles(), 5, List.of(first.versions().history().getLast().withOverrides(Overrides.NONE)),
                List.of("counter.settings.key"))));
        assertStoredAs("deployment-1-stopped", "deployment/1", snapshot);
    }

    @Test
    void scaleRulesAndTheirDecisionsKeepTheirStoredForms() throws IOException {
        DeploymentEvent scaled = new DeploymentEvent.AutoScaled("web", 1, 3, "50.0 requests under way", 6);
        DeploymentEvent held = new DeploymentEvent.HoldChanged(true, 7);
        assertStoredAs("auto-scaled-1", "auto-scaled/1", scaled);
        assertStoredAs("rule-resumed-1", "rule-resumed/1", new DeploymentEvent.RuleResumed("web", 8));
        assertStoredAs("hold-changed-1", "hold-changed/1", held);
        assertStoredAs("deployment-1-ruled", "deployment/1", new DeploymentSnapshot(deployed("shop", Samples.ruledRole("web", 1,
                "kind = web, rebalance = false, resources { memory = 1G, cpu = 2 }, scale { timetable = \"Mon = 2\" }"))
                .apply(scaled).apply(held)));
    }

    private void assertStoredAs(String file, String manifest, DurableRecord record) throws IOException {
        String golden = goldenFile(file);
        assertEquals(golden, new String(serializer.toBinary(record), StandardCharsets.UTF_8));
        assertEquals(record, serializer.fromBinary(golden.getBytes(StandardCharsets.UTF_8), manifest));
    }

    @Test
    void whatItDoesNotKnowIsAnErrorAndNotAGuess() {
        byte[] empty = "{}".getBytes(StandardCharsets.UTF_8);
        assertTrue(assertThrows(IllegalArgumentException.class, () -> serializer.fromBinary(empty, "deployed/2")).getMessage().contains("deployed/2"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> serializer.fromBinary(empty, "removed/1")).getMessage().contains("atMillis"));
        assertThrows(IllegalArgumentException.class, () -> serializer.fromBinary("[]".getBytes(StandardCharsets.UTF_8), "removed/1"));
        assertThrows(IllegalArgumentException.class, () -> serializer.toBinary("a string"));
    }

    @Test
    void itsIdentifierNeverChanges() {
        assertEquals(1_400_001, serializer.identifier());
    }

    private static String golden(String manifest) throws IOException {
        return goldenFile(manifest.replace('/', '-'));
    }

    private static String goldenFile(String name) throws IOException {
        String file = "/durable/" + name + ".json";
        try (InputStream in = FabricDurableSerializerTest.class.getResourceAsStream(file)) {
            assertNotNull(in, file);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }
}
