package io.lazuli.database.archive;

import static io.lazuli.storage.model.StorageErrorCode.BLOB_ALREADY_EXISTS;
import static io.lazuli.storage.model.StorageErrorCode.CONDITION_NOT_MET;
import static io.lazuli.storage.model.StorageErrorCode.CONTAINER_NOT_FOUND;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.kernel.pacing.RetryPolicy;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.blob.SystemBlobs;
import io.lazuli.storage.partition.format.Ticks;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The blobs of archives: one private container of the internal account for each database's id. The methods block, and throw what
 * the blob service fails with.
 */
public record ArchiveStore(SystemBlobs<RuntimeException> blobs) {

    public static final String CONTAINER_PREFIX = "database-";
    public static final String HEAD = "head";

    /** Of one blob before its compression. It divides the size of a segment. */
    static final int MAX_PART_BYTES = 4 << 20;

    /** A base backup or restore outlasts a failover of the blob service. */
    private static final RetryPolicy RETRIES = new RetryPolicy(8, Backoff.exponential(250, 5_000),
            failure -> failure instanceof StorageException refused && refused.error() != CONTAINER_NOT_FOUND);
    private static final int MAX_CONFLICTS = 10;
    private static final int GZIP_BUFFER_BYTES = 64 << 10;

    private record Read(byte[] bytes, String etag) {}

    public ArchiveStore(BlobService service) {
        this(new SystemBlobs<>(service, Blocking::await));
    }

    /** When each archive was made, by its id. */
    Map<String, Long> all() {
        Map<String, Long> createdMillis = new TreeMap<>();
        blobs.containers(CONTAINER_PREFIX).forEach(container -> createdMillis.put(
                container.name().substring(CONTAINER_PREFIX.length()), Ticks.toEpochMillis(container.modifiedTicks())));
        return createdMillis;
    }

    public Optional<ArchiveManifest> head(String id) {
        return read(id, HEAD).map(found -> ArchiveManifest.of(found.bytes()));
    }

    /** It does nothing if the archive has a manifest. */
    void create(String id, ArchiveManifest first) {
        blobs.createContainerIfAbsent(CONTAINER_PREFIX + id);
        write(id, HEAD, first.bytes(), SystemBlobs.IF_ABSENT, BLOB_ALREADY_EXISTS, CONDITION_NOT_MET);
    }

    /** Changes the manifest atomically, and returns the new one. The change is made again after a conflict. */
    ArchiveManifest change(String id, UnaryOperator<ArchiveManifest> change) {
        for (int conflicts = 0; conflicts < MAX_CONFLICTS; conflicts++) {
            Read stored = read(id, HEAD)
                    .orElseThrow(() -> new DatabaseException(Reason.NOT_FOUND, "the archive has been erased"));
            ArchiveManifest before = ArchiveManifest.of(stored.bytes());
            ArchiveManifest after = change.apply(before);
            if (after.equals(before) || write(id, HEAD, after.bytes(), SystemBlobs.ifMatch(stored.etag()), CONDITION_NOT_MET)) {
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
        RETRIES.call(() -> write(id, name, packed.toByteArray(), BlobConditions.NONE));
        return packed.size();
    }

    byte[] get(String id, String name) throws IOException, InterruptedException {
        byte[] packed =
                RETRIES.call(() -> read(id, name)).orElseThrow(() -> new IOException("the archive lacks " + name)).bytes();
        try (InputStream gzip = new GZIPInputStream(new ByteArrayInputStream(packed), GZIP_BUFFER_BYTES)) {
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
        return blobs.list(CONTAINER_PREFIX + id, prefix, firstName, endName, BlobState::name);
    }

    void delete(String id, String name) {
        blobs.delete(CONTAINER_PREFIX + id, name, BlobConditions.NONE);
    }

    public void erase(String id) {
        blobs.deleteContainerIfPresent(CONTAINER_PREFIX + id);
    }

    private boolean write(String id, String name, byte[] bytes, BlobConditions conditions, StorageErrorCode... expected) {
        NewContent content = blobs.upload(CONTAINER_PREFIX + id, name, bytes.length, new ByteArrayInputStream(bytes)::read);
        return blobs.put(CONTAINER_PREFIX + id, name, content, Map.of(), conditions, expected);
    }

    private Optional<Read> read(String id, String name) {
        return blobs.open(CONTAINER_PREFIX + id, name)
                .map(blob -> new Read(blobs.read(blob, 0, blob.state().lengthBytes()), blob.state().etag()));
    }

    /** The default level takes three times as long, on the machine of the primary. */
    private static final class QuickGzip extends GZIPOutputStream {

        QuickGzip(OutputStream out) throws IOException {
            super(out, GZIP_BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
