package io.lazuli.builder.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageException;
import io.lazuli.spec.agent.ImageSupport;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Writes the configurations and manifests of the images that go into buildah and that come out. Pure. */
final class ImageDocuments {

    private static final String DOCKER = "application/vnd.docker.";
    private static final String EPOCH = "1970-01-01T00:00:00Z";

    private ImageDocuments() {}

    /** The digests of the plain tars, the lowest first. */
    static List<String> diffIds(JsonNode config) throws ImageException {
        List<String> ids = new ArrayList<>();
        for (JsonNode id : config.path("rootfs").path("diff_ids")) {
            ids.add(Digests.checked(id.asText()));
        }
        return ids;
    }

    /**
     * Keeps only what describes the layers and the process. The history has the values of arguments, and so a mirror's password;
     * the rest has times and ids that would make equal builds differ. The cache of buildah needs an entry for each layer.
     */
    static byte[] config(JsonNode original, Set<String> volumes) throws ImageException {
        ObjectNode config = JsonNodeFactory.instance.objectNode().put("created", EPOCH).put("os", "linux")
                .put("architecture", ImageSupport.UNTRIED.architecture());
        ObjectNode process = config.putObject("config");
        original.path("config").properties().forEach(field -> process.set(field.getKey(), field.getValue()));
        process.remove(List.of("Hostname", "Image"));
        new TreeSet<>(volumes).forEach(process.putObject("Volumes")::putObject);
        ArrayNode layers = config.putObject("rootfs").put("type", "layers").putArray("diff_ids");
        ArrayNode history = config.putArray("history");
        for (String id : diffIds(original)) {
            layers.add(id);
            history.addObject().put("created", EPOCH);
        }
        return config.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** In Docker's form, as buildah drops the health check and the shell of any other. Readers detect a layer's compression. */
    static byte[] manifest(byte[] config, List<Blob> layers) {
        ObjectNode manifest = JsonNodeFactory.instance.objectNode().put("schemaVersion", 2)
                .put("mediaType", DOCKER + "distribution.manifest.v2+json");
        describe(manifest.putObject("config"), "container.image.v1+json", Digests.blobOf(config));
        ArrayNode list = manifest.putArray("layers");
        layers.forEach(layer -> describe(list.addObject(), "image.rootfs.diff.tar.gzip", layer));
        return manifest.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void describe(ObjectNode descriptor, String type, Blob blob) {
        descriptor.put("mediaType", DOCKER + type).put("digest", blob.digest()).put("size", blob.sizeBytes());
    }
}
