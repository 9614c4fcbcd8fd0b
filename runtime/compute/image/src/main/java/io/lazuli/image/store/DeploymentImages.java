package io.lazuli.image.store;

import io.lazuli.packing.image.Blob;
import io.lazuli.spec.role.ImageOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The images that the versions and runs of one deployment need.
 *
 * @param problem why it may need further blobs; empty if all its packages and manifests could be read
 */
record DeploymentImages(String deployment, String project, List<Used> images, Optional<String> problem) {

    /** @param manifests their digests by architecture */
    record Pinned(String reference, String digest, Map<String, String> manifests) {

        static Pinned of(ImageOptions options) {
            return new Pinned(options.reference(), options.digest(), options.manifests());
        }
    }

    /** @param blobs with the manifests, as far as those are stored */
    record Used(Pinned image, Set<Blob> blobs, List<Integer> versions, boolean current) {

        boolean isDamaged(Map<String, ImageBlobs.Stored> stored) {
            return Stream.concat(image.manifests().values().stream(), blobs.stream().map(Blob::digest)).map(stored::get)
                    .anyMatch(blob -> blob == null || blob.damaged());
        }
    }

    Stream<Blob> blobs() {
        return images.stream().flatMap(used -> used.blobs().stream()).distinct();
    }

    /** Counts each blob once. */
    static long sizeBytes(Stream<Blob> blobs) {
        return blobs.distinct().mapToLong(Blob::sizeBytes).sum();
    }
}
