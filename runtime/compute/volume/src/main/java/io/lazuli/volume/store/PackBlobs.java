package io.lazuli.volume.store;

import static io.lazuli.storage.model.StorageErrorCode.CONTAINER_NOT_FOUND;
import static io.lazuli.storage.model.StorageErrorCode.INTERNAL_ERROR;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.kernel.pacing.RetryPolicy;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobService.OpenBlob;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.blob.SystemBlobs;
import io.lazuli.volume.snapshot.PackStore;
import io.lazuli.volume.snapshot.SnapshotDamagedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Packs as blobs. Each volume has a private container of the internal account, which its first pack makes. */
public final class PackBlobs implements PackInventory {

    public static final String CONTAINER_PREFIX = "volume-";

    /** These outlast a failover of the blob service. */
    private static final RetryPolicy RETRIES = new RetryPolicy(8, Backoff.exponential(250, 5_000),
            failure -> failure instanceof StorageException || failure instanceof CompletionException);
    private static final int MAX_OPEN_PACKS = 512;
    private static final int MAX_DELETIONS = 16;

    private final SystemBlobs<RuntimeException> blobs;
    private final BiPredicate<String, String> isGone;

    /** @param isGone by container and blob: whether all nodes and disks have answered that they lack some of its bytes */
    public PackBlobs(BlobService service, BiPredicate<String, String> isGone) {
        this.blobs = new SystemBlobs<>(service, Blocking::await);
        this.isGone = isGone;
    }

    @Override
    public PackStore of(String volumeId, String tag) {
        return new Container(CONTAINER_PREFIX + volumeId, tag);
    }

    @Override
    public Set<String> volumeIds() {
        return blobs.containers(CONTAINER_PREFIX).stream().map(container -> container.name().substring(CONTAINER_PREFIX.length()))
                .collect(Collectors.toSet());
    }

    @Override
    public Map<String, Long> list(String volumeId) {
        return blobs.list(CONTAINER_PREFIX + volumeId, "", null, null, blob -> Map.entry(blob.name(), blob.lengthBytes()),
                CONTAINER_NOT_FOUND).stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public void delete(String volumeId, String pack) {
        blobs.delete(CONTAINER_PREFIX + volumeId, pack, BlobConditions.NONE);
    }

    /** Deletions that are under way together share their commits. */
    @Override
    public void deleteAll(String volumeId, List<String> packs) {
        packs.stream().gather(Gatherers.mapConcurrent(MAX_DELETIONS, pack -> {
            delete(volumeId, pack);
            return pack;
        })).forEach(deleted -> { });
    }

    @Override
    public void erase(String volumeId) {
        blobs.deleteContainerIfPresent(CONTAINER_PREFIX + volumeId);
    }

    private static <T> T retrying(RetryPolicy.Attempt<T, SnapshotDamagedException> attempt) throws IOException {
        try {
            return RETRIES.call(attempt);
        } catch (StorageException | CompletionException e) {
            throw new IOException("the cloud's storage does not serve: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (IOException) new InterruptedIOException("interrupted").initCause(e);
        }
    }

    /** The packs of one volume. */
    private final class Container implements PackStore {

        private final String container;
        private final String tag;
        /** A pack never changes, so further reads of it need not ask the store. */
        private final Map<String, OpenBlob> opened = new ConcurrentHashMap<>();

        Container(String container, String tag) {
            this.container = container;
            this.tag = tag;
        }

        @Override
        public String put(byte[] bytes, int lengthBytes) throws IOException {
            return put(pack -> blobs.upload(container, pack, lengthBytes, new ByteArrayInputStream(bytes, 0, lengthBytes)::read));
        }

        @Override
        public String putShortLived(byte[] bytes, int lengthBytes) throws IOException {
            return lengthBytes > NewContent.MAX_SYSTEM_INLINE_BYTES ? put(bytes, lengthBytes)
                    : put(pack -> new NewContent.Inline(Arrays.copyOf(bytes, lengthBytes)));
        }

        private String put(Function<String, NewContent> upload) throws IOException {
            String pack = tag + "-" + Long.toUnsignedString(UUID.randomUUID().getLeastSignificantBits(), Character.MAX_RADIX);
            return retrying(() -> {
                try {
                    write(pack, upload);
                } catch (StorageException e) {
                    if (e.error() != CONTAINER_NOT_FOUND) {
                        throw e;
                    }
                    blobs.createContainerIfAbsent(container);
                    write(pack, upload);
                }
                return pack;
            });
        }

        private void write(String pack, Function<String, NewContent> upload) {
            blobs.put(container, pack, upload.apply(pack), Map.of(), BlobConditions.NONE);
        }

        @Override
        public byte[] read(String pack, long offset, int lengthBytes) throws IOException {
            return retrying(() -> {
                OpenBlob blob = open(pack);
                if (offset + lengthBytes > blob.state().lengthBytes()) {
                    throw new SnapshotDamagedException("the pack " + pack + " is too short");
                }
                try {
                    return lengthBytes == 0 ? new byte[0] : blobs.read(blob, offset, lengthBytes);
                } catch (StorageException e) {
                    opened.remove(pack);
                    // The error is the same while the nodes with the bytes are only away.
                    if (e.error() != INTERNAL_ERROR || !isGone.test(container, pack)) {
                        throw e;
                    }
                }
                throw new SnapshotDamagedException("bytes of the pack " + pack + " are lost");
            });
        }

        private OpenBlob open(String pack) throws SnapshotDamagedException {
            OpenBlob blob = opened.get(pack);
            if (blob == null) {
                blob = blobs.open(container, pack)
                        .orElseThrow(() -> new SnapshotDamagedException("the pack " + pack + " is missing"));
                if (opened.size() >= MAX_OPEN_PACKS) {
                    opened.clear();
                }
                opened.put(pack, blob);
            }
            return blob;
        }
    }
}
