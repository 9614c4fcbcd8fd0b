package io.lazuli.cluster.clock;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;

/** Times in words for an operator. */
final class ClockWords {

    private ClockWords() {}

    /** For example {@code 30 days ahead of} or {@code 5 minutes behind}; whole units, rounded. */
    static String difference(long aheadMillis) {
        return span(Math.abs(aheadMillis)) + (aheadMillis > 0 ? " ahead of" : " behind");
    }

    /** {@code 2026-12-19}, in UTC. */
    static String date(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).atOffset(ZoneOffset.UTC).toLocalDate().toString();
    }

    private static String span(long millis) {
        long minutes = Math.round((double) millis / Duration.ofMinutes(1).toMillis());
        if (minutes < 120) {
            return minutes + (minutes == 1 ? " minute" : " minutes");
        }
        long hours = Math.round(minutes / 60.0);
        return hours < 48 ? hours + " hours" : Math.round(hours / 24.0) + " days";
    }
}
