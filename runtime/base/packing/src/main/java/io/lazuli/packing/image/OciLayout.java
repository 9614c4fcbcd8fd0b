package io.lazuli.packing.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the images of an OCI layout. */
final class OciLayout {

    static final String MARK = "oci-layout";
    static final String INDEX = "index.json";

    private OciLayout() {}

    static String pathOf(Blob blob) {
        return "blobs/sha256/" + Digests.hex(blob.digest());
    }

    /** An image is listed once for each of its tags, and some tools list each of its platforms. */
    static List<ImageArchive.Listed> list(ArchiveFiles files) throws IOException, ImageException {
        Map<Blob, JsonNode> descriptors = new LinkedHashMap<>();
        Map<Blob, Set<String>> tags = new HashMap<>();
        for (JsonNode descriptor : ImageJson.parse(files.document(INDEX), INDEX).path("manifests")) {
            if (ImageResolver.mayBeImage(descriptor)) {
                Blob blob = ImageJson.blob(descriptor);
                descriptors.putIfAbsent(blob, descriptor);
                tagOf(descriptor).ifPresent(tags.computeIfAbsent(blob, any -> new LinkedHashSet<>())::add);
            }
        }
        Map<Set<String>, List<JsonNode>> byTags = new LinkedHashMap<>();
        descriptors.forEach((blob, descriptor) ->
                byTags.computeIfAbsent(tags.get(blob), any -> new ArrayList<>()).add(descriptor));
        List<ImageArchive.Listed> images = new ArrayList<>();
        byTags.forEach((names, group) -> {
            if (arePlatforms(group)) {
                images.add(new ImageArchive.Listed(List.copyOf(names), paths -> indexOf(group)));
            } else {
                group.forEach(one -> images.add(new ImageArchive.Listed(List.copyOf(names), paths -> read(files, one))));
            }
        });
        return images;
    }

    /** Docker puts only the tag into the standard annotation. */
    private static Optional<String> tagOf(JsonNode descriptor) {
        return Stream.of("io.containerd.image.name", "org.opencontainers.image.ref.name")
                .map(key -> ImageJson.text(descriptor.path("annotations"), key)).filter(tag -> !tag.isEmpty()).findFirst();
    }

    private static boolean arePlatforms(List<JsonNode> group) {
        return group.size() > 1
                && group.stream().map(one -> one.path("platform")).filter(JsonNode::isObject).distinct().count() == group.size();
    }

    private static byte[] indexOf(List<JsonNode> descriptors) {
        ObjectNode index = JsonNodeFactory.instance.objectNode().put("schemaVersion", 2);
        index.putArray("manifests").addAll(descriptors);
        return index.toString().getBytes(UTF_8);
    }

    private static byte[] read(ArchiveFiles files, JsonNode descriptor) throws IOException, ImageException {
        Blob blob = ImageJson.blob(descriptor);
        return ImageResolver.verified(files.document(pathOf(blob)), blob);
    }
}
