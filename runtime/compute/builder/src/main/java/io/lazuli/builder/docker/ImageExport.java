package io.lazuli.builder.docker;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiException;
import io.lazuli.builder.work.BuildFailure;
import io.lazuli.builder.work.Workspace;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.image.store.ImageStore;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.kernel.pacing.RetryPolicy;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageJson;
import io.lazuli.packing.image.ImageLimits;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.packing.image.ImageManifest;
import io.lazuli.packing.image.PlatformImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Takes an image out of buildah, and stores what the cloud lacks of it. Methods block. */
record ImageExport(ImageStore store, ImageStore.Sender sender, Workspace workspace, BuildahSandbox sandbox) {

    /** The layout's own configuration lacks the health check. */
    private static final String EXPORT = """
            buildah inspect --type image --format '{{.Config}}' "$1" >/out/config.json
            buildah push --quiet "$1" oci:/out
            """;
    private static final String BLOBS = "blobs/sha256/";
    private static final RetryPolicy RETRIES = new RetryPolicy(30, Backoff.exponential(500, 5_000), ApiException::isBusy);

    /** @param layers by the digests of their plain tars */
    record Stored(ImageLock.Entry entry, Map<String, Blob> layers) {}

    /** @param known layers that the cloud may have, by the digests of their plain tars */
    Stored export(String tag, Set<String> volumes, Map<String, Blob> known)
            throws IOException, ImageException, InterruptedException {
        Map<String, Blob> present = new HashMap<>(known);
        present.values().removeAll(retrying(() -> store.missing(sender.ofBuildInputs(), List.copyOf(known.values()))));
        Path layout = writeLayout(tag, present.keySet());
        JsonNode built = ImageJson.parse(read(layout, "config.json"), "the image's configuration");
        List<String> diffIds = ImageDocuments.diffIds(built);
        String listed = ImageJson.parse(read(layout, "index.json"), "the image's index").at("/manifests/0/digest").asText();
        List<Blob> written = ImageManifest.parse(read(layout, BLOBS + Digests.hex(Digests.checked(listed)))).layers();
        if (written.size() != diffIds.size()) {
            throw new ImageException("the image's manifest and configuration disagree on the number of layers");
        }
        Map<String, Blob> layers = new HashMap<>();
        for (int i = 0; i < written.size(); i++) {
            layers.putIfAbsent(diffIds.get(i), present.getOrDefault(diffIds.get(i), written.get(i)));
        }
        ImageLock.Entry entry = send(layout, ImageDocuments.config(built, volumes), diffIds.stream().map(layers::get).toList());
        OwnedFiles.remove(layout);
        return new Stored(entry, layers);
    }

    /** buildah skips a layer whose plain tar the layout seems to have, which saves packing the base image again. */
    private Path writeLayout(String tag, Set<String> skipped) throws IOException, InterruptedException {
        Path layout = workspace.newDirectory("image").toRealPath();
        Path blobs = Files.createDirectories(layout.resolve(BLOBS));
        for (String diffId : skipped) {
            Files.createFile(blobs.resolve(Digests.hex(diffId)));
        }
        sandbox.require("write the image",
                new BuildahSandbox.Call(EXPORT, List.of(tag), Map.of(), Map.of("/out", BuildahSandbox.handOver(layout))));
        workspace.reclaim(layout);
        return layout;
    }

    private ImageLock.Entry send(Path layout, byte[] config, List<Blob> layers)
            throws IOException, ImageException, InterruptedException {
        byte[] bytes = ImageDocuments.manifest(config, layers);
        ImageManifest manifest = ImageManifest.parse(bytes);
        PlatformImage image = manifest.image(config);
        long sizeMib = Math.ceilDiv(manifest.sizeBytes(), 1 << 20);
        if (manifest.sizeBytes() > store.maxImageBytes()) {
            throw new BuildFailure("the image has " + sizeMib + " MiB, and this cloud takes at most "
                    + (store.maxImageBytes() >> 20) + " MiB; make it smaller, or raise lazuli.images.max-size");
        }
        List<Blob> missing = retrying(() -> store.missing(sender, manifest.blobs()));
        workspace.say("Storing the image of " + sizeMib + " MiB; new layers: " + layers.stream().filter(missing::contains).count()
                + " of " + layers.size());
        for (Blob blob : missing) {
            retrying(() -> {
                try (InputStream in = blob.equals(manifest.config()) ? new ByteArrayInputStream(config)
                        : open(layout, BLOBS + Digests.hex(blob.digest()))) {
                    store.put(sender, blob, in);
                    return blob;
                }
            });
        }
        String digest = retrying(() -> store.putManifest(sender, bytes)).digest();
        return new ImageLock.Entry(
                digest, Map.of(image.architecture(), digest), image.config().volumes(), image.config().exposedPorts());
    }

    private static byte[] read(Path layout, String name) throws IOException {
        try (InputStream in = open(layout, name)) {
            return in.readNBytes(ImageLimits.MAX_DOCUMENT_BYTES + 1);
        }
    }

    /** The layout is the tenant's work, so no link in it is followed. */
    static InputStream open(Path layout, String name) throws IOException {
        Path file = layout.resolve(name);
        if (!Files.isRegularFile(file) || !file.toRealPath().equals(file)) {
            throw new BuildFailure("buildah has not written the file " + name + " of the image; build again with --no-cache");
        }
        return Files.newInputStream(file);
    }

    private <T> T retrying(RetryPolicy.Attempt<T, IOException> call) throws IOException, InterruptedException {
        return RETRIES.call(() -> {
            workspace.checkActive();
            return call.run();
        });
    }
}
