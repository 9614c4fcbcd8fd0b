package io.lazuli.cli.terminal;

import io.lazuli.kernel.config.Durations;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** A length of time as a person types it: whole seconds, such as {@code 30d} or {@code 90 minutes}. */
public final class DurationText {

    private static final List<ChronoUnit> UNITS =
            List.of(ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES, ChronoUnit.SECONDS);
    private static final String LETTERS = "dhms";

    private DurationText() {}

    /** Empty if the text is none. Only 0 needs no unit. An ambiguous text is a {@link CliException}. */
    public static Optional<Duration> parse(String text) {
        return Unambiguous.read(() -> Durations.parse(text)).filter(length -> length.getNano() == 0);
    }

    /** @throws CliException if the option's value is none */
    public static Duration of(String option, String text) {
        return parse(text).orElseThrow(() ->
                new CliException(option + " must be a length of time such as 45s, 10m, 12h or 30d, not '" + text + "'"));
    }

    /** In the largest unit that it is a multiple of. */
    public static String format(long seconds) {
        ChronoUnit unit = UNITS.stream().filter(one -> seconds % one.getDuration().toSeconds() == 0).findFirst().orElseThrow();
        return seconds / unit.getDuration().toSeconds() + "" + LETTERS.charAt(UNITS.indexOf(unit));
    }
}
