package io.lazuli.net.relay;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Finds the frames of a link. The payload of {@code DATA} is passed on in the pieces in which it arrives, without a copy. */
final class LinkDecoder {

    interface Listener {
        void received(LinkFrame frame, int id, ByteBuf payload);
    }

    private final Listener listener;
    /** Holds a header, or the payload of a frame other than {@code DATA}. */
    private final ByteBuf collected = Unpooled.wrappedBuffer(new byte[LinkTarget.MAX_BYTES]).clear();
    /** Null while a header is read. */
    private LinkFrame frame;
    private int id;
    private int missingBytes = LinkFrame.HEADER_BYTES;

    /** The listener may retain only the payload of {@code DATA}. */
    LinkDecoder(Listener listener) {
        this.listener = listener;
    }

    /** Takes some of these bytes, and calls the listener at most once. It cannot go on after an exception. */
    void decodeNext(ByteBuf bytes) {
        int count = Math.min(missingBytes, bytes.readableBytes());
        missingBytes -= count;
        ByteBuf payload = frame == LinkFrame.DATA ? bytes.readSlice(count) : collected.writeBytes(bytes, count);
        if (frame == null && missingBytes == 0) {
            id = collected.getInt(1);
            missingBytes = collected.getInt(1 + Integer.BYTES);
            frame = LinkFrame.of(collected.getByte(0), missingBytes);
            collected.clear();
        }
        if (missingBytes == 0 || (frame == LinkFrame.DATA && payload.isReadable())) {
            listener.received(frame, id, payload);
        }
        if (missingBytes == 0) {
            frame = null;
            missingBytes = LinkFrame.HEADER_BYTES;
            collected.clear();
        }
    }
}
