package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.SavedDeployment;
import io.lazuli.fabric.controller.MemoryPackages;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.packing.Packer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Below the format level {@code GATEWAY} these requests are refused before any actor is asked, so this fabric has none. */
class GatewayLevelTest {

    private final FabricActors actors = new FabricActors(new FabricAsking(null, Duration.ZERO),
            FormatLevel.at(FormatLevel.GATEWAY - 1), Samples.settings(), null, null, null, null, null, null);

    @Test
    void maintenanceAndSharesWaitForAllNodes() {
        ClusterTrafficService traffic = new ClusterTrafficService(actors);
        assertWaits("maintenance", traffic.status("shop"));
        assertWaits("maintenance", traffic.setMaintenance("shop", true));
        assertWaits("shares", traffic.setStagedShare("shop", 0, 10));
    }

    @Test
    void aRestoreWithMaintenanceOrGatewayKeysWaitsForAllNodes(@TempDir Path directory) throws Exception {
        Path folder = Files.createDirectory(directory.resolve("shop"));
        Files.writeString(folder.resolve("index.html"), "Welcome");
        MemoryPackages packages = new MemoryPackages();
        String digest = packages.store(Packer.pack(folder, directory).file()).toCompletableFuture().join();
        ClusterRestoreService restores = new ClusterRestoreService(actors, Samples.settings(), packages, null);
        assertWaits("maintenance", restores.check("shop", saved(digest, Overrides.NONE, true)));
        assertWaits("keys for the gateway",
                restores.check("shop", saved(digest, Overrides.ofKeys(Map.of("web", Map.of("rate-limit", "9/s"))), false)));
    }

    @Test
    void aNamedDockerfileWaitsForAllNodes() {
        assertWaits("a named Dockerfile", DeploymentBuilds.requireLevel(actors,
                new BuildOptions(true, "", false, Map.of(), "docker/prod").asEdit()));
    }

    private static SavedDeployment saved(String digest, Overrides overrides, boolean maintenance) {
        HistoryEntry version = new HistoryEntry(
                1, HistoryEntry.Cause.DEPLOY, digest, overrides, List.of("id"), 0, HistoryEntry.Outcome.SUCCEEDED, "");
        return new SavedDeployment(0, List.of(version), List.of(), List.of(), BuildOptions.NONE, maintenance, List.of());
    }

    private static void assertWaits(String feature, CompletionStage<?> request) {
        String refusal = assertThrows(CompletionException.class, request.toCompletableFuture()::join).getMessage();
        assertTrue(refusal.contains(feature) && refusal.contains("upgrade and start all nodes first"), refusal);
    }
}
