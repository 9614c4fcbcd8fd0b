package io.lazuli.volume.keeper;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives each directory of a node to one keeper. A record can pass to another keeper at any time, while the former still stores
 * the directory or has a program on it. Any thread; it does not block. It has an entry for each record that a keeper has read.
 */
final class DirectoryLocks {

    private final Map<String, Object> holders = new ConcurrentHashMap<>();

    /** Returns whether the holder has the lock now. */
    boolean tryLock(String volumeId, Object holder) {
        return holders.computeIfAbsent(volumeId, any -> holder).equals(holder);
    }

    void unlock(String volumeId, Object holder) {
        holders.remove(volumeId, holder);
    }
}
