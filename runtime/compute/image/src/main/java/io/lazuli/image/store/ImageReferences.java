package io.lazuli.image.store;

import io.lazuli.api.Resource;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.api.ImageAccess;
import io.lazuli.fabric.backup.FabricRows;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.image.store.DeploymentImages.Pinned;
import io.lazuli.image.store.DeploymentImages.Used;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageManifest;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows deployments to their packages, those to their manifests, and those to their blobs. Methods block. Any thread. */
final class ImageReferences {

    private static final Logger LOG = LoggerFactory.getLogger(ImageReferences.class);
    private static final int MAX_CACHED_PACKAGES = 10_000;
    private static final int MAX_CACHED_MANIFESTS = 2_000;

    private final ImageBlobs blobs;
    private final FabricRows rows;
    private final Supplier<PackageSource> packages;
    private final Supplier<FabricService> fabric;
    /** What a digest names never changes. */
    private final Map<String, List<Pinned>> imagesByPackage = new ConcurrentHashMap<>();
    private final Map<String, List<Blob>> blobsByManifest = new ConcurrentHashMap<>();

    /** The suppliers are asked late, because the fabric starts after the store of images. */
    ImageReferences(ImageBlobs blobs, FabricRows rows, Supplier<PackageSource> packages, Supplier<FabricService> fabric) {
        this.blobs = blobs;
        this.rows = rows;
        this.packages = packages;
        this.fabric = fabric;
    }

    /** Of all names in the store, whatever the controller knows. */
    List<DeploymentImages> ofAllNames() {
        return of(rows.deploymentNames().stream());
    }

    /** @param wanted by a deployment and its project */
    List<DeploymentImages> ofDeployments(BiPredicate<Resource, String> wanted) {
        if (!blobs.wereEverStored()) {
            return List.of();
        }
        Stream<String> names = Blocking.await(fabric.get().holdings()).stream()
                .filter(held -> held.standing() != Holding.ClaimState.REMOVED
                        && wanted.test(Resource.deployment(held.name()), held.project()))
                .map(Holding::name).distinct().sorted();
        return of(names).stream().filter(found -> wanted.test(Resource.deployment(found.deployment()), found.project())).toList();
    }

    private List<DeploymentImages> of(Stream<String> names) {
        return names.map(rows::deployment).filter(state -> state.phase() != DeploymentState.Phase.ABSENT).map(this::of).toList();
    }

    /** What cannot be read of one deployment must not hinder the others. */
    private DeploymentImages of(DeploymentState state) {
        List<String> problems = new ArrayList<>();
        Map<Pinned, Set<Integer>> versions = new LinkedHashMap<>();
        Function<Pinned, Set<Integer>> versionsOf = image -> versions.computeIfAbsent(image, any -> new TreeSet<>());
        Stream.concat(state.allVersions(), state.versions().unreleased().stream()).forEach(
                version -> ofRoles(version.roles()).forEach(image -> versionsOf.apply(image).add(version.number())));
        state.versions().history().stream().filter(HistoryEntry::wasLive).forEach(entry ->
                attempt(() -> ofPackage(entry.packageDigest()), "the package of version " + entry.version(), problems)
                        .forEach(image -> versionsOf.apply(image).add(entry.version())));
        ofRoles(rows.jobs(state.name()).rolesOfActiveRuns()).forEach(image -> versions.putIfAbsent(image, new TreeSet<>()));
        List<Used> images = new ArrayList<>();
        versions.forEach((image, numbers) -> {
            Set<Blob> needed = new HashSet<>();
            image.manifests().values().forEach(
                    digest -> needed.addAll(attempt(() -> ofManifest(digest), "the manifest " + digest, problems)));
            images.add(new Used(image, needed, List.copyOf(numbers), numbers.contains(state.versions().number())));
        });
        return new DeploymentImages(state.name(), state.tenancy().project(), images, problems.stream().findFirst());
    }

    /** If bytes are lost or away, it adds a problem and returns nothing. */
    static <T> List<T> attempt(Supplier<List<T>> read, String what, List<String> problems) {
        try {
            return read.get();
        } catch (StorageException e) {
            if (e.error() != StorageErrorCode.INTERNAL_ERROR) {
                throw e;
            }
            problems.add(what + " cannot be read");
            return List.of();
        }
    }

    static List<Pinned> ofRoles(List<RoleSpec> roles) {
        return pinned(roles.stream().map(RoleSpec::options));
    }

    private static List<Pinned> pinned(Stream<RoleOptions> roles) {
        return ImageAccess.imagesOf(roles).stream().map(Pinned::of).distinct().toList();
    }

    /** A package that is absent or not accepted has none, because no version can be made of it. */
    List<Pinned> ofPackage(String digest) {
        return cached(imagesByPackage, MAX_CACHED_PACKAGES, digest, () -> Blocking.await(packages.get().manifest(digest)
                .thenApply(manifest -> Optional.of(pinned(manifest.roles().stream().map(RoleManifest::options))))
                .exceptionally(failure -> switch (Failures.cause(failure)) {
                    case NoSuchFileException absent -> Optional.empty();
                    case InvalidPackageException invalid -> Optional.of(List.of());
                    case Throwable other -> throw Failures.unchecked(other);
                })));
    }

    /** The manifest itself, and then its blobs. It is empty if no such manifest is known; it does not tell what is stored now. */
    List<Blob> ofManifest(String digest) {
        return cached(blobsByManifest, MAX_CACHED_MANIFESTS, digest, () -> blobs.document(digest).flatMap(bytes -> {
            try {
                return Optional.of(Stream.concat(
                        Stream.of(new Blob(digest, bytes.length)), ImageManifest.parse(bytes).blobs().stream()).toList());
            } catch (ImageException e) {
                LOG.info("{} is named as a manifest, but {}", digest, e.getMessage());
                return Optional.empty();
            }
        }));
    }

    private static <T> List<T> cached(Map<String, List<T>> cache, int maxSize, String digest, Supplier<Optional<List<T>>> read) {
        return Optional.ofNullable(cache.get(digest)).or(() -> read.get().map(value -> {
            if (cache.size() >= maxSize) {
                cache.clear();
            }
            cache.put(digest, value);
            return value;
        })).orElse(List.of());
    }
}
