package io.lazuli.sync.remote;

import io.lazuli.storage.client.BlobCalls;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.sync.Remote;
import io.lazuli.sync.RemoteException;
import io.lazuli.sync.remote.Blocks.Block;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** One blob on its way down, into a file that may have what an earlier try has left. Every request names the ETag. */
record Downloading(Connection cloud, String name, String etag, FileChannel target, Remote.Progress progress) {

    private static final int RANGE_BYTES = 2 << 20;
    /** After so many bytes the progress is written down. */
    private static final long NOTED_BYTES = 32 << 20;
    private static final int MAX_NOTE_BYTES = 256;
    private static final int MAX_BLOCK_BYTES = 16 << 20;

    private record Placed(long offset, Block block) {

        long end() {
            return offset + block.lengthBytes();
        }
    }

    Remote.Blob run(Optional<FileChannel> similar) throws RemoteException, IOException {
        long leftBytes = target.size();
        boolean mayShare = similar.isPresent() && similar.get().size() > Uploading.MAX_SMALL_BYTES;
        Head head = mayShare || leftBytes > 0 ? cloud.head(name, etag) : beginning();
        Remote.Blob blob = head.blob();
        if (blob.kind() != Remote.Kind.FILE) {
            return blob;
        }
        byte[] first = head.answer().body();
        ContentChunker.write(target, 0, first, 0, first.length);
        if (first.length < blob.length()) {
            long noted = noted(blob.length());
            if (!(mayShare && noted == 0 && byBlocks(head, similar.get(), leftBytes))) {
                byRanges(Math.max(first.length, noted), blob.length());
            }
        }
        target.truncate(blob.length());
        return blob;
    }

    /** This is all of a small blob. An empty one has no range. */
    private Head beginning() throws RemoteException {
        TransferBudget budget = TransferBudget.take(Uploading.MAX_SMALL_BYTES);
        try {
            StorageAnswer answer =
                    cloud.send(BlobCalls.range(cloud.path(name), 0, Uploading.MAX_SMALL_BYTES).with("If-Match", etag));
            return answer.code().equals("InvalidRange") ? cloud.head(name, etag) : new Head(name, cloud.require(answer));
        } finally {
            budget.release();
        }
    }

    /** While one stretch arrives, the one before it is synced to disk and reported. */
    private void byRanges(long from, long lengthBytes) throws RemoteException, IOException {
        try (TransferPipeline arrived = new TransferPipeline(); TransferPipeline pipeline = new TransferPipeline()) {
            long notedAt = from;
            for (long next = from; next < lengthBytes; next += RANGE_BYTES) {
                long offset = next;
                if (offset - notedAt >= NOTED_BYTES) {
                    pipeline.await();
                    arrived.await();
                    arrived.add(0, () -> note(offset, lengthBytes));
                    arrived.add(0, () -> progress.reached(offset));
                    notedAt = offset;
                }
                int size = (int) Math.min(RANGE_BYTES, lengthBytes - offset);
                pipeline.add(size, () -> ContentChunker.write(target, offset, range(offset, size), 0, size));
            }
            pipeline.await();
            arrived.await();
        }
    }

    private void note(long writtenBytes, long lengthBytes) throws IOException {
        target.force(false);
        byte[] note = (etag + " " + writtenBytes + "\n").getBytes(StandardCharsets.US_ASCII);
        ContentChunker.write(target, lengthBytes, note, 0, note.length);
    }

    /**
     * How many first bytes an earlier try has synced to disk. Its note stands behind the place of the last byte. Any other note
     * is removed for good, before bytes that it vouches for are overwritten.
     */
    private long noted(long lengthBytes) throws IOException {
        long size = target.size();
        String note = new String(ContentChunker.read(target, lengthBytes, MAX_NOTE_BYTES), StandardCharsets.US_ASCII);
        if (size <= lengthBytes + MAX_NOTE_BYTES && note.startsWith(etag)
                && note.substring(etag.length()).matches(" \\d{1,18}\n")) {
            return Math.min(lengthBytes, Long.parseLong(note.substring(etag.length()).strip()));
        }
        if (size > Uploading.MAX_SMALL_BYTES) {
            target.truncate(Math.min(lengthBytes, size - MAX_NOTE_BYTES)).force(true);
        }
        return 0;
    }

    /** False if the ids of the blob are no hashes of its blocks. */
    private boolean byBlocks(Head head, FileChannel similar, long leftBytes) throws RemoteException, IOException {
        if (head.seal().isEmpty() || !head.text("x-ms-blob-type").equals("BlockBlob")) {
            return false;
        }
        Blocks blocks =
                cloud.read(cloud.send(Blocks.request(cloud.path(name), "committed").with("If-Match", etag)), Blocks::read);
        if (!head.seals(blocks) || blocks.committed().stream().mapToLong(Block::lengthBytes).sum() != head.lengthBytes()
                || blocks.committed().stream().anyMatch(block -> block.lengthBytes() > MAX_BLOCK_BYTES)) {
            return false;
        }
        Map<String, List<Placed>> missing = missing(blocks.committed(), leftBytes);
        takeOver(similar, missing);
        return fetch(missing);
    }

    /** The places that the target does not have yet, by the hash of their bytes. */
    private Map<String, List<Placed>> missing(List<Block> blocks, long leftBytes) throws IOException {
        Map<String, List<Placed>> missing = new ConcurrentHashMap<>();
        long offset = 0;
        for (Block block : blocks) {
            Placed placed = new Placed(offset, block);
            if (placed.end() > leftBytes
                    || !Blocks.hash(ContentChunker.read(target, offset, (int) block.lengthBytes())).equals(block.hash())) {
                missing.computeIfAbsent(block.hash(), hash -> new ArrayList<>()).add(placed);
            }
            offset = placed.end();
        }
        return missing;
    }

    /** The bytes that are written are those that were hashed, so the file may change meanwhile. */
    private void takeOver(FileChannel similar, Map<String, List<Placed>> missing) throws RemoteException, IOException {
        ContentChunker chunker = new ContentChunker(similar, similar.size());
        try (TransferPipeline pipeline = new TransferPipeline()) {
            for (byte[] next = chunker.next(); next.length > 0 && !missing.isEmpty(); next = chunker.next()) {
                byte[] bytes = next;
                pipeline.add(bytes.length, () -> {
                    if (missing.remove(Blocks.hash(bytes)) instanceof List<Placed> places) {
                        write(places, bytes, 0, bytes.length);
                    }
                });
            }
            pipeline.await();
        }
    }

    /** Neighbours come in one request, and a block that occurs several times comes once. */
    private boolean fetch(Map<String, List<Placed>> missing) throws RemoteException, IOException {
        TreeMap<Long, Placed> wanted = new TreeMap<>();
        missing.values().forEach(places -> wanted.put(places.getFirst().offset(), places.getFirst()));
        AtomicBoolean truthful = new AtomicBoolean(true);
        try (TransferPipeline pipeline = new TransferPipeline()) {
            while (!wanted.isEmpty() && truthful.get()) {
                List<Placed> run = new ArrayList<>(List.of(wanted.pollFirstEntry().getValue()));
                long offset = run.getFirst().offset();
                while (run.getLast().end() - offset < RANGE_BYTES && wanted.containsKey(run.getLast().end())) {
                    run.add(wanted.remove(run.getLast().end()));
                }
                int size = (int) (run.getLast().end() - offset);
                pipeline.add(size, () -> {
                    byte[] bytes = range(offset, size);
                    for (Placed placed : run) {
                        int at = (int) (placed.offset() - offset);
                        int length = (int) placed.block().lengthBytes();
                        if (!Blocks.hash(bytes, at, length).equals(placed.block().hash())) {
                            truthful.set(false);
                        }
                        write(missing.get(placed.block().hash()), bytes, at, length);
                    }
                });
            }
            pipeline.await();
        }
        return truthful.get();
    }

    private void write(List<Placed> places, byte[] bytes, int offset, int lengthBytes) throws IOException {
        for (Placed placed : places) {
            ContentChunker.write(target, placed.offset(), bytes, offset, lengthBytes);
        }
    }

    private byte[] range(long offset, int lengthBytes) throws RemoteException {
        return cloud.read(cloud.send(BlobCalls.range(cloud.path(name), offset, lengthBytes).with("If-Match", etag)), body -> {
            if (body.length != lengthBytes) {
                throw new IOException("it sent " + body.length + " bytes in place of " + lengthBytes);
            }
            return body;
        });
    }
}
