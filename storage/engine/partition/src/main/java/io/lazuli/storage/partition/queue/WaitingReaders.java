package io.lazuli.storage.partition.queue;

import io.lazuli.storage.partition.queue.QueueService.QueueMessage;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Who waits for a message of an empty queue. They are told that there is one and receive it by a request of their own, so a
 * message is never hidden for a reader that has gone. Who has waited longest is told first.
 */
final class WaitingReaders {

    /** Beyond it nobody waits: the answer is empty at once. */
    static final int MAX_READERS = 4_096;

    /** Messages that readers are told of and that nobody has taken yet. */
    static final int MAX_TOLD = 32;

    /** After this twice as many readers are told: the former ones may have gone. */
    private static final long TAKEN_WITHIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final QueueReply NONE = new QueueReply.Messages(List.of());

    private record Told(int readers, long atNanos) {}

    private static final Told NOBODY = new Told(0, 0);

    /** Until when each waits, by the time since when. One that asks again because it heard nothing still waits once. */
    private final LinkedHashMap<ActorRef<QueueReply>, Long> readers = new LinkedHashMap<>();
    /** Who was told last, by the message's id. */
    private final Map<String, Told> told = new HashMap<>();

    boolean isEmpty() {
        return readers.isEmpty();
    }

    /** Whether a request with this answer waits now, and will get another one. */
    boolean join(QueueRequest request, QueueReply answer, long nowNanos) {
        if (!(request instanceof QueueRequest.Peek peek) || peek.maxWaitMillis() <= 0
                || !answer.equals(NONE) || readers.size() >= MAX_READERS && !readers.containsKey(peek.replyTo())) {
            return false;
        }
        readers.putIfAbsent(peek.replyTo(), nowNanos + TimeUnit.MILLISECONDS.toNanos(peek.maxWaitMillis()));
        return true;
    }

    /** @param visible the first messages that can be received now, at most {@link #MAX_TOLD} */
    void tell(List<QueueMessage> visible, long nowNanos) {
        told.keySet().retainAll(visible.stream().map(QueueMessage::messageId).toList());
        for (QueueMessage message : visible) {
            Told last = told.getOrDefault(message.messageId(), NOBODY);
            if (last.readers == 0 || nowNanos - last.atNanos >= TAKEN_WITHIN_NANOS) {
                int next = Math.min(Math.max(1, 2 * last.readers), readers.size());
                for (int i = 0; i < next; i++) {
                    readers.pollFirstEntry().getKey().tell(new QueueReply.Messages(List.of(message)));
                }
                if (next > 0) {
                    told.put(message.messageId(), new Told(next, nowNanos));
                }
            }
        }
    }

    /** Ends the waits whose time is up. */
    void endOverdue(long nowNanos) {
        readers.entrySet().removeIf(reader -> {
            boolean over = nowNanos - reader.getValue() >= 0;
            if (over) {
                reader.getKey().tell(NONE);
            }
            return over;
        });
    }

    /** Ends all waits, whatever the reason: they ask again and find out. */
    void endAll() {
        readers.keySet().forEach(reader -> reader.tell(NONE));
        readers.clear();
    }
}
