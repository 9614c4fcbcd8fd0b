package io.lazuli.entity;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Gathers what an actor has for other nodes while it works off its mailbox, since a message costs far more than its bytes. The
 * items for one receiver keep their order. Used by one actor.
 */
final class Outbox<K, T> {

    /** With one more item of the largest size, a batch still fits into a frame. */
    static final int FULL_BYTES = 256 << 10;
    /** At least what an item takes beside its command or answer. */
    static final int ITEM_BYTES = 2 << 10;

    private static final class Batch<T> {
        final List<T> items = new ArrayList<>();
        int bytes;
    }

    private final Runnable flushLater;
    private final BiConsumer<K, List<T>> sender;
    private final Map<K, Batch<T>> batches = new HashMap<>();

    /** @param flushLater has the actor call {@link #flush} behind the messages that it has now */
    Outbox(Runnable flushLater, BiConsumer<K, List<T>> sender) {
        this.flushLater = flushLater;
        this.sender = sender;
    }

    void add(K receiver, T item, int payloadBytes) {
        if (batches.isEmpty()) {
            flushLater.run();
        }
        Batch<T> batch = batches.computeIfAbsent(receiver, first -> new Batch<>());
        batch.items.add(item);
        batch.bytes += ITEM_BYTES + payloadBytes;
        if (batch.bytes >= FULL_BYTES) {
            sender.accept(receiver, batches.remove(receiver).items);
        }
    }

    void flush() {
        batches.forEach((receiver, batch) -> sender.accept(receiver, batch.items));
        batches.clear();
    }
}
