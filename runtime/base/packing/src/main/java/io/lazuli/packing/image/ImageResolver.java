package io.lazuli.packing.image;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Follows an index to one manifest for each architecture, and verifies what it reads. */
public final class ImageResolver {

    private static final int MAX_LISTED_PLATFORMS = 20;

    /** A registry or an archive. It need not verify. */
    public interface Source {

        /** Also reads an index. */
        byte[] manifest(Blob blob) throws IOException, ImageException;

        byte[] config(Blob blob) throws IOException, ImageException;

        /** An archive may lack platforms that its index names. */
        default boolean has(Blob blob) throws IOException {
            return true;
        }
    }

    private final Source source;
    private final Set<String> wanted;
    private final Map<String, ResolvedImage.Platform> found = new TreeMap<>();
    private final Set<String> offered = new TreeSet<>();
    /** Why the first candidate that is no image for Linux was passed over. */
    private Optional<ImageException> refusal = Optional.empty();
    private int documents;
    private long documentsBytes;

    private ImageResolver(Source source, Set<String> wanted) {
        this.source = source;
        this.wanted = new TreeSet<>(wanted);
    }

    /**
     * @param top an index or a manifest
     * @param architectures of which the image must have at least one; empty for all that it has
     */
    public static ResolvedImage resolve(byte[] top, Source source, Set<String> architectures)
            throws IOException, ImageException {
        ImageResolver resolver = new ImageResolver(source, architectures);
        resolver.visit(top, "");
        if (resolver.found.isEmpty()) {
            throw resolver.refusal.orElseGet(resolver::noPlatform);
        }
        return new ResolvedImage(Digests.of(top), List.copyOf(resolver.found.values()));
    }

    /** Attestations and signatures stand in an index beside the images. */
    static boolean mayBeImage(JsonNode descriptor) {
        String type = ImageJson.text(descriptor, "mediaType");
        JsonNode annotations = descriptor.path("annotations");
        return (type.isEmpty() || ImageManifest.MEDIA_TYPES.contains(type)) && !annotations.has("vnd.docker.reference.type")
                && !annotations.has("io.containerd.manifest.subject") && !platform(descriptor, "os").equals("unknown");
    }

    private void visit(byte[] document, String listedArchitecture) throws IOException, ImageException {
        JsonNode json = ImageJson.parse(document, "the image's manifest");
        if (!json.has("manifests")) {
            add(document, json, listedArchitecture);
            return;
        }
        for (Child child : children(json)) {
            if (child.architecture().isEmpty() || isNeeded(child.architecture())) {
                count(child.blob(), 1);
                visit(verified(source.manifest(child.blob()), child.blob()), child.architecture());
            }
        }
    }

    /** @param architecture empty if the index does not tell it */
    private record Child(Blob blob, String architecture, String variantOrder) {}

    private List<Child> children(JsonNode index) throws IOException, ImageException {
        List<Child> children = new ArrayList<>();
        for (JsonNode descriptor : index.path("manifests")) {
            if (!mayBeImage(descriptor) || !source.has(ImageJson.blob(descriptor))) {
                continue;
            }
            String system = platform(descriptor, "os");
            String architecture = Architectures.ofJvm(platform(descriptor, "architecture"));
            if ((system.isEmpty() || system.equals("linux")) && (architecture.isEmpty() || isWanted(architecture))) {
                children.add(new Child(ImageJson.blob(descriptor), architecture,
                        Architectures.variantOrder(architecture, platform(descriptor, "variant"))));
            } else {
                offered.add(system + "/" + architecture);
            }
        }
        children.sort(Comparator.comparing(Child::variantOrder));
        return children;
    }

    private void add(byte[] document, JsonNode json, String listedArchitecture) throws IOException, ImageException {
        ImageManifest manifest;
        try {
            manifest = ImageManifest.of(json);
        } catch (ImageException e) {
            refusal = refusal.or(() -> Optional.of(e));
            return;
        }
        for (Blob blob : manifest.blobs()) {
            if (!source.has(blob)) {
                refusal = Optional.of(new ImageException("the archive lacks the blob " + blob.digest()
                        + "; pull or build the image" + forWanted() + ", and save it again"));
                return;
            }
        }
        count(manifest.config(), 0);
        byte[] config = source.config(manifest.config());
        PlatformImage image = manifest.image(config);
        String architecture = listedArchitecture.isEmpty() ? image.architecture() : listedArchitecture;
        offered.add("linux/" + architecture);
        if (isNeeded(architecture)) {
            found.put(architecture, new ResolvedImage.Platform(Digests.blobOf(document), document, manifest.config(), config,
                    image).listedAs(architecture));
        }
    }

    private void count(Blob blob, int manifests) throws ImageException {
        ImageJson.checkSize(blob.sizeBytes(), "the image's manifest");
        documents += manifests;
        documentsBytes += blob.sizeBytes();
        if (documents > ImageLimits.MAX_DOCUMENTS || documentsBytes > ImageLimits.MAX_ALL_DOCUMENTS_BYTES) {
            throw ImageException.tooLarge("the image's index leads to too many or too large manifests; name one by its digest");
        }
    }

    static byte[] verified(byte[] bytes, Blob blob) throws ImageException {
        if (!Digests.blobOf(bytes).equals(blob)) {
            throw new ImageException("the image's manifest is damaged: it does not match " + blob.digest());
        }
        return bytes;
    }

    private boolean isWanted(String architecture) {
        return wanted.isEmpty() || wanted.contains(architecture);
    }

    private boolean isNeeded(String architecture) {
        return isWanted(architecture) && !found.containsKey(architecture);
    }

    private static String platform(JsonNode descriptor, String field) {
        return ImageJson.text(descriptor.path("platform"), field);
    }

    private String forWanted() {
        return wanted.isEmpty() ? " for Linux" : " with --platform linux/" + String.join(",linux/", wanted);
    }

    private ImageException noPlatform() {
        String others = offered.stream().limit(MAX_LISTED_PLATFORMS).map(ImageException::quote).collect(Collectors.joining(", "));
        return new ImageException("the image has no platform that the compute nodes run"
                + (offered.isEmpty() ? "" : ", only " + others) + "; build it" + forWanted());
    }
}
