package io.lazuli.packing.image;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The manifest of an image for one platform, in the form of OCI or of Docker's schema 2.
 *
 * @param layers the lowest first; one may occur twice
 */
public record ImageManifest(Blob config, List<Blob> layers) {

    static final String OCI_MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    static final String OCI_CONFIG = "application/vnd.oci.image.config.v1+json";
    static final String OCI_LAYER = "application/vnd.oci.image.layer.v1.tar";

    /** Of the manifests and indexes that can be read. */
    public static final List<String> MEDIA_TYPES = List.of(
            OCI_MANIFEST, "application/vnd.oci.image.index.v1+json", "application/vnd.docker.distribution.manifest.v2+json",
            "application/vnd.docker.distribution.manifest.list.v2+json");

    /** Early versions of Docker wrote the last two. */
    private static final Set<String> CONFIG_TYPES =
            Set.of(OCI_CONFIG, "application/vnd.docker.container.image.v1+json", "application/octet-stream", "");
    private static final Pattern LAYER_TYPE =
            Pattern.compile(
                    "application/vnd\\.(oci\\.image\\.layer\\.v1|docker\\.image\\.rootfs\\.diff)\\.tar([.+](gzip|zstd))?");

    public ImageManifest {
        layers = List.copyOf(layers);
    }

    public static ImageManifest parse(byte[] bytes) throws ImageException {
        return of(ImageJson.parse(bytes, "the image's manifest"));
    }

    static ImageManifest of(JsonNode json) throws ImageException {
        checkKind(json);
        Blob config = ImageJson.blob(json.path("config"));
        ImageJson.checkSize(config.sizeBytes(), "the image's configuration");
        if (json.path("layers").size() > ImageLimits.MAX_LAYERS) {
            throw ImageException.tooLarge("the image has more than " + ImageLimits.MAX_LAYERS + " layers; build it with fewer");
        }
        List<Blob> layers = new ArrayList<>();
        for (JsonNode layer : json.path("layers")) {
            layers.add(layer(layer));
        }
        ImageManifest manifest = new ImageManifest(config, layers);
        if (manifest.blobs().stream().map(Blob::digest).distinct().count() != manifest.blobs().size()) {
            throw new ImageException("the image's manifest gives two sizes for one digest");
        }
        return manifest;
    }

    private static void checkKind(JsonNode json) throws ImageException {
        if (json.path("schemaVersion").asInt() == 1) {
            throw new ImageException("the image has a manifest of Docker's schema 1, which is obsolete; "
                    + "convert it with 'skopeo copy --format v2s2', or build it again");
        }
        if (json.has("manifests")) {
            throw new ImageException("this is an index; the manifest of one platform is needed");
        }
        if (json.path("schemaVersion").asInt() != 2 || !json.path("config").isObject()) {
            throw new ImageException("this is no manifest of an OCI or Docker image");
        }
        for (String type : List.of(ImageJson.text(json, "artifactType"), ImageJson.text(json.path("config"), "mediaType"))) {
            if (!CONFIG_TYPES.contains(type)) {
                throw artifact(type);
            }
        }
    }

    private static Blob layer(JsonNode descriptor) throws ImageException {
        String type = ImageJson.text(descriptor, "mediaType");
        if (type.endsWith("+encrypted")) {
            throw new ImageException("the image has an encrypted layer; decrypt it with 'skopeo copy --decryption-key'");
        }
        if (type.contains(".foreign.") || type.contains(".nondistributable.") || !descriptor.path("urls").isEmpty()) {
            throw new ImageException("the image has a foreign layer, which is kept outside its registry, as those of Windows "
                    + "are; use an image for Linux that has all its layers");
        }
        if (!LAYER_TYPE.matcher(type).matches()) {
            throw artifact(type);
        }
        return ImageJson.blob(descriptor);
    }

    private static ImageException artifact(String type) {
        return new ImageException("this is an artifact of the type " + ImageException.quote(type) + ", not a container image");
    }

    /** The configuration and each layer once. */
    public List<Blob> blobs() {
        return Stream.concat(Stream.of(config), layers.stream()).distinct().toList();
    }

    /** Of its blobs, as they are stored. */
    public long sizeBytes() {
        return blobs().stream().mapToLong(Blob::sizeBytes).sum();
    }

    /** Verifies and reads the configuration. */
    public PlatformImage image(byte[] configBytes) throws ImageException {
        if (!Digests.blobOf(configBytes).equals(config)) {
            throw new ImageException("the image's configuration is damaged: it does not match " + config.digest());
        }
        return ConfigParser.parse(configBytes, layers);
    }
}
