package io.lazuli.volume.snapshot;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Reads what {@link Encoder} writes, and trusts none of it. */
final class Decoder {

    private final ByteBuffer bytes;

    Decoder(byte[] bytes) {
        this.bytes = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    static void require(boolean condition, String otherwise) throws SnapshotDamagedException {
        if (!condition) {
            throw new SnapshotDamagedException("the snapshot is damaged: " + otherwise);
        }
    }

    boolean hasMore() {
        return bytes.hasRemaining();
    }

    long number(long max) throws SnapshotDamagedException {
        long value = 0;
        byte next = -1;
        for (int shift = 0; next < 0; shift += 7) {
            require(hasMore() && shift < Long.SIZE - 1, "a number has no end");
            next = bytes.get();
            value |= (next & 0x7fL) << shift;
        }
        require(value <= max, "a number is too large");
        return value;
    }

    int integer(int max) throws SnapshotDamagedException {
        return (int) number(max);
    }

    long fixed() throws SnapshotDamagedException {
        require(bytes.remaining() >= Long.BYTES, "a number has no end");
        return bytes.getLong();
    }

    byte[] bytes(int maxBytes) throws SnapshotDamagedException {
        byte[] value = new byte[integer(maxBytes)];
        require(bytes.remaining() >= value.length, "a name has no end");
        bytes.get(value);
        return value;
    }

    Chunk chunk(int maxLevel) throws SnapshotDamagedException {
        int lengthBytes = integer(Chunk.MAX_BYTES);
        return lengthBytes == 0 ? null : new Chunk(integer(maxLevel), integer(Integer.MAX_VALUE), integer(Pack.MAX_BYTES),
                lengthBytes, fixed(), fixed());
    }
}
