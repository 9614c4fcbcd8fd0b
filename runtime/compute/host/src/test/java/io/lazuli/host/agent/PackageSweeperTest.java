package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.disk.DiskNeeds;
import io.lazuli.host.packages.PackageCache;
import io.lazuli.kernel.NodeWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageSweeperTest {

    private static final String KEPT = "ab".repeat(32);

    @Test
    void thePackageOfARoleAtZeroStaysUntilTheDiskIsNearlyFull(@TempDir Path directory) throws IOException {
        Path kept = Files.createFile(directory.resolve(KEPT + ".jar"));
        Path other = Files.createFile(directory.resolve("cd".repeat(32) + ".jar"));
        AtomicLong freeBytes = new AtomicLong(2_000);
        PackageSweeper sweeper = new PackageSweeper(
                new PackageCache(directory, digest -> CompletableFuture.failedFuture(new IOException(digest)), Runnable::run),
                new DiskNeeds(freeBytes::get, 1_000, new NodeWarnings(), filled -> CompletableFuture.completedStage(false)),
                Runnable::run);
        for (int sweep = 0; sweep < 3; sweep++) {
            sweeper.sweep(UnaryOperator.identity(), Set.of(KEPT));
        }
        assertTrue(Files.exists(kept));
        assertFalse(Files.exists(other));

        freeBytes.set(1_999);
        sweeper.sweep(UnaryOperator.identity(), Set.of(KEPT));
        assertFalse(Files.exists(kept));
    }
}
