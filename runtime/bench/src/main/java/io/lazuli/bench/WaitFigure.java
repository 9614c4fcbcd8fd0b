package io.lazuli.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;

/** One measurement for a row of the table of waits. */
record WaitFigure(String row, double value, Unit unit) {

    enum Unit {
        SECONDS("%.2f s"),
        PER_SECOND("%,.0f/s"),
        CORES("%.3f of a core"),
        /** A time divided by another time of the same round. */
        TIME_RATIO("%.2f"),
        /** A rate divided by another rate of the same round. */
        RATE_RATIO("%.2f");

        private final String pattern;

        Unit(String pattern) {
            this.pattern = pattern;
        }
    }

    static WaitFigure time(String row, Duration time) {
        return new WaitFigure(row, time.toNanos() / (double) Duration.ofSeconds(1).toNanos(), Unit.SECONDS);
    }

    static WaitFigure rate(String row, ClosedLoop.Result result) throws IOException {
        if (result.failures() > 0) {
            throw new IOException(result.failures() + " requests have failed in '" + row + "'");
        }
        return new WaitFigure(row, result.perSecond(), Unit.PER_SECOND);
    }

    /** Whether this is worse than the other figure by more than the given share of that. */
    boolean isSlowerThan(WaitFigure other, double tolerance) {
        double margin = Math.abs(other.value) * tolerance;
        return switch (unit) {
            case SECONDS, CORES, TIME_RATIO -> value > other.value + margin;
            case PER_SECOND, RATE_RATIO -> value < other.value - margin;
        };
    }

    String text() {
        return String.format(Locale.ROOT, unit.pattern, value);
    }
}
