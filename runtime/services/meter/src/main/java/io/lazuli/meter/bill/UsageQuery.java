package io.lazuli.meter.bill;

import io.lazuli.meter.MeterException;
import java.time.LocalDate;

/**
 * Which usage to show, and how to add it up.
 *
 * @param to the last day
 */
public record UsageQuery(LocalDate from, LocalDate to, Interval interval, Scope scope, Grouping grouping) {

    public enum Interval {
        TOTAL,
        DAY,
        HOUR
    }

    public UsageQuery {
        if (to.isBefore(from)) {
            throw MeterException.invalid("the last day " + to + " is before the first day " + from);
        }
    }
}
