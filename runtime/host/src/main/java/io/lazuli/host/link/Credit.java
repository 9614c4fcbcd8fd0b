package io.lazuli.host.link;

import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Request;

/**
 * The bytes of requests that may be unanswered on a link, in one direction. The asking side keeps to it, and the other side
 * checks that. A request also pays for the reply that it can expect. Not safe for several threads.
 */
final class Credit {

    static final long WINDOW_BYTES = 16 << 20;
    private static final long REQUEST_BYTES = 2 << 10;
    private static final long PAGE_BYTES = 512 << 10;

    private long takenBytes;

    static long costBytes(Request request, int frameBytes) {
        boolean reads = request instanceof JournalRequest.ReadEvents || request instanceof JournalRequest.LoadSnapshot;
        return frameBytes + (reads ? PAGE_BYTES : REQUEST_BYTES);
    }

    /** What is larger than the window goes alone. */
    boolean take(long bytes) {
        if (takenBytes > 0 && takenBytes + bytes > WINDOW_BYTES) {
            return false;
        }
        takenBytes += bytes;
        return true;
    }

    void giveBack(long bytes) {
        takenBytes -= bytes;
    }
}
