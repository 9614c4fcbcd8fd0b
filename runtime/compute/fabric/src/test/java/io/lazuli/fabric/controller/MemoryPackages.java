package io.lazuli.fabric.controller;

import io.lazuli.host.packages.RolePackage;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.packages.DeployedPackage;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.packages.PackageSource.Stored;
import io.lazuli.spec.packages.PageContent;
import io.lazuli.spec.packages.PathKind;
import io.lazuli.spec.role.PageFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Remembers which packages are stored, and not their bytes. */
public final class MemoryPackages implements PackageSource {

    public final Set<String> stored = ConcurrentHashMap.newKeySet();
    public volatile boolean broken;
    /** The next reading of a manifest takes it, and waits for it. */
    public final AtomicReference<CompletionStage<?>> delay = new AtomicReference<>();
    /** The warnings of packages, by their digests. Others have none. */
    public final Map<String, CompletionStage<List<String>>> inspections = new ConcurrentHashMap<>();
    private final Map<String, PackageDescription> descriptions = new ConcurrentHashMap<>();
    private final Map<String, Integer> timesKept = new ConcurrentHashMap<>();

    @Override
    public CompletionStage<String> store(Path jar) {
        if (broken) {
            return CompletableFuture.failedStage(new IOException("the disk is on fire"));
        }
        try {
            String digest = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar)));
            RolePackage.read(jar);
            descriptions.put(digest, RolePackage.describe(jar));
            stored.add(digest);
            keep(digest);
            return CompletableFuture.completedStage(digest);
        } catch (IOException | InvalidPackageException | NoSuchAlgorithmException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    @Override
    public CompletionStage<Boolean> keep(String digest) {
        timesKept.merge(digest, 1, Integer::sum);
        return CompletableFuture.completedStage(stored.contains(digest));
    }

    @Override
    public CompletionStage<PackageManifest> manifest(String digest, Map<String, Map<String, String>> keys) {
        CompletionStage<?> awaited = delay.getAndSet(null);
        if (awaited != null) {
            return awaited.thenCompose(over -> manifest(digest, keys));
        }
        try {
            return stored.contains(digest) ? CompletableFuture.completedStage(descriptions.get(digest).manifest(keys))
                    : CompletableFuture.failedStage(new IOException("no package " + digest + " is stored"));
        } catch (InvalidPackageException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    @Override
    public CompletionStage<PageContent> page(PageFile file) {
        return CompletableFuture.failedStage(new UnsupportedOperationException());
    }

    @Override
    public CompletionStage<PathKind> kindAt(String digest, String path) {
        return CompletableFuture.completedStage(PathKind.ABSENT);
    }

    @Override
    public CompletionStage<Path> fetch(String digest) {
        return CompletableFuture.failedStage(new UnsupportedOperationException());
    }

    @Override
    public CompletionStage<Set<String>> roleFiles(String digest) {
        return CompletableFuture.completedStage(Set.of());
    }

    @Override
    public CompletionStage<List<String>> storedTypeWarnings(DeployedPackage before, DeployedPackage after) {
        return unusedFileWarnings(after);
    }

    @Override
    public CompletionStage<List<String>> unusedFileWarnings(DeployedPackage deployed) {
        return inspections.getOrDefault(deployed.digest(), CompletableFuture.completedStage(List.of()));
    }

    @Override
    public CompletionStage<List<Stored>> list() {
        return CompletableFuture.completedStage(stored.stream().map(this::listed).toList());
    }

    private Stored listed(String digest) {
        return new Stored(digest, "kept " + timesKept.getOrDefault(digest, 0));
    }

    @Override
    public CompletionStage<Void> delete(Stored unchanged) {
        stored.removeIf(digest -> listed(digest).equals(unchanged));
        return CompletableFuture.completedStage(null);
    }
}
