package io.lazuli.spec.packages;

import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.role.PageFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The cloud's role packages, by their digest. Every call ends by itself, also if the storage does not answer. */
public interface PackageSource extends PackageFetcher {

    /**
     * A package in the storage, or what an interrupted upload has left of one.
     *
     * @param etag changes whenever the package is stored or kept
     */
    record Stored(String digest, String etag) {}

    /**
     * Validates a package and stores it durably, or {@linkplain #keep keeps} it if it is there. Completes with its digest; the
     * file may be deleted then. Fails with {@link InvalidPackageException} for a bad package, of which nothing is stored.
     */
    CompletionStage<String> store(Path jar);

    /** The same for a tenant, whose packages wait for each other and not for those of others. It is empty for the owners. */
    default CompletionStage<String> store(Path jar, String tenant) {
        return store(jar);
    }

    /** Whether the package is stored. If so, it is safe from collection for the grace time from now. */
    CompletionStage<Boolean> keep(String digest);

    /** The roles of a stored package. Fails with {@link InvalidPackageException} if this version does not accept them. */
    default CompletionStage<PackageManifest> manifest(String digest) {
        return manifest(digest, Map.of());
    }

    /**
     * As {@link #manifest(String)}, with {@linkplain RoleKeys keys} that are set by hand, by role and then by key. New ones must
     * have passed {@link RoleKeys#checkNew}.
     */
    CompletionStage<PackageManifest> manifest(String digest, Map<String, Map<String, String>> keys);

    /** Reads a page without fetching its package. Fails with {@link InvalidPackageException} if it is missing or too large. */
    CompletionStage<PageContent> page(PageFile file);

    /** Which of the files that can give a folder its roles it has, as {@code RoleFinder.roleFileAt} names them. */
    CompletionStage<Set<String>> roleFiles(String digest);

    /** Tells what the package has at a relative path, without fetching it. */
    CompletionStage<PathKind> kindAt(String digest, String path);

    /** Sentences about the events and states of one package that the other may not read. It runs no code of either. */
    CompletionStage<List<String>> storedTypeWarnings(DeployedPackage before, DeployedPackage after);

    /** Sentences about its settings and libraries that go unused without {@code actor-system = own}. */
    CompletionStage<List<String>> unusedFileWarnings(DeployedPackage deployed);

    /** All that may be deleted if nobody needs it. */
    CompletionStage<List<Stored>> list();

    /** Does nothing if the package has been stored or kept since it was listed. */
    CompletionStage<Void> delete(Stored listed);
}
