package io.lazuli.identity.token;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** A cache that evicts all entries when it is full, so that a hit takes no lock. Thread-safe. */
public final class ClearingCache<V> {

    private final long maxCharacters;
    private final Map<String, V> values = new ConcurrentHashMap<>();
    private final AtomicLong characters = new AtomicLong();

    public ClearingCache(long maxCharacters) {
        this.maxCharacters = maxCharacters;
    }

    /** Returns null on a miss. */
    public V get(String key) {
        return values.get(key);
    }

    /** @param valueCharacters about the size of the value */
    public V put(String key, V value, int valueCharacters) {
        if (characters.addAndGet((long) key.length() + valueCharacters) > maxCharacters) {
            characters.set(0);
            values.clear();
        }
        values.put(key, value);
        return value;
    }
}
