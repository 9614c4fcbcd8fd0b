package io.lazuli.packing.image;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;

/** An image with one more layer and another process. Of the base's process only the user stays. */
public final class ExtendedImage {

    private static final String DOCKER_LAYER = "application/vnd.docker.image.rootfs.diff.tar.gzip";

    /** @param environment all of it */
    public record Start(List<String> entrypoint, Map<String, String> environment, String workingDirectory) {}

    private final Blob layer;
    private final ObjectNode config;
    private final ObjectNode manifest;

    /** Blocks. @param layerFile a tar with gzip */
    public ExtendedImage(byte[] baseManifest, byte[] baseConfig, Path layerFile, Start start) throws IOException, ImageException {
        ImageConfig base = ImageManifest.parse(baseManifest).image(baseConfig).config();
        manifest = (ObjectNode) ImageJson.parse(baseManifest, "the image's manifest");
        config = (ObjectNode) ImageJson.parse(baseConfig, "the image's configuration");
        try (InputStream packed = Files.newInputStream(layerFile); InputStream again = Files.newInputStream(layerFile);
                InputStream tar = new GZIPInputStream(new BufferedInputStream(again))) {
            layer = Digests.blobOf(packed);
            config.withArray("/rootfs/diff_ids").add(Digests.blobOf(tar).digest());
        }
        config.retain("architecture", "variant", "os", "rootfs");
        ObjectNode process = config.putObject("config").put("User", base.user()).put("WorkingDir", start.workingDirectory());
        start.entrypoint().forEach(process.putArray("Entrypoint")::add);
        ArrayNode variables = process.putArray("Env");
        new TreeMap<>(start.environment()).forEach((name, value) -> variables.add(name + "=" + value));

        boolean ofDocker = ImageJson.text(manifest, "mediaType").contains(".docker.");
        manifest.retain("schemaVersion", "mediaType", "config", "layers");
        describe(manifest.withObjectProperty("config").retain("mediaType"), Digests.blobOf(config()));
        describe(manifest.withArrayProperty("layers").addObject()
                .put("mediaType", ofDocker ? DOCKER_LAYER : ImageManifest.OCI_LAYER + "+gzip"), layer);
    }

    private static void describe(ObjectNode descriptor, Blob blob) {
        descriptor.put("digest", blob.digest()).put("size", blob.sizeBytes());
    }

    public Blob layer() {
        return layer;
    }

    public byte[] config() {
        return config.toString().getBytes(StandardCharsets.UTF_8);
    }

    public byte[] manifest() {
        return manifest.toString().getBytes(StandardCharsets.UTF_8);
    }
}
