package io.lazuli.storage.partition.queue;

/**
 * A reading of the clock by which a queue's messages become visible, and the date at that moment ({@link QueueTime}). They differ
 * after a clock was set, and after a restore.
 */
public record QueueClock(long timeMillis, long dateMillis) {}
