package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.controller.MemoryPackages;
import io.lazuli.fabric.deployment.VersionSpec;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PackageWarningsTest {

    @Test
    void anAnswerStopsWaitingForAnInspectionWhichGoesOn() {
        MemoryPackages packages = new MemoryPackages();
        CompletableFuture<List<String>> endless = new CompletableFuture<>();
        packages.inspections.put("new", endless);
        PackageWarnings warnings = new PackageWarnings(packages, Duration.ofMillis(1));
        VersionSpec next = new VersionSpec("new", List.of(), Overrides.NONE);

        String warning = warnings.storedTypes("shop", new VersionSpec("old", List.of(), Overrides.NONE), next)
                .toCompletableFuture().join().getFirst();
        assertTrue(warning.contains("could not be compared with those of the running package (it took more than"), warning);
        assertEquals(List.of(), warnings.unusedFiles("shop", next).toCompletableFuture().join());
        assertFalse(endless.isDone());
    }
}
