package io.lazuli.gateway;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/** The body of one request from its first byte, for as long as the request can be sent to another instance. */
final class ReplayBuffer {

    private static final byte[] EMPTY = {};

    private final GatewaySettings.Limits limits;
    private final AtomicLong totalBytes;
    private byte[] bytes = EMPTY;
    private int length;
    private boolean discarded;

    /** @param totalBytes the memory of all buffers of the gateway */
    ReplayBuffer(GatewaySettings.Limits limits, AtomicLong totalBytes) {
        this.limits = limits;
        this.totalBytes = totalBytes;
    }

    /** Copies whatever the limits say, since bytes that no instance has got yet must not be lost. */
    void add(ByteBuf content) {
        if (discarded) {
            return;
        }
        int needed = length + content.readableBytes();
        if (needed > bytes.length) {
            int capacity = Math.max(needed, length + length / 2);
            totalBytes.addAndGet((long) capacity - bytes.length);
            bytes = Arrays.copyOf(bytes, capacity);
        }
        content.getBytes(content.readerIndex(), bytes, length, content.readableBytes());
        length = needed;
    }

    /** To be called when an instance has got all that was added. */
    void discardIfOverLimit() {
        if (length > limits.replayBodyBytes() || length > 0 && totalBytes.get() > limits.replayMemoryBytes()) {
            discard();
        }
    }

    void discard() {
        if (bytes.length > 0) {
            totalBytes.addAndGet(-bytes.length);
        }
        bytes = EMPTY;
        length = 0;
        discarded = true;
    }

    boolean discarded() {
        return discarded;
    }

    int length() {
        return length;
    }

    ByteBuf content() {
        return Unpooled.wrappedBuffer(bytes, 0, length);
    }
}
