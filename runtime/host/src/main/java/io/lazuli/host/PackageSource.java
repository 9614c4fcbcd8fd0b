package io.lazuli.host;

import io.lazuli.host.packages.InvalidPackageException;
import io.lazuli.host.packages.PackageManifest;
import io.lazuli.host.packages.RolePackage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Where node agents get role packages from, and where {@code deploy} puts them. */
public interface PackageSource {

    /** Stores a package durably; completes with its digest when it is. The file may be deleted afterwards. */
    CompletionStage<String> store(Path jar);

    /** Brings the package to this machine, verified against its digest; the path stays valid while the node runs. */
    CompletionStage<Path> fetch(String digest);

    /** Whether the package is stored. If so, it is safe from collection for the grace time from now. */
    default CompletionStage<Boolean> keep(String digest) {
        return fetch(digest).handle((jar, failure) -> failure == null);
    }

    /** What a stored package holds. Fails with {@link InvalidPackageException} for a bad package. */
    default CompletionStage<PackageManifest> manifest(String digest) {
        return fetch(digest).thenApplyAsync(jar -> {
            try {
                return RolePackage.read(jar);
            } catch (IOException | InvalidPackageException e) {
                throw new CompletionException(e);
            }
        });
    }

    /** Forgets a package that no deployment uses any more. */
    CompletionStage<Void> delete(String digest);
}
