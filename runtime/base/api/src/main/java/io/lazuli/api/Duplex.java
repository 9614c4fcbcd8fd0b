package io.lazuli.api;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * What a WebSocket of the management API leads to. Each read or write is one binary message. The caller has at most one read and
 * one write under way, which gives backpressure. No method blocks.
 */
public interface Duplex {

    /** The next bytes, or none if the other end has ended its output. It fails if the connection was cut. */
    CompletionStage<Optional<byte[]>> read();

    /** Completes when more may be written. It fails if the connection was cut. */
    CompletionStage<Void> write(byte[] bytes);

    /** Tells the other end that nothing follows what was written. Reading goes on. */
    void shutdownOutput();

    /** Must be called in the end, and may be called again. It cuts the connection unless both directions have ended. */
    void close();
}
