package io.lazuli.storage.partition.blob;

import static io.lazuli.storage.model.StorageErrorCode.BLOB_NOT_FOUND;
import static io.lazuli.storage.model.StorageErrorCode.CONDITION_NOT_MET;
import static io.lazuli.storage.model.StorageErrorCode.CONTAINER_ALREADY_EXISTS;
import static io.lazuli.storage.model.StorageErrorCode.CONTAINER_BEING_DELETED;
import static io.lazuli.storage.model.StorageErrorCode.CONTAINER_NOT_FOUND;

import io.lazuli.storage.chunk.ChunkBuffer;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobCommand.Delete.DeleteSnapshots;
import io.lazuli.storage.partition.blob.BlobService.BlobListing;
import io.lazuli.storage.partition.blob.BlobService.BlobQuery;
import io.lazuli.storage.partition.blob.BlobService.ContainerListing;
import io.lazuli.storage.partition.blob.BlobService.Download;
import io.lazuli.storage.partition.blob.BlobService.Include;
import io.lazuli.storage.partition.blob.BlobService.OpenBlob;
import io.lazuli.storage.partition.blob.BlobService.Upload;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The client for the internal account, in whose private containers services keep their own blobs. All methods block, retry
 * nothing, and throw what the blob service fails with. An error that the caller names as {@code expected} is not thrown.
 *
 * @param <X> what the caller's waits and streams throw
 */
public final class SystemBlobs<X extends Exception> {

    /** This is no valid account name, so nobody can create, configure or manage the account, and it has no keys. */
    public static final String ACCOUNT = "lazuli-system";
    public static final BlobConditions IF_ABSENT = new BlobConditions(null, List.of("*"), null, null, null, null);

    private static final int PART_BYTES = 64 << 10;
    private static final int PAGE_ITEMS = 1_000;

    /** Waits for a call within a timeout, and throws what the call has failed with. */
    public interface CallWaiter<X extends Exception> {
        <T> T await(CompletionStage<T> call) throws X;
    }

    /** Reads as an {@link java.io.InputStream} does. */
    public interface PartReader<X extends Exception> {
        int read(byte[] into, int offset, int maxBytes) throws X;
    }

    /** Takes all bytes of the part before it returns. */
    public interface PartWriter<X extends Exception> {
        void write(ByteBuffer part) throws X;
    }

    private final BlobService blobs;
    private final CallWaiter<X> waiter;

    public SystemBlobs(BlobService blobs, CallWaiter<X> waiter) {
        this.blobs = blobs;
        this.waiter = waiter;
    }

    public static BlobConditions ifMatch(String etag) {
        return new BlobConditions(List.of(etag), null, null, null, null, null);
    }

    public void createContainerIfAbsent(String container) throws X {
        ContainerCommand create = new ContainerCommand.Create(Map.of(), ContainerState.PublicAccess.NONE);
        awaitUnless(blobs.changeContainer(ACCOUNT, container, create), CONTAINER_ALREADY_EXISTS);
    }

    public void deleteContainerIfPresent(String container) throws X {
        ContainerCommand delete = new ContainerCommand.Delete(BlobConditions.NONE, 0);
        awaitUnless(blobs.changeContainer(ACCOUNT, container, delete), CONTAINER_NOT_FOUND, CONTAINER_BEING_DELETED);
    }

    public List<ContainerState> containers(String prefix) throws X {
        List<ContainerState> all = new ArrayList<>();
        String marker = null;
        do {
            ContainerListing page = waiter.await(blobs.listContainers(ACCOUNT, prefix, marker, PAGE_ITEMS, false));
            all.addAll(page.containers());
            marker = page.next();
        } while (marker != null);
        return all;
    }

    /** Stores the bytes for a {@link #put}. Chunks that no blob comes to name are garbage, as those of any upload. */
    public NewContent upload(String container, String name, long lengthBytes, PartReader<X> in) throws X {
        Upload upload = waiter.await(blobs.upload(ACCOUNT, container, name, lengthBytes, true, false));
        try {
            byte[] part = new byte[PART_BYTES];
            for (int length = in.read(part, 0, PART_BYTES); length >= 0; length = in.read(part, 0, PART_BYTES)) {
                CompletionStage<Void> backpressure = upload.write(ByteBuffer.wrap(part, 0, length));
                if (backpressure != null) {
                    waiter.await(backpressure);
                }
            }
            return waiter.await(upload.end()).content();
        } catch (Exception e) {
            upload.abandon();
            throw e;
        }
    }

    /** Creates or replaces the blob atomically. Returns false after an expected error. */
    public boolean put(String container, String name, NewContent content, Map<String, String> metadata,
            BlobConditions conditions, StorageErrorCode... expected) throws X {
        BlobDraft draft = new BlobDraft(BlobHeaders.NONE, metadata, null, null, null, false);
        BlobCommand put = new BlobCommand.PutBlockBlob(name, draft, content, conditions, AccountRules.NONE);
        return awaitUnless(blobs.change(ACCOUNT, container, put), expected).isPresent();
    }

    /** Gives the blob a new ETag, and returns whether it exists. */
    public boolean touch(String container, String name) throws X {
        BlobCommand touch = new BlobCommand.SetHeaders(name, BlobHeaders.NONE, BlobConditions.NONE);
        return awaitUnless(blobs.change(ACCOUNT, container, touch), CONTAINER_NOT_FOUND, BLOB_NOT_FOUND).isPresent();
    }

    public void setMetadata(String container, String name, Map<String, String> metadata, BlobConditions conditions) throws X {
        BlobCommand set = new BlobCommand.SetMetadata(name, metadata, conditions, AccountRules.NONE);
        waiter.await(blobs.change(ACCOUNT, container, set));
    }

    /** The result is empty if the blob or its container does not exist. */
    public Optional<OpenBlob> open(String container, String name) throws X {
        return awaitUnless(blobs.open(ACCOUNT, container, new BlobTarget(name)), CONTAINER_NOT_FOUND).flatMap(found -> found);
    }

    public byte[] read(OpenBlob blob, long offset, long lengthBytes) throws X {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(lengthBytes));
        copy(blob, offset, lengthBytes, bytes::put);
        return bytes.array();
    }

    /** Streams a range of the blob, with only a few chunks in memory. */
    public void copy(OpenBlob blob, long offset, long lengthBytes, PartWriter<X> out) throws X {
        Download download = blob.download(offset, lengthBytes);
        try {
            for (ChunkBuffer part = next(download); part != null; part = next(download)) {
                try {
                    out.write(part.bytes());
                } finally {
                    part.release();
                }
            }
        } finally {
            download.close();
        }
    }

    private ChunkBuffer next(Download download) throws X {
        CompletionStage<ChunkBuffer> part = download.next();
        try {
            return waiter.await(part);
        } catch (Exception gaveUp) {
            part.thenAccept(late -> Optional.ofNullable(late).ifPresent(ChunkBuffer::release));
            throw gaveUp;
        }
    }

    /** Lists by name, from {@code firstName} on and before {@code endName}. Null is no bound. An expected error ends the list. */
    public <T> List<T> list(String container, String prefix, String firstName, String endName, Function<BlobState, T> mapper,
            StorageErrorCode... expected) throws X {
        List<T> all = new ArrayList<>();
        String marker = null;
        do {
            BlobQuery query = new BlobQuery(
                    prefix, null, marker, marker == null ? firstName : null, PAGE_ITEMS, new Include(false, false, false, false));
            BlobListing page =
                    awaitUnless(blobs.list(ACCOUNT, container, query), expected).orElse(new BlobListing(List.of(), null));
            for (BlobListing.Item item : page.items()) {
                if (endName != null && item.state().name().compareTo(endName) >= 0) {
                    return all;
                }
                all.add(mapper.apply(item.state()));
            }
            marker = page.next();
        } while (marker != null);
        return all;
    }

    /** Deletes the blob if it exists and meets the conditions. */
    public void delete(String container, String name, BlobConditions conditions) throws X {
        BlobTarget blob = new BlobTarget(name);
        awaitUnless(blobs.delete(ACCOUNT, container, blob, DeleteSnapshots.NONE, false, conditions, AccountRules.NONE),
                BLOB_NOT_FOUND, CONDITION_NOT_MET);
    }

    private <T> Optional<T> awaitUnless(CompletionStage<T> call, StorageErrorCode... expected) throws X {
        try {
            return Optional.of(waiter.await(call));
        } catch (StorageException e) {
            if (!List.of(expected).contains(e.error())) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
