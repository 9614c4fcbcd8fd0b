package io.lazuli.meter;

import io.lazuli.kernel.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;

/** Days and months of bills. */
public final class Utc {
    private Utc() {}

    public static Instant start(LocalDate day) {
        return day.atStartOfDay(ZoneOffset.UTC).toInstant();
    }

    public static Instant end(YearMonth month) {
        return start(month.plusMonths(1).atDay(1));
    }

    public static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }

    public static LocalDate today(Clock clock) {
        return day(Instant.ofEpochMilli(clock.epochMillis()));
    }

    public static YearMonth month(Clock clock) {
        return YearMonth.from(today(clock));
    }
}
