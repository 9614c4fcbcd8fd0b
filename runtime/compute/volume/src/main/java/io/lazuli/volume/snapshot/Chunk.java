package io.lazuli.volume.snapshot;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hasher128;
import com.dynatrace.hash4j.hashing.Hashing;
import java.io.IOException;

/**
 * The place and the hash of some bytes in a pack. Null stands for a hole, and for an empty directory.
 *
 * @param level 0 for a block of a file or a run of entries. A higher chunk lists lower ones
 * @param pack its number in the manifest
 */
record Chunk(int level, int pack, int offset, int lengthBytes, long hashHigh, long hashLow) {

    static final int MAX_LEVEL = 32;
    static final int MAX_BYTES = 2 << 20;

    private static final Hasher128 HASHER = Hashing.xxh3_128();

    /** Gives the checked bytes of chunks in tree packs. */
    interface Source {

        byte[] read(Chunk chunk) throws IOException;
    }

    /** Gives a chunk its place. */
    interface Sink {

        Chunk write(Chunk unplaced, byte[] bytes, int offset) throws IOException;

        default Chunk write(int level, Encoder encoded) throws IOException {
            return write(of(level, encoded.array(), 0, encoded.size()), encoded.array(), 0);
        }
    }

    /** One without a place. */
    static Chunk of(int level, byte[] bytes, int offset, int lengthBytes) {
        HashValue128 hash = HASHER.hashBytesTo128Bits(bytes, offset, lengthBytes);
        return new Chunk(level, 0, 0, lengthBytes, hash.getMostSignificantBits(), hash.getLeastSignificantBits());
    }

    static boolean haveSameBytes(Chunk one, Chunk other) {
        return one == null || other == null ? one == null && other == null
                : one.hashHigh == other.hashHigh && one.hashLow == other.hashLow;
    }

    Chunk at(int newPack, int newOffset) {
        return new Chunk(level, newPack, newOffset, lengthBytes, hashHigh, hashLow);
    }

    Chunk unplaced() {
        return at(0, 0);
    }

    int end() {
        return offset + lengthBytes;
    }

    void check(byte[] bytes, int from) throws SnapshotDamagedException {
        Decoder.require(bytes.length - from >= lengthBytes && haveSameBytes(this, of(level, bytes, from, lengthBytes)),
                "a checksum is wrong");
    }
}
