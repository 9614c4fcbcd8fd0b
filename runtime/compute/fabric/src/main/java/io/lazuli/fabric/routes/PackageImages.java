package io.lazuli.fabric.routes;

import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.RoleManifest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The images of stored packages, for histories. Clients poll those, and a package never changes, so each is read once. */
final class PackageImages {

    private static final Logger LOG = LoggerFactory.getLogger(PackageImages.class);
    private static final int MAX_PACKAGES = 1_000;
    /** A history must not wait long for the store. */
    private static final long TIMEOUT_MILLIS = 2_000;

    private final PackageSource packages;
    private final Map<String, Map<String, ImageOptions>> known = new ConcurrentHashMap<>();

    PackageImages(PackageSource packages) {
        this.packages = packages;
    }

    /** By digest, then by role. A package that cannot be read in time is left out. */
    CompletionStage<Map<String, Map<String, ImageOptions>>> of(List<String> digests) {
        if (known.size() > MAX_PACKAGES) {
            known.clear();
        }
        Map<String, Map<String, ImageOptions>> found = new ConcurrentHashMap<>();
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (String digest : digests) {
            all = all.thenCompose(done -> read(digest).thenAccept(images -> found.put(digest, images)));
        }
        return all.completeOnTimeout(null, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).thenApply(done -> Map.copyOf(found));
    }

    private CompletionStage<Map<String, ImageOptions>> read(String digest) {
        Map<String, ImageOptions> cached = known.get(digest);
        return cached != null ? CompletableFuture.completedStage(cached) : packages.manifest(digest).thenApply(manifest -> {
            Map<String, ImageOptions> images = manifest.roles().stream().filter(role -> role.options().hasImage())
                    .collect(Collectors.toMap(RoleManifest::name, role -> namesOf(role.options().image())));
            known.put(digest, images);
            return images;
        }).exceptionally(failure -> {
            // The package of a version that has failed is collected.
            LOG.debug("The images of package {} are not known: {}", digest, failure.toString());
            return Map.of();
        });
    }

    /** The rest may have been changed by hand. */
    private static ImageOptions namesOf(ImageOptions image) {
        return ImageOptions.of(image.reference(), image.digest(), Map.of(), 0);
    }
}
