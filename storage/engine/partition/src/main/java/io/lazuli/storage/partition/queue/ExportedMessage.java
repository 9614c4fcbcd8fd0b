package io.lazuli.storage.partition.queue;

import java.util.OptionalLong;

/**
 * All that a queue keeps of one message.
 *
 * @param error why a role has given it up; empty for most
 * @param expiresAtMillis empty if it never does
 * @param visibleAtMillis by the {@link QueueClock}; empty while the message stands in line, where it is until it is received or
 *     updated, unless it was put with a delay
 * @param pausedMillis for how long since its insertion a message in line was in backups only
 */
public record ExportedMessage(
        String messageId, String popReceipt, byte[] text, String error, long insertedAtMillis, OptionalLong expiresAtMillis,
        OptionalLong visibleAtMillis, int dequeueCount, long pausedMillis) {}
