package io.lazuli.storage.store.salvage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads files that may be damaged, and the numbers and strings that RocksDB writes into them. */
final class Bytes {

    private static final int PAGE_BYTES = 4 << 10;
    private static final int MAX_READ_BYTES = 1 << 20;
    private static final int MAX_FILE_BYTES = Integer.MAX_VALUE - PAGE_BYTES;

    private static final Logger log = LoggerFactory.getLogger(Bytes.class);

    private Bytes() {}

    static ByteBuffer littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    static ByteBuffer slice(ByteBuffer whole, int from, int length) {
        return whole.slice(from, length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Pages that the disk refuses are zeroes, which no checksum accepts. */
    static ByteBuffer ofFile(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            byte[] bytes = new byte[(int) Math.min(channel.size(), MAX_FILE_BYTES)];
            int at = 0;
            int step = MAX_READ_BYTES;
            while (at < bytes.length) {
                int length = Math.min(step, bytes.length - at);
                try {
                    read(channel, at, ByteBuffer.wrap(bytes, at, length));
                    at += length;
                } catch (IOException e) {
                    log.warn("{} cannot be read at byte {}: {}", file, at, e.toString());
                    at += step == PAGE_BYTES ? length : 0;
                    step = PAGE_BYTES;
                }
            }
            return littleEndian(bytes);
        }
    }

    /** Fills {@code target}. */
    static void read(FileChannel channel, long from, ByteBuffer target) throws IOException {
        long at = from;
        while (target.hasRemaining()) {
            int read = channel.read(target, at);
            if (read < 0) {
                throw new IOException("the file ends at byte " + at);
            }
            at += read;
        }
    }

    /** A number of seven bits a byte, the lowest first; -1 if the bytes end before it does. */
    static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        return -1;
    }

    /** Bytes that their length precedes. Only for what has passed its checksum. */
    static byte[] string(ByteBuffer in) {
        byte[] bytes = new byte[Math.toIntExact(varint(in))];
        in.get(bytes);
        return bytes;
    }
}
