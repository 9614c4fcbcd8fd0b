package io.lazuli.database.archive;

import static io.lazuli.storage.model.StorageErrorCode.BLOB_ALREADY_EXISTS;
import static io.lazuli.storage.model.StorageErrorCode.BLOB_NOT_FOUND;
import static io.lazuli.storage.model.StorageErrorCode.CONDITION_NOT_MET;
import static io.lazuli.storage.model.StorageErrorCode.CONTAINER_ALREADY_EXISTS;
import static io.lazuli.storage.model.StorageErrorCode.CONTAINER_BEING_DELETED;
import static io.lazuli.storage.model.StorageErrorCode.CONTAINER_NOT_FOUND;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.chunk.ChunkBuffer;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.AccountRules;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobReply;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.format.Ticks;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The blobs of archives: one private container of the internal account for each database's id. The methods block, and throw what
 * the blob service fails with.
 */
public record ArchiveStore(BlobService blobs) {

    /** No valid account name, so nobody can reach it from outside. */
    public static final String ACCOUNT = "lazuli-system";
    public static final String CONTAINER_PREFIX = "database-";
    public static final String HEAD = "head";

    /** Of one blob before its compression. It divides the size of a segment. */
    static final int MAX_PART_BYTES = 4 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(ArchiveStore.class);
    private static final int MAX_ATTEMPTS = 8;
    private static final Backoff BACKOFF = Backoff.exponential(250, 5_000);
    private static final int MAX_CONFLICTS = 10;
    private static final int PAGE_ITEMS = 1_000;
    private static final int WRITE_BYTES = 64 << 10;

    private record Read(byte[] bytes, String etag) {}

    /** When each archive was made, by its id. */
    Map<String, Long> all() {
        Map<String, Long> createdMillis = new TreeMap<>();
        String marker = null;
        do {
            BlobService.ContainerListing page =
                    Blocking.await(blobs.listContainers(ACCOUNT, CONTAINER_PREFIX, marker, PAGE_ITEMS, false));
            page.containers().forEach(container -> createdMillis.put(
                    container.name().substring(CONTAINER_PREFIX.length()), Ticks.toEpochMillis(container.modifiedTicks())));
            marker = page.next();
        } while (marker != null);
        return createdMillis;
    }

    public Optional<ArchiveManifest> head(String id) {
        return read(id, HEAD).map(found -> ArchiveManifest.of(found.bytes()));
    }

    /** It does nothing if the archive has a head. */
    void create(String id, ArchiveManifest first) {
        unless(() -> Blocking.await(blobs.changeContainer(ACCOUNT, CONTAINER_PREFIX + id,
                new ContainerCommand.Create(Map.of(), ContainerState.PublicAccess.NONE))), CONTAINER_ALREADY_EXISTS);
        BlobConditions absent = new BlobConditions(null, List.of("*"), null, null, null, null);
        unless(() -> write(id, HEAD, first.bytes(), absent), BLOB_ALREADY_EXISTS, CONDITION_NOT_MET);
    }

    /** Changes the head atomically, and returns the new one. The change is made again after a conflict. */
    ArchiveManifest change(String id, UnaryOperator<ArchiveManifest> change) {
        for (int conflicts = 0; conflicts < MAX_CONFLICTS; conflicts++) {
            Read stored = read(id, HEAD)
                    .orElseThrow(() -> new DatabaseException(Reason.NOT_FOUND, "the archive has been erased"));
            ArchiveManifest before = ArchiveManifest.of(stored.bytes());
            ArchiveManifest after = change.apply(before);
            BlobConditions unchanged = new BlobConditions(List.of(stored.etag()), null, null, null, null, null);
            if (after.equals(before) || unless(() -> write(id, HEAD, after.bytes(), unchanged), CONDITION_NOT_MET).isPresent()) {
                return after;
            }
        }
        throw new DatabaseException(Reason.BUSY, "others keep changing the archive");
    }

    /** Stores the bytes compressed, and returns how many that makes. */
    int put(String id, String name, byte[] bytes) throws IOException, InterruptedException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream gzip = new QuickGzip(packed)) {
            gzip.write(bytes);
        }
        retrying(() -> write(id, name, packed.toByteArray(), BlobConditions.NONE));
        return packed.size();
    }

    byte[] get(String id, String name) throws IOException, InterruptedException {
        byte[] packed = retrying(() -> read(id, name)).orElseThrow(() -> new IOException("the archive lacks " + name)).bytes();
        try (InputStream gzip = new GZIPInputStream(new ByteArrayInputStream(packed), WRITE_BYTES)) {
            byte[] bytes = new byte[MAX_PART_BYTES];
            int length = gzip.readNBytes(bytes, 0, bytes.length);
            if (gzip.read() >= 0) {
                throw new IOException(name + " of the archive is too long");
            }
            return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
        }
    }

    /** In the order of their names, from {@code firstName} on and before {@code endName}. Null is no bound. */
    List<String> list(String id, String prefix, String firstName, String endName) {
        List<String> all = new ArrayList<>();
        String marker = null;
        do {
            BlobService.BlobListing page = Blocking.await(blobs.list(ACCOUNT, CONTAINER_PREFIX + id, new BlobService.BlobQuery(
                    prefix, null, marker, marker == null ? firstName : null, PAGE_ITEMS,
                    new BlobService.Include(false, false, false, false))));
            for (BlobService.BlobListing.Item item : page.items()) {
                if (endName != null && item.state().name().compareTo(endName) >= 0) {
                    return all;
                }
                all.add(item.state().name());
            }
            marker = page.next();
        } while (marker != null);
        return all;
    }

    void delete(String id, String name) {
        unless(() -> Blocking.await(blobs.delete(ACCOUNT, CONTAINER_PREFIX + id, new BlobTarget(name),
                BlobCommand.Delete.DeleteSnapshots.NONE, false, BlobConditions.NONE, AccountRules.NONE)), BLOB_NOT_FOUND);
    }

    public void erase(String id) {
        unless(() -> Blocking.await(blobs.changeContainer(ACCOUNT, CONTAINER_PREFIX + id,
                new ContainerCommand.Delete(BlobConditions.NONE, 0))), CONTAINER_NOT_FOUND, CONTAINER_BEING_DELETED);
    }

    private BlobReply.Done write(String id, String name, byte[] bytes, BlobConditions conditions) {
        BlobService.Upload upload = Blocking.await(blobs.upload(ACCOUNT, CONTAINER_PREFIX + id, name, bytes.length, true, false));
        NewContent content;
        try {
            for (int offset = 0; offset < bytes.length; offset += WRITE_BYTES) {
                Optional.ofNullable(upload.write(ByteBuffer.wrap(bytes, offset, Math.min(WRITE_BYTES, bytes.length - offset))))
                        .ifPresent(Blocking::await);
            }
            content = Blocking.await(upload.end()).content();
        } catch (RuntimeException e) {
            upload.abandon();
            throw e;
        }
        BlobDraft draft = new BlobDraft(BlobHeaders.NONE, Map.of(), null, null, null, false);
        return Blocking.await(blobs.change(ACCOUNT, CONTAINER_PREFIX + id,
                new BlobCommand.PutBlockBlob(name, draft, content, conditions, AccountRules.NONE)));
    }

    private Optional<Read> read(String id, String name) {
        return unless(() -> Blocking.await(blobs.open(ACCOUNT, CONTAINER_PREFIX + id, new BlobTarget(name))), CONTAINER_NOT_FOUND)
                .flatMap(found -> found).map(blob -> new Read(content(blob), blob.state().etag()));
    }

    private static byte[] content(BlobService.OpenBlob blob) {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(blob.state().lengthBytes()));
        BlobService.Download download = blob.download(0, bytes.capacity());
        try {
            // A part is released also if it comes after the wait has ended.
            for (boolean more = true; more; ) {
                more = Blocking.await(download.next().thenApply(part -> part != null && append(bytes, part)));
            }
        } finally {
            download.close();
        }
        return bytes.array();
    }

    private static boolean append(ByteBuffer bytes, ChunkBuffer part) {
        try {
            bytes.put(part.bytes());
            return true;
        } finally {
            part.release();
        }
    }

    /** A base backup or restore outlasts a failover of the blob service. */
    private static <T> T retrying(Supplier<T> call) throws InterruptedException {
        for (int failures = 1; ; failures++) {
            try {
                return call.get();
            } catch (StorageException e) {
                if (failures == MAX_ATTEMPTS || e.error() == CONTAINER_NOT_FOUND) {
                    throw e;
                }
                LOG.debug("a call of the blob service is repeated", e);
                Thread.sleep(BACKOFF.delay(failures));
            }
        }
    }

    private static <T> Optional<T> unless(Supplier<T> call, StorageErrorCode... expected) {
        try {
            return Optional.of(call.get());
        } catch (StorageException e) {
            if (!List.of(expected).contains(e.error())) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** The default level takes three times as long, on the machine of the primary. */
    private static final class QuickGzip extends GZIPOutputStream {

        QuickGzip(OutputStream out) throws IOException {
            super(out, WRITE_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
