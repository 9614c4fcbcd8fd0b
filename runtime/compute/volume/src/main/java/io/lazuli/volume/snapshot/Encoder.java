package io.lazuli.volume.snapshot;

import java.util.Arrays;

/** A growing buffer that writes the values of the format. */
final class Encoder {

    private byte[] bytes = new byte[256];
    private int size;

    /** Seven bits in each byte, the lowest first. */
    Encoder number(long value) {
        reserve(10);
        long rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            bytes[size++] = (byte) (rest | 0x80);
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    Encoder fixed(long value) {
        reserve(Long.BYTES);
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            bytes[size++] = (byte) (value >>> shift);
        }
        return this;
    }

    Encoder bytes(byte[] value) {
        return number(value.length).raw(value, 0, value.length);
    }

    Encoder raw(byte[] value, int offset, int lengthBytes) {
        reserve(lengthBytes);
        System.arraycopy(value, offset, bytes, size, lengthBytes);
        size += lengthBytes;
        return this;
    }

    Encoder chunk(Chunk chunk) {
        return chunk == null ? number(0) : number(chunk.lengthBytes()).number(chunk.level()).number(chunk.pack())
                .number(chunk.offset()).fixed(chunk.hashHigh()).fixed(chunk.hashLow());
    }

    /** It may be longer than the size. */
    byte[] array() {
        return bytes;
    }

    int size() {
        return size;
    }

    void clear() {
        size = 0;
    }

    void reserve(int lengthBytes) {
        if (size + lengthBytes > bytes.length) {
            bytes = Arrays.copyOf(bytes, Integer.highestOneBit(size + lengthBytes - 1) << 1);
        }
    }
}
