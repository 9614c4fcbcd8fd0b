package io.lazuli.meter.bill;

import io.lazuli.meter.UsageRow;
import io.lazuli.meter.Utc;
import io.lazuli.service.usage.UsageKey;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Continues recent usage at its average rate to the end of the month. One thread at a time. */
final class Forecast {
    private static final Duration WINDOW = Duration.ofHours(24);
    /** Keeps the first seconds of a new cloud from being multiplied by a month. */
    private static final Duration MIN_WINDOW = Duration.ofHours(1);

    private final Instant now;
    private final Map<UsageKey, BigInteger> recent = new HashMap<>();
    private Instant since;

    Forecast(Instant now) {
        this.now = now;
        this.since = now.minus(MIN_WINDOW);
    }

    Instant windowStart() {
        return now.truncatedTo(ChronoUnit.HOURS).minus(WINDOW);
    }

    /** Takes a row from {@link #windowStart} on. */
    void add(UsageRow row) {
        recent.merge(row.key(), row.quantity(), BigInteger::add);
        since = row.hour().isBefore(since) ? row.hour() : since;
    }

    /** @param goesOn false for usage that has passed to another project */
    DailyUsage extend(DailyUsage soFar, Predicate<UsageKey> goesOn) {
        recent.keySet().removeIf(goesOn.negate());
        DailyUsage whole = soFar.copy();
        LocalDate today = Utc.day(now);
        boolean usedEarlier = !soFar.sum(LocalDate.EPOCH, Utc.day(since)).isEmpty();
        BigInteger window = seconds(usedEarlier ? windowStart() : since, now);
        today.datesUntil(today.withDayOfMonth(1).plusMonths(1)).forEach(day -> {
            BigInteger left = seconds(day.equals(today) ? now : Utc.start(day), Utc.start(day.plusDays(1)));
            recent.forEach((key, quantity) -> whole.add(day, key, quantity.multiply(left).divide(window)));
        });
        return whole;
    }

    private static BigInteger seconds(Instant from, Instant until) {
        return BigInteger.valueOf(Duration.between(from, until).toSeconds());
    }
}
