package io.lazuli.monitor.metrics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Bounds the values of a label. The first names get series of their own, and the rest share those of {@code other}. Once a
 * minute, names that are much busier take the places of the idlest. Thread-safe.
 *
 * @param <K> the name
 * @param <V> its series
 */
final class Busiest<K, V> {

    static final String OTHER = "other";

    private static final long RANKING_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_CANDIDATES = 10_000;
    /** So many times the load takes a place. With less, equally busy names would swap all the time. */
    private static final int LEAD_FACTOR = 2;

    private record Place<V>(V series, LongAdder load) {}

    private final int maxNames;
    private final K other;
    private final V shared;
    private final Function<K, V> create;
    private final Consumer<V> remove;
    private final Map<K, Place<V>> places = new ConcurrentHashMap<>();
    private final Map<K, Long> candidates = new HashMap<>();
    private OptionalLong rankedNanos = OptionalLong.empty();

    Busiest(int maxNames, K other, Function<K, V> create, Consumer<V> remove) {
        this.maxNames = maxNames;
        this.other = other;
        this.shared = create.apply(other);
        this.create = create;
        this.remove = remove;
    }

    /** Counts one unit of load, and gives the series to record it in. */
    V use(K name) {
        Place<V> place = places.get(name);
        if (place == null) {
            return name.equals(other) ? shared : admit(name);
        }
        place.load().increment();
        return place.series();
    }

    private synchronized V admit(K name) {
        if (places.size() < maxNames || places.containsKey(name)) {
            places.computeIfAbsent(name, this::place);
            return use(name);
        }
        if (candidates.size() < MAX_CANDIDATES || candidates.containsKey(name)) {
            candidates.merge(name, 1L, Long::sum);
        }
        return shared;
    }

    private Place<V> place(K name) {
        return new Place<>(create.apply(name), new LongAdder());
    }

    /** Does nothing if the last ranking is less than a minute old. */
    synchronized void rank(long nowNanos) {
        if (rankedNanos.isPresent() && nowNanos - rankedNanos.getAsLong() < RANKING_NANOS) {
            return;
        }
        rankedNanos = OptionalLong.of(nowNanos);
        Map<K, Long> loads = new HashMap<>();
        places.forEach((name, place) -> loads.put(name, place.load().sumThenReset()));
        List<K> idlest = top(loads, maxNames).reversed();
        List<K> busiest = top(candidates, idlest.size());
        for (int i = 0; i < busiest.size() && candidates.get(busiest.get(i)) > LEAD_FACTOR * loads.get(idlest.get(i)); i++) {
            remove.accept(places.remove(idlest.get(i)).series());
            places.put(busiest.get(i), place(busiest.get(i)));
        }
        candidates.clear();
    }

    /** The names with the highest loads, highest first. Equal ones stay in the order of the map. */
    static <K> List<K> top(Map<K, Long> loads, int count) {
        return loads.entrySet().stream().sorted(Map.Entry.<K, Long>comparingByValue().reversed())
                .limit(count).map(Map.Entry::getKey).toList();
    }
}
