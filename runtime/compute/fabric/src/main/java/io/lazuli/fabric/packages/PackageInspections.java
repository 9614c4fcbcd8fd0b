package io.lazuli.fabric.packages;

import io.lazuli.host.inspection.StoredTypeChanges;
import io.lazuli.host.inspection.UnusedFiles;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.packing.ZipSource;
import io.lazuli.spec.packages.DeployedPackage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Reads stored packages for warnings, on threads that nothing else waits for. It remembers the results, so a {@code deploy} does
 * not repeat the work of its {@code diff}, and a request that is repeated gets what the first could not wait for.
 */
final class PackageInspections implements AutoCloseable {

    private static final int MAX_RUNNING = 2;
    private static final int MAX_WAITING = 32;
    private static final int MAX_REMEMBERED = 64;
    private static final long IDLE_THREAD_SECONDS = 30;
    private static final long MAX_DOWNLOAD_BYTES = 512L << 20;

    private record Comparison(String before, String after, StoredTypeChanges roles) {}

    private interface Inspection<T> {
        T run(Path directory) throws IOException;
    }

    private final StoredPackages packages;
    private final Path cache;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(MAX_RUNNING, MAX_RUNNING, IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().daemon().name("package-inspection-", 1).factory());
    /** The oldest goes first. Both are guarded by this object. */
    private final LinkedHashMap<Comparison, CompletableFuture<List<String>>> comparisons = new LinkedHashMap<>();
    private final LinkedHashMap<String, CompletableFuture<UnusedFiles>> unusedFiles = new LinkedHashMap<>();

    /** @param cache has the packages that this node's instances use */
    PackageInspections(StoredPackages packages, Path cache) {
        this.packages = packages;
        this.cache = cache;
        threads.allowCoreThreadTimeOut(true);
    }

    CompletionStage<List<String>> storedTypeWarnings(DeployedPackage before, DeployedPackage after) {
        StoredTypeChanges changes = StoredTypeChanges.of(before.roles(), after.roles());
        if (changes.roles().isEmpty() || before.digest().equals(after.digest())) {
            return CompletableFuture.completedStage(List.of());
        }
        return once(comparisons, new Comparison(before.digest(), after.digest(), changes), directory ->
                changes.warnings(file(before.digest(), directory), () -> file(after.digest(), directory), directory));
    }

    CompletionStage<List<String>> unusedFileWarnings(DeployedPackage deployed) {
        if (!UnusedFiles.concern(deployed.roles())) {
            return CompletableFuture.completedStage(List.of());
        }
        // The kinds of the roles follow from the digest.
        return once(unusedFiles, deployed.digest(),
                directory -> UnusedFiles.read(zip(deployed.digest()), deployed.roles(), directory))
                .thenApply(found -> found.warnings(deployed.roles()));
    }

    /** A failure is not remembered. The caller cannot complete the shared result. */
    private synchronized <K, T> CompletionStage<T> once(
            LinkedHashMap<K, CompletableFuture<T>> results, K key, Inspection<T> inspection) {
        CompletableFuture<T> result = results.get(key);
        if (result == null || result.isCompletedExceptionally()) {
            try {
                result = StorageCalls.retrying(threads, () -> inDirectory(inspection)).toCompletableFuture();
            } catch (RejectedExecutionException e) {
                return CompletableFuture.failedStage(new IOException("the node is busy with other packages", e));
            }
            results.put(key, result);
            if (results.size() > MAX_REMEMBERED) {
                results.pollFirstEntry();
            }
        }
        return result.minimalCompletionStage();
    }

    private <T> T inDirectory(Inspection<T> inspection) throws IOException {
        Path directory = Files.createTempDirectory(packages.scratch(), "inspection-");
        try {
            return inspection.run(directory);
        } finally {
            DurableFiles.deleteTree(directory);
        }
    }

    private ZipSource zip(String digest) throws IOException {
        Path cached = cache.resolve(digest + ".jar");
        return Files.exists(cached) ? new ZipSource.Local(cached) : new StoredZip(packages, digest, packages.lengthBytes(digest));
    }

    private Path file(String digest, Path directory) throws IOException {
        ZipSource zip = zip(digest);
        if (zip instanceof ZipSource.Local local) {
            return local.file();
        }
        if (zip.lengthBytes() > MAX_DOWNLOAD_BYTES) {
            throw new IOException("a package has more than " + (MAX_DOWNLOAD_BYTES >> 20) + " MiB");
        }
        Path file = directory.resolve(digest + ".jar");
        try (InputStream in = zip.openAt(0)) {
            Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
        }
        return file;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
