package io.lazuli.sync.remote;

import io.lazuli.kernel.files.BulkInputStream;
import io.lazuli.storage.client.BlobCalls;
import io.lazuli.storage.client.FileBlobs;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.storage.client.StorageRequest;
import io.lazuli.storage.model.StorageCrc64;
import io.lazuli.sync.Remote;
import io.lazuli.sync.RemoteException;
import io.lazuli.sync.RemoteException.Reason;
import io.lazuli.sync.remote.Blocks.Block;
import java.io.EOFException;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** One file on its way up. A large one is read once, and only those of its blocks are sent that the blob lacks. */
record Uploading(Connection cloud, String name, Optional<String> expected, Remote.Upload file) {

    /** Up to this size a file is one request. */
    static final int MAX_SMALL_BYTES = 1 << 20;

    /** {@link ContentChunker} makes fewer than 50,000 blocks of so much, unless the content repeats. */
    private static final long MAX_FILE_BYTES = 200L << 30;
    private static final long MAX_WHOLE_BYTES = 5_000L << 20;
    /** Uncommitted blocks go when anybody else commits, and after a week. */
    private static final int MAX_ROUNDS = 3;

    private interface ContentMatcher {
        boolean of(Head stored) throws RemoteException;
    }

    Remote.Blob small() throws RemoteException, IOException {
        byte[] bytes = ContentChunker.read(file.content(), 0, (int) file.length());
        requireAll(bytes.length);
        file.beforeCommit().run();
        StorageRequest put = BlobCalls.put(path(), bytes, bytes.length);
        return written(cloud.send(asFile(put)), put.headers().get("Content-MD5"), stored -> Arrays.equals(bytes,
                cloud.call(StorageRequest.of("GET", path()).with("If-Match", stored.etag())).body()));
    }

    Remote.Blob large() throws RemoteException, IOException {
        if (file.length() > MAX_FILE_BYTES) {
            throw tooLarge();
        }
        for (int round = 1; ; round++) {
            Optional<Head> present = cloud.head(name);
            StorageAnswer listed = cloud.send(Blocks.request(path(), "all"));
            if (listed.code().equals("InvalidBlobType")) {
                return whole();
            }
            Blocks known = Connection.isAbsent(listed) ? Blocks.NONE : cloud.read(listed, Blocks::read);
            boolean sealed = present.filter(head -> head.seals(known)).isPresent();
            if (!present.map(Head::etag).equals(expected)) {
                return storedBefore(present.filter(head -> sealed), known);
            }
            if (known.idBytes() < Blocks.HASH_BYTES) {
                return whole();
            }
            Map<String, String> committed = new HashMap<>();
            if (sealed) {
                known.committed().forEach(block -> committed.put(block.hash(), block.id()));
            }
            List<Block> blocks = stage(known, committed.keySet());
            file.beforeCommit().run();
            String listHash = Blocks.hash(blocks);
            StorageAnswer answer = cloud.send(
                    Head.sealed(asFile(commit(blocks, committed, known.idBytes())), listHash, cloud.cloudTime()));
            if (!answer.code().equals("InvalidBlockList") || round == MAX_ROUNDS) {
                return written(answer, "", stored -> stored.seal().filter(listHash::equals).isPresent());
            }
        }
    }

    /** The blob is not the expected one. It may be this very file, from a write whose answer was lost. */
    private Remote.Blob storedBefore(Optional<Head> sealed, Blocks known) throws RemoteException, IOException {
        if (sealed.filter(this::looksLikeFile).isEmpty() || !cut((hash, bytes) -> { }).stream().map(Block::hash).toList()
                .equals(known.committed().stream().map(Block::hash).toList())) {
            throw new RemoteException(Reason.CHANGED, "it has changed in the cloud meanwhile");
        }
        file.beforeCommit().run();
        return sealed.orElseThrow().blob();
    }

    /** An uncommitted block with the id of a committed one is somebody's change of that block, and no earlier try of ours. */
    private List<Block> stage(Blocks known, Set<String> committed) throws RemoteException, IOException {
        Set<String> taken = known.committed().stream().map(Block::hash).collect(Collectors.toSet());
        Set<Block> staged = ConcurrentHashMap.newKeySet();
        known.uncommitted().stream().filter(block -> !taken.contains(block.hash())).forEach(staged::add);
        int idBytes = known.idBytes();
        return cut((hash, bytes) -> {
            String id = Blocks.id(hash, idBytes);
            if (!committed.contains(hash) && staged.add(new Block(id, bytes.length))) {
                String crc64 = Base64.getEncoder().encodeToString(StorageCrc64.bytes(StorageCrc64.of(bytes)));
                cloud.call(BlobCalls.putBlockWithCrc64(path(), id, bytes, crc64));
            }
        });
    }

    private interface OfBlock {
        void accept(String hash, byte[] bytes) throws RemoteException;
    }

    private List<Block> cut(OfBlock handler) throws RemoteException, IOException {
        List<AtomicReference<Block>> blocks = new ArrayList<>();
        ContentChunker chunker = new ContentChunker(file.content(), file.length());
        long readBytes = 0;
        try (TransferPipeline pipeline = new TransferPipeline()) {
            for (byte[] next = chunker.next(); next.length > 0; next = chunker.next()) {
                if (blocks.size() == Blocks.MAX_COUNT) {
                    throw tooLarge();
                }
                byte[] bytes = next;
                AtomicReference<Block> block = new AtomicReference<>();
                blocks.add(block);
                readBytes += bytes.length;
                pipeline.add(bytes.length, () -> {
                    block.set(new Block(Blocks.hash(bytes), bytes.length));
                    handler.accept(block.get().hash(), bytes);
                });
            }
            pipeline.await();
        }
        requireAll(readBytes);
        return blocks.stream().map(AtomicReference::get).toList();
    }

    /** "Latest" would prefer what somebody has put under the id of a committed block. */
    private StorageRequest commit(List<Block> blocks, Map<String, String> committed, int idBytes) {
        byte[] body = blocks.stream().map(Block::hash).map(hash -> committed.containsKey(hash)
                        ? "<Committed>" + committed.get(hash) + "</Committed>"
                        : "<Uncommitted>" + Blocks.id(hash, idBytes) + "</Uncommitted>")
                .collect(Collectors.joining("", "<BlockList>", "</BlockList>")).getBytes(StandardCharsets.US_ASCII);
        return StorageRequest.of("PUT", path() + "?comp=blocklist").withBody(body, body.length);
    }

    /** Replaces what takes none of our blocks: a blob of another type, or one with uncommitted blocks whose ids are too short. */
    private Remote.Blob whole() throws RemoteException, IOException {
        if (file.length() > MAX_WHOLE_BYTES) {
            throw new RemoteException(Reason.REFUSED, "its blob takes no blocks of sync; delete it or rename the file");
        }
        AtomicReference<IOException> failure = new AtomicReference<>();
        StorageRequest put = new StorageRequest("PUT", path(), Map.of("x-ms-blob-type", "BlockBlob"),
                BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(() -> new Content(failure)), file.length()));
        try {
            StorageAnswer answer = cloud.send(asFile(put));
            return written(answer, answer.header("Content-MD5").orElse(""), stored -> false);
        } catch (RemoteException e) {
            if (failure.get() != null) {
                throw failure.get();
            }
            throw e;
        }
    }

    /** Holds back its last bytes until the check has passed. */
    private final class Content extends BulkInputStream {

        private final AtomicReference<IOException> failure;
        private long position;

        Content(AtomicReference<IOException> failure) {
            this.failure = failure;
        }

        @Override
        public int read(byte[] into, int offset, int maxBytes) throws IOException {
            if (position == file.length()) {
                return -1;
            }
            try {
                int wanted = (int) Math.min(maxBytes, file.length() - position);
                int read = ContentChunker.read(file.content(), position, into, offset, wanted);
                position += read;
                if (read < wanted || position == file.length()) {
                    requireAll(position);
                    file.beforeCommit().run();
                }
                return read;
            } catch (IOException e) {
                failure.set(e);
                throw e;
            }
        }
    }

    /** A write that was repeated fails at its own result. That is no conflict. */
    private Remote.Blob written(StorageAnswer answer, String md5, ContentMatcher same) throws RemoteException {
        if (answer.isOk()) {
            return new Remote.Blob(Remote.Kind.FILE, new Head(name, answer).etag(), file.length(), file.attributes(), md5);
        }
        RemoteException refusal = Refusals.of(answer, cloud.location());
        if (refusal.reason() == Reason.CHANGED) {
            Optional<Head> stored = cloud.head(name).filter(this::looksLikeFile);
            if (stored.isPresent() && same.of(stored.get())) {
                return stored.get().blob();
            }
        }
        throw refusal;
    }

    private boolean looksLikeFile(Head stored) {
        Remote.Blob blob = stored.blob();
        return blob.kind() == Remote.Kind.FILE && blob.length() == file.length() && blob.attributes().equals(file.attributes());
    }

    /** The caller's check tells best why a file has ended early. */
    private void requireAll(long readBytes) throws IOException {
        if (readBytes < file.length()) {
            file.beforeCommit().run();
            throw new EOFException("it became shorter while it was read");
        }
    }

    private StorageRequest asFile(StorageRequest write) {
        return Connection.conditional(
                FileBlobs.asFile(write, name, file.attributes().modified(), file.attributes().executable()), expected);
    }

    private String path() {
        return cloud.path(name);
    }

    private static RemoteException tooLarge() {
        return new RemoteException(Reason.REFUSED, "sync takes files of up to 200 GiB and 50,000 blocks");
    }
}
