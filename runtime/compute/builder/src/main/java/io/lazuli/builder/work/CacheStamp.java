package io.lazuli.builder.work;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes a cache that no build uses now.
 *
 * @param kind the tools that have filled it
 * @param boot of the machine. A cache is not synced, so a power cut may have damaged one of another boot.
 * @param failures how many builds in a row have failed with it
 */
record CacheStamp(UUID kind, UUID boot, long bytes, long usedAtMillis, int failures) {

    private static final String ID = "([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})";
    private static final Pattern TEXT = Pattern.compile(ID + " " + ID + " ([0-9]{1,18}) ([0-9]{1,18}) ([0-9])\n");

    static Optional<CacheStamp> parse(String text) {
        return Optional.of(TEXT.matcher(text)).filter(Matcher::matches).map(found -> new CacheStamp(
                UUID.fromString(found.group(1)), UUID.fromString(found.group(2)), Long.parseLong(found.group(3)),
                Long.parseLong(found.group(4)), Integer.parseInt(found.group(5))));
    }

    String text() {
        return kind + " " + boot + " " + bytes + " " + usedAtMillis + " " + failures + "\n";
    }

    /**
     * The caches that have expired, and of the others the least recently used ones.
     *
     * @param lackingBytes how much more of the disk shall be free
     */
    static <K> Set<K> toEvict(Map<K, CacheStamp> caches, BuildLimits limits, long lackingBytes, long nowMillis) {
        long allowedBytes =
                Math.min(limits.allCachesBytes(), caches.values().stream().mapToLong(CacheStamp::bytes).sum() - lackingBytes);
        Set<K> evicted = new HashSet<>();
        for (Map.Entry<K, CacheStamp> cache : caches.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparingLong(CacheStamp::usedAtMillis).reversed())).toList()) {
            boolean expired = Math.abs(nowMillis - cache.getValue().usedAtMillis()) > limits.cacheExpiry().toMillis();
            allowedBytes -= expired ? 0 : cache.getValue().bytes();
            if (expired || allowedBytes < 0) {
                evicted.add(cache.getKey());
            }
        }
        return evicted;
    }
}
