package io.lazuli.storage.store.salvage;

import java.nio.ByteBuffer;

/**
 * A block that RocksDB has compressed: its plain length, then LZ4's sequences. A sequence has bytes to be taken as they are,
 * and then names earlier ones to be repeated. The last one repeats nothing.
 */
final class Lz4Block {

    private static final int MAX_PLAIN_BYTES = 64 << 20;
    private static final int MIN_REPEATED_BYTES = 4;
    /** A length of this value goes on in further bytes. */
    private static final int LONG_LENGTH = 15;

    private Lz4Block() {}

    /** Moves {@code in} behind the block that begins at its position. False if none begins there. */
    static boolean skip(ByteBuffer in) {
        long plainBytes = Bytes.varint(in);
        return plainBytes > 0 && plainBytes <= MAX_PLAIN_BYTES && walk(in, (int) plainBytes, null);
    }

    /** @param in begins with what {@link #skip} accepts */
    static ByteBuffer expand(ByteBuffer in) {
        byte[] plain = new byte[(int) Bytes.varint(in)];
        walk(in, plain.length, plain);
        return Bytes.littleEndian(plain);
    }

    /** @param plain null to check only */
    private static boolean walk(ByteBuffer in, int plainBytes, byte[] plain) {
        int made = 0;
        while (in.hasRemaining()) {
            int token = Byte.toUnsignedInt(in.get());
            int taken = length(in, token >>> 4);
            if (taken > in.remaining() || taken > plainBytes - made) {
                return false;
            }
            if (plain != null) {
                in.get(in.position(), plain, made, taken);
            }
            in.position(in.position() + taken);
            made += taken;
            if (made == plainBytes || in.remaining() < Short.BYTES) {
                return made == plainBytes;
            }
            int distance = Short.toUnsignedInt(in.getShort());
            int repeated = length(in, token & LONG_LENGTH) + MIN_REPEATED_BYTES;
            if (distance == 0 || distance > made || repeated > plainBytes - made) {
                return false;
            }
            for (int i = made; plain != null && i < made + repeated; i++) {
                plain[i] = plain[i - distance];
            }
            made += repeated;
        }
        return false;
    }

    private static int length(ByteBuffer in, int first) {
        int length = first;
        boolean goesOn = first == LONG_LENGTH;
        while (goesOn && in.hasRemaining() && length <= MAX_PLAIN_BYTES) {
            int next = Byte.toUnsignedInt(in.get());
            length += next;
            goesOn = next == 0xFF;
        }
        return length;
    }
}
