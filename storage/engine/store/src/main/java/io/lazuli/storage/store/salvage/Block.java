package io.lazuli.storage.store.salvage;

import com.dynatrace.hash4j.hashing.ByteAccess;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A place in a table file that has the form of a block. Its bytes tell where it ends, so no index is needed to find it.
 *
 * <pre>
 * block := (plain | compressed) compression(1) checksum(4)
 * plain := entry* offset(4)* offsetCount(4)                     the first offset is 0
 * entry := sharedKeyBytes ownKeyBytes valueBytes key value      the three numbers are varints
 * </pre>
 *
 * @param bytes with compression and checksum
 * @param salt what the stored checksum has beyond that of the bytes. All sound blocks of a file have the same: 0 up to RocksDB's
 *     format 5, and from 6 on a random number, which is mixed with the offset
 */
record Block(int offset, int bytes, int salt) {

    record Entry(byte[] key, byte[] value) {}

    /** No block is shorter, without its trailer. */
    private static final int MIN_BYTES = 9;
    private static final int TRAILER_BYTES = 5;
    private static final int PLAIN = 0;
    private static final int LZ4 = 4;
    private static final int COMPRESSION_FACTOR = 0x6B9083D9;

    static Optional<Block> at(ByteBuffer file, int offset) {
        file.position(offset);
        // No compressed block is empty, and the first entry of a plain one shares nothing.
        int compression = file.get(offset) == 0 ? PLAIN : LZ4;
        boolean formed = compression == PLAIN ? walk(file, null) && skipOffsets(file) : Lz4Block.skip(file);
        int length = file.position() - offset;
        if (!formed || length < MIN_BYTES || file.remaining() < TRAILER_BYTES || file.get() != compression) {
            return Optional.empty();
        }
        long hash = Hashing.xxh3_64().hashBytesToLong(file, offset, length, ByteAccess.forByteBuffer(file.order()));
        int added = file.getInt() - ((int) hash ^ (compression * COMPRESSION_FACTOR));
        return Optional.of(new Block(offset, length + TRAILER_BYTES, added == 0 ? 0 : added ^ offset));
    }

    /** @param stored a block that {@link #at} has found. Those of another form, such as an index, have no entries */
    static List<Entry> entries(ByteBuffer stored) {
        List<Entry> entries = new ArrayList<>();
        return walk(stored.get(0) == 0 ? stored : Lz4Block.expand(stored), entries) ? entries : List.of();
    }

    int end() {
        return offset + bytes;
    }

    /** Stops before the first offset. @param entries null to check only */
    private static boolean walk(ByteBuffer in, List<Entry> entries) {
        long keyBytes = 0;
        while (in.remaining() >= Integer.BYTES && in.getInt(in.position()) != 0) {
            long shared = Bytes.varint(in);
            long own = Bytes.varint(in);
            long valueBytes = Bytes.varint(in);
            if (shared < 0 || shared > keyBytes || own < 0 || own > in.remaining() || valueBytes < 0
                    || valueBytes > in.remaining() - own || shared + own < Change.KEY_TRAILER_BYTES) {
                return false;
            }
            keyBytes = shared + own;
            if (entries == null) {
                in.position(in.position() + (int) (own + valueBytes));
            } else {
                byte[] key = Arrays.copyOf(entries.isEmpty() ? new byte[0] : entries.getLast().key, (int) keyBytes);
                byte[] value = new byte[(int) valueBytes];
                in.get(key, (int) shared, (int) own).get(value);
                entries.add(new Entry(key, value));
            }
        }
        return keyBytes > 0 && in.remaining() >= Integer.BYTES;
    }

    /** Offsets ascend, and each but the first is larger than their count so far. */
    private static boolean skipOffsets(ByteBuffer in) {
        int former = in.getInt();
        for (int count = 1; in.remaining() >= Integer.BYTES; count++) {
            int next = in.getInt();
            if (next == count || next <= former) {
                return next == count;
            }
            former = next;
        }
        return false;
    }
}
