package io.lazuli.image.pull;

import io.lazuli.api.ApiException;
import io.lazuli.api.image.PullApi;
import io.lazuli.image.store.ImageStore;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.kernel.pacing.RetryPolicy;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageReference;
import io.lazuli.packing.image.ImageResolver;
import io.lazuli.packing.image.ResolvedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Resolves one reference, and stores the blobs that the caller lacks. Methods block, but for {@link #progress}. */
final class ImagePull {

    private final ImageStore store;
    private final ImageStore.Sender sender;
    private final IndexCache indexes;
    private final RemoteRepository remote;
    private final Set<String> architectures;
    private final ResolvedImage image;
    private volatile int missingLayers;
    private volatile long missingBytes;
    private volatile long fetchedBytes;

    /** Resolves the reference. It stores nothing. */
    ImagePull(ImageStore store, ImageStore.Sender sender, IndexCache indexes, RemoteRepository remote, ImageReference reference)
            throws IOException, ImageException {
        this.store = store;
        this.sender = sender;
        this.indexes = indexes;
        this.remote = remote;
        architectures = store.architectures();
        image = reference.digest().isEmpty() ? resolve(remote.manifest(reference.tag()), architectures)
                : resolveDigest(reference.digest());
        checkSize();
    }

    private ResolvedImage resolveDigest(String digest) throws IOException, ImageException {
        List<ResolvedImage.Platform> platforms = new ArrayList<>();
        for (Map.Entry<String, String> listed : indexes.manifests(digest, architectures).entrySet()) {
            Optional<byte[]> stored = store.read(sender, listed.getValue());
            if (stored.isEmpty()) {
                return resolve(remote.manifest(digest), architectures);
            }
            platforms.add(resolve(stored.get(), Set.of()).platforms().getFirst().listedAs(listed.getKey()));
        }
        return platforms.isEmpty() ? resolve(manifestOf(digest), architectures) : new ResolvedImage(digest, platforms);
    }

    private byte[] manifestOf(String digest) throws IOException {
        Optional<byte[]> stored = store.read(sender, digest);
        return stored.isPresent() ? stored.get() : remote.manifest(digest);
    }

    private ResolvedImage resolve(byte[] top, Set<String> wanted) throws IOException, ImageException {
        return ImageResolver.resolve(top, new ImageResolver.Source() {
            @Override
            public byte[] manifest(Blob blob) throws IOException {
                return manifestOf(blob.digest());
            }

            @Override
            public byte[] config(Blob blob) throws IOException {
                Optional<byte[]> stored = store.read(sender, blob.digest());
                return stored.isPresent() ? stored.get() : remote.blob(blob, position -> { }, InputStream::readAllBytes);
            }
        }, wanted);
    }

    private void checkSize() throws ImageException {
        for (ResolvedImage.Platform platform : image.platforms()) {
            long sizeBytes = sizeBytes(platform.blobs());
            if (sizeBytes > store.maxImageBytes()) {
                throw ImageException.tooLarge("it has " + Math.ceilDiv(sizeBytes, 1 << 20) + " MiB, and this cloud takes at most "
                        + (store.maxImageBytes() >> 20) + " MiB; make it smaller, or raise lazuli.images.max-size");
            }
        }
    }

    String digest() {
        return image.digest();
    }

    /** While the store is busy it begins again, with what is still missing. */
    ImagePull download(Backoff retries) throws IOException, InterruptedException {
        return new RetryPolicy(PullLimits.MAX_STORE_ATTEMPTS, retries, ApiException::isBusy).call(() -> {
            storeMissing();
            indexes.remember(image, architectures);
            return this;
        });
    }

    private void storeMissing() throws IOException {
        List<Blob> missing = image.platforms().stream()
                .flatMap(platform -> store.missing(sender, platform.blobs()).stream()).distinct().toList();
        missingLayers = Math.max(missingLayers, layersAmong(missing));
        missingBytes = Math.max(missingBytes, sizeBytes(missing));
        fetchedBytes = missingBytes - sizeBytes(missing);
        for (Blob blob : missing) {
            long beforeBytes = fetchedBytes;
            store(blob, position -> fetchedBytes = beforeBytes + position);
            fetchedBytes = beforeBytes + blob.sizeBytes();
        }
        image.platforms().forEach(platform -> store.putManifest(sender, platform.manifestBytes()));
    }

    private void store(Blob blob, LongConsumer onPosition) throws IOException {
        for (ResolvedImage.Platform platform : image.platforms()) {
            if (platform.config().equals(blob)) {
                store.put(sender, blob, new ByteArrayInputStream(platform.configBytes()));
                return;
            }
        }
        remote.blob(blob, onPosition, bytes -> {
            store.put(sender, blob, bytes);
            return blob;
        });
    }

    PullApi.Progress progress(boolean done) {
        List<String> warnings = architectures.stream().filter(one -> !image.manifests().containsKey(one)).sorted()
                .map(one -> "the image lacks linux/" + one + ", so nodes with that processor will not run it").toList();
        return new PullApi.Progress(done, image.digest(), image.manifests(), ofAllPlatforms(ImageConfig::volumes),
                ofAllPlatforms(ImageConfig::exposedPorts), sizeBytes(image.blobs()), missingBytes, fetchedBytes,
                layersAmong(image.blobs()), missingLayers, warnings);
    }

    private int layersAmong(List<Blob> blobs) {
        return (int) blobs.stream()
                .filter(blob -> image.platforms().stream().noneMatch(one -> one.config().equals(blob))).count();
    }

    private <T extends Comparable<T>> List<T> ofAllPlatforms(Function<ImageConfig, List<T>> part) {
        return image.platforms().stream().flatMap(one -> part.apply(one.image().config()).stream()).distinct().sorted().toList();
    }

    private static long sizeBytes(List<Blob> blobs) {
        return blobs.stream().mapToLong(Blob::sizeBytes).sum();
    }
}
