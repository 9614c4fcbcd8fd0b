package io.lazuli.meter.bill;

import io.lazuli.meter.MeterException;
import java.time.LocalDate;

/**
 * Which usage to show, and how to add it up.
 *
 * @param to the last day
 * @param byTag the key of the tag whose values take the place of owners; empty for none
 */
public record UsageQuery(LocalDate from, LocalDate to, Interval interval, Scope scope, String byTag) {

    public enum Interval {
        TOTAL,
        DAY,
        HOUR
    }

    public UsageQuery {
        if (to.isBefore(from)) {
            throw MeterException.invalid("the last day " + to + " is before the first day " + from);
        }
        byTag = byTag.isEmpty() ? "" : Tags.key(byTag);
    }
}
