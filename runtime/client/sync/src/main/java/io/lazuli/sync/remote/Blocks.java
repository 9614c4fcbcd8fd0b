package io.lazuli.sync.remote;

import io.lazuli.kernel.files.Sha256;
import io.lazuli.storage.client.StorageRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** The blocks of a blob. Sync names a block by the hash of its bytes. Any other client can use the same names for other bytes. */
record Blocks(List<Block> committed, List<Block> uncommitted) {

    static final Blocks NONE = new Blocks(List.of(), List.of());
    static final int MAX_COUNT = 50_000;
    /** Each byte travels in every list of blocks. These are whole characters of Base64, so a longer id begins with the same. */
    static final int HASH_BYTES = 15;

    private static final int HASH_CHARS = HASH_BYTES / 3 * 4;

    /** @param id Base64 */
    record Block(String id, long lengthBytes) {

        /** What the id says that the hash is. */
        String hash() {
            return id.substring(0, Math.min(id.length(), HASH_CHARS));
        }
    }

    static String hash(byte[] bytes, int offset, int lengthBytes) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(bytes, offset, lengthBytes);
        return Base64.getEncoder().encodeToString(Arrays.copyOf(digest.digest(), HASH_BYTES));
    }

    static String hash(byte[] bytes) {
        return hash(bytes, 0, bytes.length);
    }

    /** Of a whole file, by its blocks in their order. */
    static String hash(List<Block> blocks) {
        StringBuilder text = new StringBuilder();
        blocks.forEach(block -> text.append(block.hash()).append(' ').append(block.lengthBytes()).append('\n'));
        return hash(text.toString().getBytes(StandardCharsets.US_ASCII));
    }

    /** The length that the id of a new block must have: all uncommitted blocks of a blob have ids of one length. */
    int idBytes() {
        return uncommitted.isEmpty() ? HASH_BYTES : Base64.getDecoder().decode(uncommitted.getFirst().id()).length;
    }

    /** The hash, filled up with zeros. */
    static String id(String hash, int idBytes) {
        return Base64.getEncoder().encodeToString(Arrays.copyOf(Base64.getDecoder().decode(hash), idBytes));
    }

    /** @param type {@code committed}, {@code uncommitted} or {@code all} */
    static StorageRequest request(String path, String type) {
        return StorageRequest.of("GET", path + "?comp=blocklist&blocklisttype=" + type);
    }

    static Blocks read(byte[] body) throws IOException {
        Blocks blocks = new Blocks(new ArrayList<>(), new ArrayList<>());
        XmlRecords.read(body, "BlockList", (part, entry) ->
                (part.equals("CommittedBlocks") ? blocks.committed : blocks.uncommitted)
                        .add(new Block(entry.text("Name"), Long.parseLong(entry.text("Size")))));
        return blocks;
    }
}
