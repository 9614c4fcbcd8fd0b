package io.lazuli.database.proxy;

import io.netty.buffer.ByteBuf;

/** Finds the messages in one direction of a session, however they are cut. It copies and keeps none of their bytes. */
final class MessageScanner {

    interface Listener {
        /** A message has passed as a whole. */
        void passed(char type, byte lastByte);
    }

    /** The field of the notice by which a server tells that a commit has not waited for a standby. No language changes it. */
    private static final String CANCELLED_WAIT = "\0RSyncRepWaitForLSN\0";

    private final Listener listener;
    private int seenHeaderBytes;
    private char type;
    /** The length as far as it is read, and after the header what is missing of the body. */
    private int missingBytes;
    /** How much of {@link #CANCELLED_WAIT} the present notice has had. */
    private int matchedBytes;

    MessageScanner(Listener listener) {
        this.listener = listener;
    }

    boolean isBetweenMessages() {
        return seenHeaderBytes == 0;
    }

    /** Of the message that the listener is told of. */
    boolean tellsOfCancelledWait() {
        return matchedBytes == CANCELLED_WAIT.length();
    }

    /** False if a length is impossible. The indexes of the buffer stay. */
    boolean scan(ByteBuf bytes) {
        int next = bytes.readerIndex();
        while (next < bytes.writerIndex()) {
            if (seenHeaderBytes == Message.HEADER_BYTES) {
                int skipped = Math.min(missingBytes, bytes.writerIndex() - next);
                for (int at = next; type == Message.NOTICE && at < next + skipped && !tellsOfCancelledWait(); at++) {
                    byte value = bytes.getByte(at);
                    matchedBytes = value == CANCELLED_WAIT.charAt(matchedBytes) ? matchedBytes + 1 : value == 0 ? 1 : 0;
                }
                missingBytes -= skipped;
                next += skipped;
            } else if (!readHeader(bytes.getUnsignedByte(next++))) {
                return false;
            }
            if (seenHeaderBytes == Message.HEADER_BYTES && missingBytes == 0) {
                seenHeaderBytes = 0;
                listener.passed(type, bytes.getByte(next - 1));
            }
        }
        return true;
    }

    private boolean readHeader(int value) {
        if (seenHeaderBytes == 0) {
            type = (char) value;
            matchedBytes = 0;
        } else {
            missingBytes = (missingBytes << Byte.SIZE) | value;
        }
        if (++seenHeaderBytes < Message.HEADER_BYTES) {
            return true;
        }
        boolean possible = missingBytes >= Integer.BYTES;
        missingBytes -= Integer.BYTES;
        return possible;
    }
}
