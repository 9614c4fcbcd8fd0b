package io.lazuli.packing.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Lists the images of {@code docker save}'s own format. It has no manifests, so they are made here. */
final class DockerArchive {

    static final String LIST = "manifest.json";

    private static final Pattern HEX = Pattern.compile("[0-9a-f]{64}");

    private DockerArchive() {}

    /** It is empty if the file is something else, such as the manifest of a web site. */
    static Optional<JsonNode> readList(ArchiveFiles files) throws IOException {
        try {
            return Optional.of(ImageJson.parse(files.document(LIST), LIST))
                    .filter(list -> list.path(0).has("Config") && list.path(0).has("Layers"));
        } catch (ImageException missingOrNoJson) {
            return Optional.empty();
        }
    }

    static List<ImageArchive.Listed> list(ArchiveFiles files, JsonNode list) throws ImageException {
        List<ImageArchive.Listed> images = new ArrayList<>();
        for (JsonNode item : list) {
            images.add(new ImageArchive.Listed(ImageJson.texts(item, "RepoTags"), paths -> manifest(files, item, paths)));
        }
        return images;
    }

    private static byte[] manifest(ArchiveFiles files, JsonNode item, Map<Blob, String> paths)
            throws IOException, ImageException {
        String configPath = ImageJson.text(item, "Config");
        byte[] configBytes = files.document(configPath);
        Blob config = Digests.blobOf(configBytes);
        List<String> diffIds =
                ImageJson.texts(ImageJson.parse(configBytes, "the image's configuration").path("rootfs"), "diff_ids");
        List<String> layerPaths = ImageJson.texts(item, "Layers");
        if (diffIds.size() != layerPaths.size()
                || (HEX.matcher(configPath).find() && !configPath.contains(Digests.hex(config.digest())))) {
            throw damaged(configPath);
        }
        paths.put(config, configPath);
        ObjectNode manifest = JsonNodeFactory.instance.objectNode().put("schemaVersion", 2);
        describe(manifest.put("mediaType", ImageManifest.OCI_MANIFEST).putObject("config"), ImageManifest.OCI_CONFIG, config);
        ArrayNode layers = manifest.putArray("layers");
        for (int i = 0; i < layerPaths.size(); i++) {
            paths.put(addLayer(layers, files, layerPaths.get(i), diffIds.get(i)), layerPaths.get(i));
        }
        return manifest.toString().getBytes(UTF_8);
    }

    /** The digest of a plain layer is its diff id, so it is read only if it must be sent. */
    private static Blob addLayer(ArrayNode layers, ArchiveFiles files, String path, String diffId)
            throws IOException, ImageException {
        Blob layer = new Blob(diffId, files.requireSizeBytes(path));
        Compression compression;
        try (InputStream in = files.open(path)) {
            compression = Compression.of(in.readNBytes(Compression.MAGIC_BYTES));
        }
        String type = ImageManifest.OCI_LAYER;
        if (compression != Compression.NONE) {
            layer = compressedLayer(files, path, diffId);
            type += "+" + compression.name().toLowerCase(Locale.ROOT);
        }
        describe(layers.addObject(), type, layer);
        return layer;
    }

    private static Blob compressedLayer(ArchiveFiles files, String path, String diffId) throws IOException, ImageException {
        try (InputStream stored = files.open(path); InputStream again = files.open(path);
                InputStream plain = Compression.decoding(again)) {
            if (!Digests.blobOf(plain).digest().equals(diffId)) {
                throw damaged(path);
            }
            return Digests.blobOf(stored);
        }
    }

    private static void describe(ObjectNode descriptor, String mediaType, Blob blob) {
        descriptor.put("mediaType", mediaType).put("digest", blob.digest()).put("size", blob.sizeBytes());
    }

    private static ImageException damaged(String path) {
        return new ImageException(ImageException.quote(path) + " in the archive is damaged; save the image again");
    }
}
