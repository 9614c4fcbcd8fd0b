package io.lazuli.storage.partition.queue;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.concurrent.TimeUnit;

/**
 * What a queue's writer answered to the last calls that received messages. {@link QueueAnswers} keeps no messages, so only the
 * same writer can tell them once more, to whoever heard nothing.
 *
 * <p>Bounded by {@value #MAX_BYTES} bytes and {@value #MAX_AGE_MILLIS} ms. Owned by one actor.
 */
final class LastReceived {

    static final int MAX_BYTES = 1 << 20;
    /** Longer than any front end asks again. */
    static final long MAX_AGE_MILLIS = 30_000;
    /** Of a message without its text, about. */
    private static final int MESSAGE_BYTES = 256;

    private record Received(QueueReply.Messages answer, int bytes, long atNanos) {}

    private final LinkedHashMap<Long, Received> calls = new LinkedHashMap<>();
    private int bytes;

    /** Nothing happens unless it is a call that received messages. */
    void add(long call, QueueReply answer, long nowNanos) {
        if (call != 0 && answer instanceof QueueReply.Messages received && !received.messages().isEmpty()) {
            int size = received.messages().stream()
                    .mapToInt(message -> MESSAGE_BYTES + message.text().length + message.error().length()).sum();
            Received before = calls.put(call, new Received(received, size, nowNanos));
            bytes += size - (before == null ? 0 : before.bytes);
            forget(nowNanos);
        }
    }

    /** The answer to a call that is repeated, if it is known here; otherwise {@code kept}. */
    QueueReply answer(long call, QueueReply kept) {
        Received received = calls.get(call);
        return received == null ? kept : received.answer;
    }

    /** Forgets what is too old or too much. */
    void forget(long nowNanos) {
        for (Iterator<Received> eldest = calls.values().iterator(); eldest.hasNext();) {
            Received next = eldest.next();
            if (bytes <= MAX_BYTES && nowNanos - next.atNanos <= TimeUnit.MILLISECONDS.toNanos(MAX_AGE_MILLIS)) {
                return;
            }
            eldest.remove();
            bytes -= next.bytes;
        }
    }
}
