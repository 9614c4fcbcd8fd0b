package io.lazuli.net.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** Gathers the frames of one turn of the event loop, so that they share a TLS record and a system call. */
final class LinkWriter {

    /** So many bytes leave without waiting for the end of the turn. */
    static final int FLUSH_BYTES = 64 << 10;

    /** One TLS record. */
    private static final int BATCH_BYTES = 16 << 10;
    private static final int MAX_COPIED_BYTES = 4 << 10;
    private static final WriteBufferWaterMark BACKLOG = new WriteBufferWaterMark(2 * FLUSH_BYTES, 4 * FLUSH_BYTES);

    private final Channel socket;
    /** They take turns when the socket has room again. */
    private final SequencedSet<LinkChannel> waiting = new LinkedHashSet<>();
    private LinkChannel resumed;
    /** Null unless a flush is scheduled. */
    private ByteBuf batch;
    private int unflushedBytes;
    private boolean flushScheduled;

    LinkWriter(Channel socket) {
        this.socket = socket;
        socket.config().setWriteBufferWaterMark(BACKLOG);
    }

    /** If it may not write data now, it is resumed later. */
    boolean admit(LinkChannel connection) {
        if (socket.isWritable() && (waiting.isEmpty() || connection.equals(resumed))) {
            return true;
        }
        waiting.add(connection);
        return false;
    }

    void forget(LinkChannel connection) {
        waiting.remove(connection);
    }

    void write(LinkFrame frame, int id) {
        write(frame, id, Unpooled.EMPTY_BUFFER, 0);
    }

    /** The payload is the first bytes of {@code source}, which is neither changed nor released. */
    void write(LinkFrame frame, int id, ByteBuf source, int payloadBytes) {
        if (!socket.isActive()) {
            return;
        }
        scheduleFlush();
        boolean copied = payloadBytes <= MAX_COPIED_BYTES;
        if (batch == null || !batch.isWritable(LinkFrame.HEADER_BYTES + (copied ? payloadBytes : 0))) {
            writeBatch();
            batch = socket.alloc().ioBuffer(BATCH_BYTES);
        }
        frame.writeHeader(batch, id, payloadBytes);
        if (!copied) {
            writeBatch();
            // TLS may append to a buffer that has room, and a slice has none.
            socket.write(source.retainedSlice(source.readerIndex(), payloadBytes));
        } else if (payloadBytes > 0) {
            batch.writeBytes(source, source.readerIndex(), payloadBytes);
        }
        unflushedBytes += LinkFrame.HEADER_BYTES + payloadBytes;
        if (unflushedBytes >= FLUSH_BYTES) {
            flush();
        }
    }

    void scheduleFlush() {
        if (!flushScheduled) {
            flushScheduled = true;
            socket.eventLoop().execute(this::endTurn);
        }
    }

    private void endTurn() {
        while (socket.isWritable() && !waiting.isEmpty()) {
            resumed = waiting.removeFirst();
            resumed.resumeWriting();
        }
        resumed = null;
        flushScheduled = false;
        flush();
    }

    private void flush() {
        if (unflushedBytes > 0) {
            unflushedBytes = 0;
            writeBatch();
            socket.flush();
        }
    }

    private void writeBatch() {
        ByteBuf full = batch;
        batch = null;
        if (full != null) {
            socket.write(full);
        }
    }
}
