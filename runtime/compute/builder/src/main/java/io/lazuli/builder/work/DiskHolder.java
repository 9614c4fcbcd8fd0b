package io.lazuli.builder.work;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A cache or a running build, as part of its project's use of the disk. Pure.
 *
 * @param rank within a project, the lowest gives up its space first
 */
record DiskHolder<K>(K key, String project, long bytes, long rank) {

    /** A build ranks above all caches, and a large one below a small one. */
    static <K> DiskHolder<K> ofBuild(K key, String project, long bytes) {
        return new DiskHolder<>(key, project, bytes, Long.MAX_VALUE - bytes);
    }

    /** Takes again and again from the project that holds the most. So a project within its max-min fair share loses nothing. */
    static <K> Set<K> toFree(Collection<DiskHolder<K>> holders, long wantedBytes) {
        Map<String, Queue<DiskHolder<K>>> byProject = holders.stream().sorted(Comparator.comparingLong(DiskHolder::rank))
                .collect(Collectors.groupingBy(DiskHolder::project, Collectors.toCollection(ArrayDeque::new)));
        Map<String, Long> heldBytes = new HashMap<>();
        holders.forEach(holder -> heldBytes.merge(holder.project(), holder.bytes(), Long::sum));
        Comparator<DiskHolder<K>> largestProjectFirst = Comparator
                .comparingLong((DiskHolder<K> holder) -> -heldBytes.get(holder.project())).thenComparingLong(DiskHolder::rank);
        Set<K> freed = new HashSet<>();
        for (long missingBytes = wantedBytes; missingBytes > 0 && freed.size() < holders.size();) {
            DiskHolder<K> next = byProject.values().stream().filter(own -> !own.isEmpty()).map(Queue::element)
                    .min(largestProjectFirst).orElseThrow();
            freed.add(byProject.get(next.project()).remove().key());
            heldBytes.merge(next.project(), -next.bytes(), Long::sum);
            missingBytes -= next.bytes();
        }
        return freed;
    }
}
