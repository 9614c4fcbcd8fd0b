package io.lazuli.storage.protocol.http;

import io.lazuli.kernel.Clock;
import java.util.concurrent.TimeUnit;

/**
 * Until when a request must get on, and how fast what it streams must move. Event loop only, but any thread may tell what
 * has moved.
 */
final class RequestTimes implements Progress {

    private final Clock clock;
    private final HttpEdgeSettings settings;
    private final long startNanos;
    private final StreamPace pace = new StreamPace();
    private ServiceRequest request;
    private long deadlineNanos;

    RequestTimes(Clock clock, HttpEdgeSettings settings) {
        this.clock = clock;
        this.settings = settings;
        this.startNanos = clock.nanos();
    }

    /** An operation lasts no longer than its client says in the head. */
    void headRead(ServiceRequest head) {
        request = head;
    }

    long nanos() {
        return clock.nanos();
    }

    long sinceStartNanos() {
        return nanos() - startNanos;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    void endIn(long millis) {
        deadlineNanos = nanos() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** A body that is held whole has this time as a whole, be it the request's or the answer's. */
    void awaitBody() {
        endIn(settings.bodyTimeoutMillis());
    }

    /** A part of a streamed body is awaited, or that one is taken. */
    void awaitClient() {
        awaitBody();
        if (pace.lastNanos() - deadlineNanos < 0) {
            deadlineNanos = pace.lastNanos();
        }
    }

    /** The operation, or one step of one that streams, is awaited. */
    void awaitService() {
        endIn(request.timeoutMillis(settings.requestTimeoutMillis()));
    }

    /** From here on it is measured what is written to the store. */
    void beginWriting() {
        pace.begin(nanos(), settings.writeMillisPerMib());
    }

    /** From here on it is measured what is read by the client. */
    void beginReading() {
        pace.begin(nanos(), settings.readMillisPerMib());
    }

    @Override
    public void moved(long bytes) {
        pace.moved(bytes);
    }

    /** Whether what is streamed has got on since this was last asked. */
    boolean getsOn() {
        return pace.getsOn(nanos());
    }
}
