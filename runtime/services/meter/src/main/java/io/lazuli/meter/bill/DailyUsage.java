package io.lazuli.meter.bill;

import io.lazuli.meter.UsageRow;
import io.lazuli.meter.Utc;
import io.lazuli.service.usage.UsageKey;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Usage added up by day. One thread at a time. */
final class DailyUsage {
    private final NavigableMap<LocalDate, Map<UsageKey, BigInteger>> days = new TreeMap<>();

    void add(LocalDate day, UsageKey key, BigInteger quantity) {
        if (quantity.signum() > 0) {
            days.computeIfAbsent(day, unused -> new HashMap<>()).merge(key, quantity, BigInteger::add);
        }
    }

    void add(UsageRow row) {
        add(Utc.day(row.hour()), row.key(), row.quantity());
    }

    DailyUsage copy() {
        DailyUsage copy = new DailyUsage();
        days.forEach((day, counts) -> copy.days.put(day, new HashMap<>(counts)));
        return copy;
    }

    Map<UsageKey, BigInteger> sum(LocalDate from, LocalDate until) {
        Map<UsageKey, BigInteger> sum = new HashMap<>();
        days.subMap(from, until).values()
                .forEach(counts -> counts.forEach((key, quantity) -> sum.merge(key, quantity, BigInteger::add)));
        return sum;
    }
}
