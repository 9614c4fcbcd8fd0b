package io.lazuli.builder.work;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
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
     * The caches that have expired, and those of the others and of the builds that {@link DiskHolder#toFree} chooses.
     *
     * @param builds those that run. They count only for the space that the disk lacks
     * @param lackingBytes how much more of the disk shall be free
     */
    static <K> Set<K> toEvict(Map<K, CacheStamp> caches, Function<K, String> projectOf, List<DiskHolder<K>> builds,
            BuildLimits limits, long lackingBytes, long nowMillis) {
        Set<K> evicted = new HashSet<>();
        List<DiskHolder<K>> kept = new ArrayList<>();
        caches.forEach((key, stamp) -> {
            if (Math.abs(nowMillis - stamp.usedAtMillis()) > limits.cacheExpiry().toMillis()) {
                evicted.add(key);
            } else {
                kept.add(new DiskHolder<>(key, projectOf.apply(key), stamp.bytes(), stamp.usedAtMillis()));
            }
        });
        evicted.addAll(DiskHolder.toFree(kept, kept.stream().mapToLong(DiskHolder::bytes).sum() - limits.allCachesBytes()));
        kept.removeIf(cache -> evicted.contains(cache.key()));
        kept.addAll(builds);
        evicted.addAll(DiskHolder.toFree(kept, lackingBytes - evicted.stream().mapToLong(key -> caches.get(key).bytes()).sum()));
        return evicted;
    }
}
