package io.lazuli.image.store;

import static io.lazuli.storage.model.StorageErrorCode.CONTAINER_NOT_FOUND;

import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageLimits;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobService.OpenBlob;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.blob.SystemBlobs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manifests, configurations and layers as blobs of the internal account, named by digest. It checks no rights, and blocks. */
final class ImageBlobs {

    static final String CONTAINER = "images";

    private static final Logger LOG = LoggerFactory.getLogger(ImageBlobs.class);
    /** The key of metadata that a failed read sets. A whole read or a new upload clears it. */
    private static final String DAMAGED = "damaged";

    /** @param etag changes whenever the blob is written or touched */
    record Stored(Blob blob, String etag, boolean damaged) {}

    private final SystemBlobs<RuntimeException> blobs;
    private final Predicate<String> isGone;

    /** @param isGone by a blob's name: whether all nodes and disks have answered that they lack some of its bytes */
    ImageBlobs(SystemBlobs<RuntimeException> blobs, Predicate<String> isGone) {
        this.blobs = blobs;
        this.isGone = isGone;
    }

    /** False in a cloud that has never had an image. */
    boolean wereEverStored() {
        return !BlobCalls.get(() -> blobs.containers(CONTAINER)).isEmpty();
    }

    Optional<Stored> find(String digest) {
        return open(digest).map(blob -> stored(blob.state()));
    }

    /** By digest. */
    Map<String, Stored> list() {
        return BlobCalls.get(() -> blobs.list(CONTAINER, Digests.PREFIX, null, null, ImageBlobs::stored, CONTAINER_NOT_FOUND))
                .stream().collect(Collectors.toMap(stored -> stored.blob().digest(), stored -> stored));
    }

    boolean has(Blob blob) {
        return find(blob.digest()).filter(stored -> stored.blob().equals(blob)).isPresent();
    }

    boolean isSound(Stored stored) {
        return !stored.damaged() && !hasLostBytes(stored.blob());
    }

    boolean hasLostBytes(Blob blob) {
        return blob.sizeBytes() > NewContent.MAX_INLINE_BYTES && isGone.test(blob.digest());
    }

    /** Whether it is stored with that size, and not known to be damaged. If so, it stays for the grace time. */
    boolean keepIfSound(Blob blob) {
        return find(blob.digest()).filter(stored -> stored.blob().equals(blob) && isSound(stored)).isPresent() && touch(blob);
    }

    /** The same without the search for damage. */
    boolean keep(Blob blob) {
        return has(blob) && touch(blob);
    }

    private boolean touch(Blob blob) {
        return BlobCalls.get(() -> blobs.touch(CONTAINER, blob.digest()));
    }

    /** Reads and verifies all bytes, also of a blob that is stored: they are the sender's proof that it has them. */
    void write(Blob blob, InputStream bytes) throws IOException {
        InputStream verified = Digests.verifying(bytes, blob);
        if (keepIfSound(blob)) {
            verified.transferTo(OutputStream.nullOutputStream());
            if (!touch(blob)) {
                // It was collected meanwhile, so a repetition stores it.
                throw new StorageException(StorageErrorCode.SERVER_BUSY);
            }
            return;
        }
        BlobCalls.run(() -> blobs.createContainerIfAbsent(CONTAINER));
        try {
            NewContent content = blobs.upload(CONTAINER, blob.digest(), blob.sizeBytes(), (into, offset, maxBytes) -> {
                try {
                    return verified.read(into, offset, maxBytes);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            BlobCalls.run(() -> blobs.put(CONTAINER, blob.digest(), content, Map.of(), BlobConditions.NONE));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Empty if it is not stored, or too large for a manifest or a configuration. */
    Optional<byte[]> document(String digest) {
        return open(digest).filter(blob -> blob.state().lengthBytes() <= ImageLimits.MAX_DOCUMENT_BYTES).map(blob -> {
            ByteBuffer bytes = ByteBuffer.allocate((int) blob.state().lengthBytes());
            copy(blob, bytes::put);
            return bytes.array();
        });
    }

    Optional<byte[]> read(String digest, long offset, long maxBytes) {
        return open(digest).map(blob -> blobs.read(blob, offset, Math.min(maxBytes, blob.state().lengthBytes() - offset)));
    }

    /** Returns false if it is not stored. */
    boolean copy(String digest, Consumer<ByteBuffer> target) {
        Optional<OpenBlob> found = open(digest);
        found.ifPresent(blob -> copy(blob, target));
        return found.isPresent();
    }

    private void copy(OpenBlob blob, Consumer<ByteBuffer> target) {
        AtomicLong offset = new AtomicLong();
        try {
            BlobCalls.run(() -> blobs.copy(blob, offset.get(), blob.state().lengthBytes() - offset.get(), part -> {
                offset.addAndGet(part.remaining());
                target.accept(part);
            }));
        } catch (StorageException e) {
            if (e.error() == StorageErrorCode.INTERNAL_ERROR) {
                mark(stored(blob.state()), true);
            }
            throw e;
        }
        mark(stored(blob.state()), false);
    }

    private void mark(Stored read, boolean damaged) {
        try {
            if (read.damaged() != damaged) {
                blobs.setMetadata(CONTAINER, read.blob().digest(), damaged ? Map.of(DAMAGED, "true") : Map.of(),
                        SystemBlobs.ifMatch(read.etag()));
            }
        } catch (StorageException e) {
            LOG.info("the next read of {} will note whether it is damaged: {}", read.blob().digest(), e.getMessage());
        }
    }

    /** Does nothing if it has been written or touched since. */
    void delete(Stored listed) {
        blobs.delete(CONTAINER, listed.blob().digest(), SystemBlobs.ifMatch(listed.etag()));
    }

    private Optional<OpenBlob> open(String digest) {
        return BlobCalls.get(() -> blobs.open(CONTAINER, digest));
    }

    private static Stored stored(BlobState state) {
        return new Stored(new Blob(state.name(), state.lengthBytes()), state.etag(), state.metadata().containsKey(DAMAGED));
    }
}
