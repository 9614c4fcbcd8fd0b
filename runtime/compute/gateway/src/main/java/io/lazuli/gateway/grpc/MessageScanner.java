package io.lazuli.gateway.grpc;

import io.netty.buffer.ByteBuf;

/** Follows the length-prefixed messages in one direction of a gRPC call. It keeps none of their bytes. */
final class MessageScanner {

    /** A flag, and a length of four bytes. */
    private static final int PREFIX_BYTES = 5;

    private int prefixBytesRead;
    private int lastFourBytes;
    private long bytesLeft;
    private long messages;
    private long largestBytes;

    void scan(ByteBuf content) {
        scan(content, false);
    }

    /** Returns how many bytes it has followed. */
    int scan(ByteBuf content, boolean onlyCurrentMessage) {
        int index = content.readerIndex();
        while (index < content.writerIndex() && (!onlyCurrentMessage || isInMessage())) {
            if (bytesLeft > 0) {
                int skipped = (int) Math.min(bytesLeft, content.writerIndex() - index);
                bytesLeft -= skipped;
                index += skipped;
            } else {
                readPrefix(content.getUnsignedByte(index++));
            }
        }
        return index - content.readerIndex();
    }

    boolean isInMessage() {
        return prefixBytesRead > 0 || bytesLeft > 0;
    }

    private void readPrefix(int nextByte) {
        lastFourBytes = (lastFourBytes << Byte.SIZE) | nextByte;
        prefixBytesRead = (prefixBytesRead + 1) % PREFIX_BYTES;
        if (prefixBytesRead == 0) {
            bytesLeft = Integer.toUnsignedLong(lastFourBytes);
            largestBytes = Math.max(largestBytes, bytesLeft);
            messages++;
        }
    }

    /** A message counts from the end of its prefix on. */
    long messages() {
        return messages;
    }

    long largestBytes() {
        return largestBytes;
    }
}
