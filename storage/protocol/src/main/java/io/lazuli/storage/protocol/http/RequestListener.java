package io.lazuli.storage.protocol.http;

/** Is told of each storage request once, when its answer has been sent or its client has gone. */
@FunctionalInterface
public interface RequestListener {

    /** Called on the event loops of the front ends, on several at once. It must not block. What it throws is logged. */
    void finished(FinishedRequest request);
}
