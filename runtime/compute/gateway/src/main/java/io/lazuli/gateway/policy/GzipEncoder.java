package io.lazuli.gateway.policy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.HexFormat;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/** Compresses one body as it streams. It must be closed. One thread at a time. */
public final class GzipEncoder {

    /** Each takes about 256 KiB outside the heap. Further answers of a gateway pass uncompressed. */
    public static final int MAX_OPEN = 256;

    /** Without a name and a time. */
    private static final byte[] HEADER = HexFormat.of().parseHex("1f8b08000000000000ff");
    private static final int MIN_FREE_BYTES = 4 * 1024;

    /** It has the fastest level, because it runs on an event loop. */
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
    private final CRC32 checksum = new CRC32();
    private boolean begun;

    /**
     * May hold the end of the content back, because small parts compress badly alone. The caller keeps its reference to the
     * content, and releases the result of this and the next two methods.
     */
    public ByteBuf encode(ByteBuf content) {
        checksum.update(content.nioBuffer());
        deflater.setInput(content.nioBuffer());
        return deflate(Deflater.NO_FLUSH);
    }

    /** Returns what the client still needs to decode all content so far. */
    public ByteBuf flush() {
        return deflate(Deflater.SYNC_FLUSH);
    }

    /** Returns the end of a whole body. */
    public ByteBuf finish() {
        deflater.finish();
        return deflate(Deflater.NO_FLUSH).writeIntLE((int) checksum.getValue()).writeIntLE((int) deflater.getBytesRead());
    }

    public void close() {
        deflater.end();
    }

    private ByteBuf deflate(int flushMode) {
        ByteBuf out = ByteBufAllocator.DEFAULT.ioBuffer(HEADER.length + MIN_FREE_BYTES);
        if (!begun) {
            begun = true;
            out.writeBytes(HEADER);
        }
        do {
            out.ensureWritable(MIN_FREE_BYTES);
            int bytes = deflater.deflate(out.nioBuffer(out.writerIndex(), out.writableBytes()), flushMode);
            out.writerIndex(out.writerIndex() + bytes);
        } while (!out.isWritable() || !deflater.needsInput());
        // The content's memory may be freed before the next call.
        deflater.setInput(HEADER, 0, 0);
        return out;
    }
}
