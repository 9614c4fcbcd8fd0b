package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** Writes stored files to a stream. It fills a window at a time, so that many blocks share a read. */
final class ContentStream {

    private static final int MAX_WINDOW_BYTES = 8 << 20;

    private final Chunk.Source source;
    private final BlockFetcher fetcher;
    private final OutputStream out;
    private byte[] window = new byte[BlockMaps.BLOCK_BYTES];
    private final BlockFetcher.Receiver intoWindow =
            (position, bytes, offset, lengthBytes) -> System.arraycopy(bytes, offset, window, (int) position, lengthBytes);
    private int size;
    private long flushedBytes;

    ContentStream(Chunk.Source source, BlockFetcher fetcher, OutputStream out) {
        this.source = source;
        this.fetcher = fetcher;
        this.out = out;
    }

    void write(byte[] bytes) throws IOException {
        intoWindow.receive(reserve(bytes.length), bytes, 0, bytes.length);
    }

    void writeZeros(long lengthBytes) throws IOException {
        for (long left = lengthBytes; left > 0; left -= BlockMaps.LEAF_BYTES) {
            reserve((int) Math.min(left, BlockMaps.LEAF_BYTES));
        }
    }

    void writeFile(StoredEntry file) throws IOException {
        long start = flushedBytes + size;
        BlockMaps.visit(source, file.content(), 0, file.lengthBytes(), (position, block) -> {
            writeZeros(start + position - flushedBytes - size);
            fetcher.want(block, intoWindow, reserve(block.lengthBytes()));
        });
        writeZeros(start + file.lengthBytes() - flushedBytes - size);
    }

    void flush() throws IOException {
        Tasks.checkInterrupt();
        fetcher.flush();
        for (int at = 0; at < size; at += BlockMaps.LEAF_BYTES) {
            out.write(window, at, Math.min(size - at, BlockMaps.LEAF_BYTES));
        }
        Arrays.fill(window, 0, size, (byte) 0);
        flushedBytes += size;
        size = 0;
    }

    private int reserve(int lengthBytes) throws IOException {
        if (size + lengthBytes > MAX_WINDOW_BYTES) {
            flush();
        }
        size += lengthBytes;
        if (size > window.length) {
            window = Arrays.copyOf(window, Integer.highestOneBit(size - 1) << 1);
        }
        return size - lengthBytes;
    }
}
