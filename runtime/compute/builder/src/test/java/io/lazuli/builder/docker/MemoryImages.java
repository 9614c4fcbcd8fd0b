package io.lazuli.builder.docker;

import io.lazuli.api.ApiException;
import io.lazuli.api.image.PullApi;
import io.lazuli.host.image.ImageSource;
import io.lazuli.image.pull.ImagePulls;
import io.lazuli.image.store.ImageStore;
import io.lazuli.image.store.ImageStore.Sender;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageManifest;
import io.lazuli.packing.image.PlatformImage;
import io.lazuli.testsupport.TestImage;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A registry and the cloud's store of images. */
final class MemoryImages implements ImagePulls, ImageStore, ImageSource {

    /** By their repositories. */
    final Map<String, TestImage> registry = new HashMap<>();
    final Map<String, byte[]> blobs = new HashMap<>();
    final List<String> pulled = new ArrayList<>();
    final List<String> offeredSecrets = new ArrayList<>();
    final List<Blob> fetched = new ArrayList<>();
    final List<Blob> sent = new ArrayList<>();

    private TestImage find(String reference) {
        return Optional.ofNullable(registry.get(reference.split("[/:@]", -1)[1]))
                .orElseThrow(() -> new ApiException(422, "PullFailed", "cannot pull " + reference));
    }

    @Override
    public PullApi.Progress pull(Sender sender, String reference, String secret, Consumer<PullApi.Progress> onProgress) {
        pulled.add(reference);
        offeredSecrets.add(secret);
        blobs.putAll(find(reference).blobs());
        putManifest(sender, find(reference).manifest());
        return resolve(sender, reference, secret);
    }

    @Override
    public PullApi.Progress resolve(Sender sender, String reference, String secret) {
        String digest = find(reference).digest();
        return new PullApi.Progress(
                true, digest, Map.of(TestImage.ARCHITECTURE, digest), List.of(), List.of(), 0, 0, 0, 0, 0, List.of());
    }

    @Override
    public PlatformImage resolve(String digest) throws IOException {
        try {
            ImageManifest manifest = ImageManifest.parse(blobs.get(digest));
            return manifest.image(blobs.get(manifest.config().digest()));
        } catch (ImageException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void fetch(Blob layer, OutputStream target) throws IOException {
        fetched.add(layer);
        target.write(blobs.get(layer.digest()));
    }

    @Override
    public Set<String> architectures() {
        return Set.of(TestImage.ARCHITECTURE);
    }

    @Override
    public long maxImageBytes() {
        return Long.MAX_VALUE;
    }

    @Override
    public List<Blob> missing(Sender sender, List<Blob> wanted) {
        return wanted.stream().filter(blob -> !blobs.containsKey(blob.digest())).toList();
    }

    @Override
    public void put(Sender sender, Blob blob, InputStream bytes) throws IOException {
        blobs.put(blob.digest(), Digests.verifying(bytes, blob).readAllBytes());
        sent.add(blob);
    }

    @Override
    public Blob putManifest(Sender sender, byte[] manifest) {
        blobs.put(Digests.of(manifest), manifest);
        return Digests.blobOf(manifest);
    }

    @Override
    public Optional<byte[]> read(Sender sender, String digest) {
        return Optional.ofNullable(blobs.get(digest));
    }
}
