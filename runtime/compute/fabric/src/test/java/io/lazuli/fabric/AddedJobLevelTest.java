package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.AddedJob;
import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.SavedDeployment;
import io.lazuli.fabric.controller.MemoryPackages;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.packing.Packer;
import io.lazuli.spec.role.JobOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Below the format level {@code RECIPES} added jobs are refused before any actor is asked, so this fabric has none. */
class AddedJobLevelTest {

    private static final AddedJob JOB = new AddedJob("nightly", "web", List.of("true"), JobOptions.DEFAULT, false);

    private final FabricActors actors = new FabricActors(new FabricAsking(null, Duration.ZERO),
            FormatLevel.at(FormatLevel.RECIPES - 1), Samples.settings(), null, null, null, null, null, null);

    @Test
    void addingAndRemovingWaitForAllNodes() {
        ClusterAddedJobService jobs = new ClusterAddedJobService(actors, null);
        assertWaits(jobs.add("shop", JOB));
        assertWaits(jobs.remove("shop", "nightly"));
    }

    @Test
    void aRestoreWithAnAddedJobWaitsForAllNodes(@TempDir Path directory) throws Exception {
        Path folder = Files.createDirectory(directory.resolve("shop"));
        Files.writeString(folder.resolve("index.html"), "Welcome");
        MemoryPackages packages = new MemoryPackages();
        String digest = packages.store(Packer.pack(folder, directory).file()).toCompletableFuture().join();
        HistoryEntry version = new HistoryEntry(
                1, HistoryEntry.Cause.DEPLOY, digest, Overrides.NONE, List.of("id"), 0, HistoryEntry.Outcome.SUCCEEDED, "");
        assertWaits(new ClusterRestoreService(actors, Samples.settings(), packages, null).check("shop",
                new SavedDeployment(0, List.of(version), List.of(), List.of(), BuildOptions.NONE, false, List.of(JOB))));
    }

    private static void assertWaits(CompletionStage<?> request) {
        String refusal = assertThrows(CompletionException.class, request.toCompletableFuture()::join).getMessage();
        assertTrue(refusal.contains("added jobs") && refusal.contains("upgrade and start all nodes first"), refusal);
    }
}
