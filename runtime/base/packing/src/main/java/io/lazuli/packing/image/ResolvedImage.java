package io.lazuli.packing.image;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An image with the documents of the platforms that were asked for.
 *
 * @param digest of its index, or of its only manifest
 * @param platforms at least one, sorted by architecture
 */
public record ResolvedImage(String digest, List<Platform> platforms) {

    @SuppressWarnings("ArrayRecordComponent")
    public record Platform(Blob manifest, byte[] manifestBytes, Blob config, byte[] configBytes, PlatformImage image) {

        /** The configuration and each layer once. */
        public List<Blob> blobs() {
            return new ImageManifest(config, image.layers()).blobs();
        }

        /** An index goes before the configuration, in which many cross-built images name the processor of their builder. */
        public Platform listedAs(String architecture) {
            return new Platform(manifest, manifestBytes, config, configBytes,
                    new PlatformImage(architecture, image.config(), image.layers()));
        }
    }

    /** The digests of the manifests, by architecture. */
    public Map<String, String> manifests() {
        Map<String, String> manifests = new TreeMap<>();
        platforms.forEach(platform -> manifests.put(platform.image().architecture(), platform.manifest().digest()));
        return manifests;
    }

    /** The configurations and layers of all platforms, each once. */
    public List<Blob> blobs() {
        return platforms.stream().flatMap(platform -> platform.blobs().stream()).distinct().toList();
    }
}
