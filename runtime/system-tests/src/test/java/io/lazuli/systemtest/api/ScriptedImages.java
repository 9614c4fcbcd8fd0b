package io.lazuli.systemtest.api;

import io.lazuli.api.image.ImageApi;
import io.lazuli.image.store.ImageRoutes;
import io.lazuli.image.store.ImageStore;
import io.lazuli.image.store.ImageStore.Sender;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A store that lacks every blob, verifies what it gets, and lists one image. */
final class ScriptedImages implements ImageStore {

    private static final ImageApi.Image IMAGE = new ImageApi.Image("nginx:1.27", "sha256:" + "ab".repeat(32), List.of("amd64"),
            900, false, List.of(new ImageApi.Use("shop", "default", List.of(1, 2), true)));

    static ImageRoutes routes() {
        return new ImageRoutes(new ScriptedImages(), view -> new ImageApi.Images(List.of(IMAGE), 900),
                FormatLevel.at(FormatLevel.COMPOSE));
    }

    @Override
    public Set<String> architectures() {
        return Set.of("arm64", "amd64");
    }

    @Override
    public long maxImageBytes() {
        return 1_000;
    }

    @Override
    public List<Blob> missing(Sender sender, List<Blob> blobs) {
        return blobs;
    }

    @Override
    public void put(Sender sender, Blob blob, InputStream bytes) throws IOException {
        Digests.verifying(bytes, blob).readAllBytes();
    }

    @Override
    public Blob putManifest(Sender sender, byte[] manifest) {
        return Digests.blobOf(manifest);
    }

    @Override
    public Optional<byte[]> read(Sender sender, String digest) {
        return Optional.empty();
    }
}
