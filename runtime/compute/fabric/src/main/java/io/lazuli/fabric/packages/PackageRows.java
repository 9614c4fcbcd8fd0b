package io.lazuli.fabric.packages;

import static io.lazuli.fabric.packages.StorageCalls.await;

import io.lazuli.spec.packages.PackageSource.Stored;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.Claim;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Packages as rows of the store, their form below format level 5: one partition each, named by the digest. A package without
 * its end row is incomplete and is never read. Every change claims the partition, which fences the others. All methods block.
 *
 * <pre>
 * c&lt;number, 4 bytes&gt;  bytes of the package
 * e                   version 1, length (8 bytes), number of chunks (4 bytes)
 * k                   the epoch in which it was last stored or kept, in decimal; may be missing
 * </pre>
 */
final class PackageRows {

    /** Nodes that do not know format level 5 open no larger package. */
    static final long MAX_PACKAGE_BYTES = 256L << 20;

    private static final int CHUNK_BYTES = 512 << 10;
    private static final byte FORMAT_VERSION = 1;
    private static final byte[] AFTER_CHUNKS = {'d'};
    private static final byte[] END_KEY = {'e'};
    private static final byte[] KEPT_KEY = {'k'};
    private static final String ETAG_PREFIX = "rows-";
    private static final int GROUP = 0;

    private final RowStore store;

    PackageRows(RowStore store) {
        this.store = store;
    }

    void write(String digest, Path jar) throws IOException {
        Claim claim = await(store.claim(partitionOf(digest)));
        commit(digest, claim, keptRow(claim));
        try (InputStream in = Files.newInputStream(jar)) {
            int chunks = 0;
            for (byte[] chunk = in.readNBytes(CHUNK_BYTES); chunk.length > 0; chunk = in.readNBytes(CHUNK_BYTES)) {
                commit(digest, claim, new RowOp.Put(chunkKey(chunks), chunk));
                chunks++;
            }
            byte[] end = ByteBuffer.allocate(13).put(FORMAT_VERSION).putLong(Files.size(jar)).putInt(chunks).array();
            commit(digest, claim, new RowOp.Put(END_KEY, end));
        }
    }

    boolean has(String digest) throws IOException {
        return row(digest, END_KEY).isPresent();
    }

    boolean keep(String digest) throws IOException {
        if (!has(digest)) {
            return false;
        }
        Claim claim = await(store.claim(partitionOf(digest)));
        commit(digest, claim, keptRow(claim));
        // A deletion may have come before the claim.
        return has(digest);
    }

    /** Tells whether the package is there. */
    boolean read(String digest, OutputStream out) throws IOException {
        Optional<ByteBuffer> end = row(digest, END_KEY).map(ByteBuffer::wrap);
        if (end.isEmpty()) {
            return false;
        }
        if (end.get().get() != FORMAT_VERSION) {
            throw new IOException("package " + digest + " is stored in a format that this node does not know");
        }
        int chunks = end.get().getInt(1 + Long.BYTES);
        for (int read = 0; read < chunks; ) {
            RowRange rest = RowRange.ascending(chunkKey(read), AFTER_CHUNKS, chunks - read);
            List<Row> rows = await(store.scan(partitionOf(digest), rest, ReadPoint.latest())).rows();
            if (rows.isEmpty()) {
                throw new IOException("package " + digest + " lacks chunk " + read);
            }
            for (Row row : rows) {
                out.write(row.value());
            }
            read += rows.size();
        }
        return true;
    }

    Optional<Long> lengthBytes(String digest) throws IOException {
        return row(digest, END_KEY).map(end -> ByteBuffer.wrap(end).getLong(1));
    }

    /** Up to the end of the row that holds the offset. Empty if the package is not there. */
    Optional<byte[]> read(String digest, long offset, int maxBytes) throws IOException {
        int start = (int) (offset % CHUNK_BYTES);
        return !has(digest) ? Optional.empty() : row(digest, chunkKey((int) (offset / CHUNK_BYTES)))
                .map(chunk -> Arrays.copyOfRange(chunk, start, Math.min(chunk.length, start + maxBytes)));
    }

    List<Stored> list() throws IOException {
        List<Stored> all = new ArrayList<>();
        List<PartitionId> page;
        do {
            String after = all.isEmpty() ? "" : all.getLast().digest();
            page = await(store.partitions(GROUP, PartitionKind.PACKAGE, after, StoreLimits.MAX_PAGE_PARTITIONS));
            for (PartitionId partition : page) {
                all.add(new Stored(partition.name(), etag(partition.name())));
            }
        } while (page.size() == StoreLimits.MAX_PAGE_PARTITIONS);
        return all;
    }

    static boolean hasListed(Stored stored) {
        return stored.etag().startsWith(ETAG_PREFIX);
    }

    void delete(Stored listed) throws IOException {
        Claim claim = await(store.claim(partitionOf(listed.digest())));
        if (etag(listed.digest()).equals(listed.etag())) {
            commit(listed.digest(), claim,
                    new RowOp.Delete(END_KEY), new RowOp.Delete(KEPT_KEY), new RowOp.DeleteRange(chunkKey(0), AFTER_CHUNKS));
        }
    }

    private String etag(String digest) throws IOException {
        return ETAG_PREFIX + row(digest, KEPT_KEY).map(epoch -> new String(epoch, StandardCharsets.US_ASCII)).orElse("");
    }

    private static RowOp keptRow(Claim claim) {
        return new RowOp.Put(KEPT_KEY, Long.toString(claim.epoch()).getBytes(StandardCharsets.US_ASCII));
    }

    private Optional<byte[]> row(String digest, byte[] key) throws IOException {
        return await(store.get(partitionOf(digest), key, ReadPoint.latest()));
    }

    private void commit(String digest, Claim claim, RowOp... changes) throws IOException {
        await(store.commit(new RowBatch(partitionOf(digest), claim.epoch(), List.of(changes))));
    }

    private static PartitionId partitionOf(String digest) {
        return new PartitionId(GROUP, PartitionKind.PACKAGE, digest);
    }

    private static byte[] chunkKey(int number) {
        return ByteBuffer.allocate(5).put((byte) 'c').putInt(number).array();
    }
}
