package io.lazuli.storage.store;

/**
 * Adds to one of the {@link Counters} of the batch's group.
 *
 * @param key given away and never changed
 */
public record Increment(byte[] key, long amount) {}
