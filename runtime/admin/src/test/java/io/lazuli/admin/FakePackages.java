package io.lazuli.admin;

import io.lazuli.host.packages.InvalidPackageException;
import io.lazuli.host.packages.PackageManifest;
import io.lazuli.host.packages.PackageSource;
import io.lazuli.host.packages.PackageSource.Stored;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.kernel.files.FileDigest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Validates packages and remembers their digests. */
final class FakePackages implements PackageSource {

    final Set<String> stored = ConcurrentHashMap.newKeySet();

    @Override
    public CompletionStage<String> store(Path jar) {
        try {
            RolePackage.read(jar);
            String digest = FileDigest.of(jar);
            stored.add(digest);
            return CompletableFuture.completedStage(digest);
        } catch (IOException | InvalidPackageException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    @Override
    public CompletionStage<Boolean> keep(String digest) {
        return CompletableFuture.completedStage(stored.contains(digest));
    }

    @Override
    public CompletionStage<Path> fetch(String digest) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<PackageManifest> manifest(String digest) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<List<Stored>> list() {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> delete(Stored listed) {
        throw new UnsupportedOperationException();
    }
}
