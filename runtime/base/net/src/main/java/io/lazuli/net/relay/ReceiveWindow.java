package io.lazuli.net.relay;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Semaphore;

/** What the other end of a link may send to one connection, and what it has sent while that was paused. */
final class ReceiveWindow {

    static final int INITIAL_BYTES = 32 << 10;
    static final int WIDE_BYTES = 256 << 10;
    static final int EXTRA_BYTES = WIDE_BYTES - INITIAL_BYTES;

    /** Of the process, whose direct memory they may fill. Further connections keep their initial window meanwhile. */
    private static final int MAX_WIDE_WINDOWS = 256;
    private static final Semaphore WIDE_WINDOWS = new Semaphore(MAX_WIDE_WINDOWS);
    /** No timeout ends a connection to a TCP port that has stopped reading, so such ones may hold only half. */
    private static final Semaphore WIDE_TCP_WINDOWS = new Semaphore(MAX_WIDE_WINDOWS / 2);
    private static final int CHUNK_BYTES = 16 << 10;

    private final boolean ofTcpPort;
    private final Deque<ByteBuf> queued = new ArrayDeque<>();
    private int sizeBytes = INITIAL_BYTES;
    private int allowedBytes = INITIAL_BYTES;
    private int consumedBytes;

    ReceiveWindow(boolean ofTcpPort) {
        this.ofTcpPort = ofTcpPort;
    }

    void arrived(int bytes) {
        allowedBytes -= bytes;
        if (allowedBytes < 0) {
            throw new CorruptedFrameException("more data have come than the window allows");
        }
    }

    /** Returns the credit to send, which is 0 until half of the window is consumed. */
    int consume(int bytes) {
        consumedBytes += bytes;
        if (consumedBytes < sizeBytes / 2) {
            return 0;
        }
        int creditBytes = consumedBytes;
        consumedBytes = 0;
        if (sizeBytes < WIDE_BYTES && tryWiden()) {
            creditBytes += EXTRA_BYTES;
            sizeBytes = WIDE_BYTES;
        }
        allowedBytes += creditBytes;
        return creditBytes;
    }

    private boolean tryWiden() {
        if (ofTcpPort && !WIDE_TCP_WINDOWS.tryAcquire()) {
            return false;
        }
        boolean granted = WIDE_WINDOWS.tryAcquire();
        if (ofTcpPort && !granted) {
            WIDE_TCP_WINDOWS.release();
        }
        return granted;
    }

    private void releaseWide() {
        WIDE_WINDOWS.release();
        if (ofTcpPort) {
            WIDE_TCP_WINDOWS.release();
        }
    }

    /** The sender has given up {@link #EXTRA_BYTES}. Returns the credit to send. The window stays wide while it holds data. */
    int narrow() {
        if (sizeBytes != WIDE_BYTES) {
            throw new CorruptedFrameException("the window is narrow already");
        }
        if (!isEmpty()) {
            return EXTRA_BYTES;
        }
        int creditBytes = consumedBytes;
        consumedBytes = 0;
        sizeBytes = INITIAL_BYTES;
        allowedBytes = INITIAL_BYTES;
        releaseWide();
        return creditBytes;
    }

    /** Copies, so that many small pieces take no more memory than their bytes. */
    void add(ByteBuf bytes) {
        while (bytes.isReadable()) {
            if (queued.isEmpty() || !queued.getLast().isWritable()) {
                queued.addLast(bytes.alloc().ioBuffer(CHUNK_BYTES));
            }
            queued.getLast().writeBytes(bytes, Math.min(bytes.readableBytes(), queued.getLast().writableBytes()));
        }
    }

    boolean isEmpty() {
        return queued.isEmpty();
    }

    ByteBuf remove() {
        return queued.removeFirst();
    }

    /** Must be called once. */
    void release() {
        queued.forEach(ByteBuf::release);
        queued.clear();
        if (sizeBytes == WIDE_BYTES) {
            releaseWide();
        }
    }
}
