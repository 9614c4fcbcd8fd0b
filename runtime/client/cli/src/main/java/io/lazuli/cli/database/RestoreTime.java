package io.lazuli.cli.database;

import io.lazuli.cli.terminal.DurationText;
import io.lazuli.cli.terminal.TimeText;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The time to which a person wants to restore. Pure. */
final class RestoreTime {

    private static final String OPTION = "--to";
    private static final Pattern AGO = Pattern.compile("(?i)(.*\\S)\\h*ago");
    private static final Pattern WITHOUT_DATE =
            Pattern.compile("(?i)(?:(?:today|(?<yesterday>yesterday))\\h+)?(?<time>\\d\\d?:.*)");

    private RestoreTime() {}

    /** A day, a minute or a second stands for its beginning, so that what happened in it is undone. */
    static Instant of(String given, ZonedDateTime now) {
        String text = given.strip();
        Matcher ago = AGO.matcher(text);
        if (ago.matches()) {
            return now.toInstant().minus(DurationText.of(OPTION, ago.group(1)));
        }
        Matcher ofDay = WITHOUT_DATE.matcher(text);
        if (ofDay.matches()) {
            LocalDate day = now.toLocalDate().minusDays(ofDay.group("yesterday") == null ? 0 : 1);
            return TimeText.earliestOf(OPTION, day + " " + ofDay.group("time"), now.getZone());
        }
        return DurationText.parse(text).map(now.toInstant()::minus)
                .orElseGet(() -> TimeText.earliestOf(OPTION, text, now.getZone()));
    }
}
