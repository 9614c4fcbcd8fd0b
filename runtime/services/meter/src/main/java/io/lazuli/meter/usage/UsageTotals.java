package io.lazuli.meter.usage;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.writer.UsageCounter;
import io.lazuli.storage.store.Counters;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The hourly counters, added up over the groups. All methods block. */
public record UsageTotals(RowStore store, List<Integer> groups) {

    private static final int PAGE_ROWS = 1_000;
    private static final byte[] END = UsageCounter.firstKey(Integer.MAX_VALUE);

    /**
     * Totals by the keys of {@link UsageCounter}s.
     *
     * @param next where the next page begins; empty behind the last one
     */
    public record Page(NavigableMap<byte[], Long> totals, Optional<byte[]> next) {}

    public static UsageTotals ofAllGroups(RowStore store) {
        return new UsageTotals(store, Blocking.await(Counters.partitions(store)).stream().map(PartitionId::group).toList());
    }

    /** From the first counter on if the key is empty. */
    public Page page(byte[] from) {
        RowRange range = RowRange.ascending(from.length == 0 ? UsageCounter.firstKey(0) : from, END, PAGE_ROWS);
        NavigableMap<byte[], Long> totals = new TreeMap<>(Arrays::compareUnsigned);
        List<byte[]> ends = new ArrayList<>();
        for (int group : groups) {
            RowPage page = Blocking.await(store.scan(Counters.partition(group), range, ReadPoint.latest()));
            page.rows().forEach(row -> totals.merge(row.key(), Counters.sum(row.value()), Long::sum));
            Optional.ofNullable(page.next()).ifPresent(ends::add);
        }
        totals.keySet().stream().skip(PAGE_ROWS).findFirst().ifPresent(ends::add);
        // Behind the shortest page, a group's share is missing.
        Optional<byte[]> next = ends.stream().min(Arrays::compareUnsigned);
        return new Page(next.map(end -> totals.headMap(end, false)).orElse(totals), next);
    }

    /** What raises each of these totals to its wanted value. Nothing for one that has it, so a repetition adds nothing. */
    public List<Increment> shortfall(NavigableMap<byte[], Long> wanted) {
        NavigableMap<byte[], Long> missing = new TreeMap<>(wanted);
        for (byte[] from = wanted.isEmpty() ? null : wanted.firstKey(); from != null; ) {
            Page page = page(from);
            page.totals().forEach((key, total) -> missing.computeIfPresent(key, (same, amount) -> amount - total));
            from = page.next().map(wanted::ceilingKey).orElse(null);
        }
        return missing.entrySet().stream().filter(total -> total.getValue() > 0)
                .map(total -> new Increment(total.getKey(), total.getValue())).toList();
    }
}
