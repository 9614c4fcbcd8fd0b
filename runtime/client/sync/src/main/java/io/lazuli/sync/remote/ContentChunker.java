package io.lazuli.sync.remote;

import io.lazuli.kernel.files.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Content-defined chunking: cuts a file into blocks so that an insertion changes only the blocks around it. A block ends where
 * a gear hash of the last 64 bytes begins with enough zeros (Xia et al., "FastCDC", USENIX ATC 2016).
 *
 * <p>Blocks have 256 KiB on average. Far into a file they grow in steps, because a blob has at most 50,000. Their size depends on
 * their number and not on the file's length, so a file that grows keeps its blocks.
 *
 * <p>Every number here is part of the stored form. With others, each large file would travel again and have another digest.
 */
final class ContentChunker {

    private static final int MIN_BYTES = 128 << 10;
    private static final int ZERO_BITS = 17;
    private static final int MAX_BYTES = 1 << 20;
    private static final int LARGEST_BYTES = 16 << 20;
    private static final int BLOCKS_OF_FIRST_STEP = 8_192;
    private static final int BLOCKS_OF_STEP = 4_096;
    private static final int LAST_STEP = 5;
    /** The JDK reads into the heap through a native buffer of this size, which each thread keeps. */
    private static final int READ_BYTES = 256 << 10;
    private static final long[] GEAR = IntStream.range(0, 256)
            .mapToLong(value -> ByteBuffer.wrap(Sha256.newDigest().digest(new byte[] {(byte) value})).getLong()).toArray();

    private final FileChannel file;
    private final long lengthBytes;
    private byte[] window = new byte[0];
    private int begin;
    private int end;
    private long readBytes;
    private int count;

    /** Chunks the first {@code lengthBytes} of the file, or fewer if it ends before. */
    ContentChunker(FileChannel file, long lengthBytes) {
        this.file = file;
        this.lengthBytes = lengthBytes;
    }

    /** The bytes of the next block; none at the end. */
    byte[] next() throws IOException {
        int step = Math.clamp(Math.floorDiv(count - BLOCKS_OF_FIRST_STEP, BLOCKS_OF_STEP) + 1, 0, LAST_STEP);
        int maxBytes = Math.min(MAX_BYTES << step, LARGEST_BYTES);
        if (end - begin < maxBytes) {
            fill(maxBytes);
        }
        int cut = cut(window, begin + (MIN_BYTES << step), Math.min(end, begin + maxBytes), -1L << Long.SIZE - ZERO_BITS - step);
        byte[] block = Arrays.copyOfRange(window, begin, cut);
        begin = cut;
        count++;
        return block;
    }

    private static int cut(byte[] bytes, int earliest, int latest, long mask) {
        if (earliest >= latest) {
            return latest;
        }
        long hash = 0;
        for (int at = earliest - Long.SIZE; at < earliest; at++) {
            hash = (hash << 1) + GEAR[bytes[at] & 0xFF];
        }
        for (int at = earliest; at < latest; at++) {
            hash = (hash << 1) + GEAR[bytes[at] & 0xFF];
            if ((hash & mask) == 0) {
                return at + 1;
            }
        }
        return latest;
    }

    private void fill(int maxBytes) throws IOException {
        if (readBytes == lengthBytes) {
            return;
        }
        int size = (int) Math.min(lengthBytes, maxBytes + 3L * MAX_BYTES);
        byte[] target = window.length == size ? window : new byte[size];
        System.arraycopy(window, begin, target, 0, end - begin);
        window = target;
        end -= begin;
        begin = 0;
        int read = read(file, readBytes, window, end, (int) Math.min(size - end, lengthBytes - readBytes));
        end += read;
        readBytes += read;
    }

    /** Returns how many bytes it has read. They are fewer only at the end of the file. */
    static int read(FileChannel file, long position, byte[] into, int offset, int maxBytes) throws IOException {
        int done = 0;
        while (done < maxBytes) {
            int read = file.read(ByteBuffer.wrap(into, offset + done, Math.min(READ_BYTES, maxBytes - done)), position + done);
            if (read < 0) {
                break;
            }
            done += read;
        }
        return done;
    }

    /** The same into an array of their own. */
    static byte[] read(FileChannel file, long position, int maxBytes) throws IOException {
        byte[] bytes = new byte[maxBytes];
        int read = read(file, position, bytes, 0, maxBytes);
        return read == maxBytes ? bytes : Arrays.copyOf(bytes, read);
    }

    static void write(FileChannel file, long position, byte[] bytes, int offset, int lengthBytes) throws IOException {
        int done = 0;
        while (done < lengthBytes) {
            done += file.write(ByteBuffer.wrap(bytes, offset + done, Math.min(READ_BYTES, lengthBytes - done)), position + done);
        }
    }
}
