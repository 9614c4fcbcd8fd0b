package io.lazuli.samples.teamsite.rules;

import io.lazuli.samples.teamsite.base.Formats;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** A time as its owner has typed it. */
public record Span(int amount, Unit unit) {

    public enum Unit {
        MINUTES("minute", ChronoUnit.MINUTES),
        HOURS("hour", ChronoUnit.HOURS),
        DAYS("day", ChronoUnit.DAYS);

        private final String noun;
        private final ChronoUnit length;

        Unit(String noun, ChronoUnit length) {
            this.noun = noun;
            this.length = length;
        }

        public String label() {
            return noun + "s";
        }
    }

    Duration duration() {
        return Duration.of(amount, unit.length);
    }

    String text() {
        return Formats.count(amount, unit.noun);
    }

    String every() {
        return "every " + (amount == 1 ? unit.noun : text());
    }
}
