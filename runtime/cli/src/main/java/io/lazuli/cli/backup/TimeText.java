package io.lazuli.cli.backup;

import io.lazuli.cli.terminal.CliException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A time as a person types it: a date, perhaps a time of day, perhaps an offset. */
final class TimeText {

    private static final Pattern FORM = Pattern.compile(
            "(?i)(\\d{4}-\\d\\d-\\d\\d)(?:[T ] *(\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,9})?)?))?"
                    + " *(?:(Z|UTC)|([+-]\\d\\d(?::?\\d\\d)?))?");

    private TimeText() {}

    /** The last instant of the day, minute or second that the text names. Without an offset it is in {@code zone}. */
    static Instant latestOf(String text, ZoneId zone) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            throw invalid(text);
        }
        try {
            ZoneId where = parts.group(5) != null ? ZoneOffset.UTC
                    : parts.group(6) != null ? ZoneOffset.of(parts.group(6)) : zone;
            LocalDate date = LocalDate.parse(parts.group(1));
            if (parts.group(2) == null) {
                return date.plusDays(1).atStartOfDay(where).toInstant().minusNanos(1);
            }
            Duration length = parts.group(4) != null ? Duration.ofNanos(1) : Duration.ofSeconds(parts.group(3) != null ? 1 : 60);
            return date.atTime(LocalTime.parse(parts.group(2))).atZone(where).toInstant().plus(length).minusNanos(1);
        } catch (DateTimeException e) {
            throw invalid(text);
        }
    }

    private static CliException invalid(String text) {
        return new CliException(
                "--at must be a time such as 2030-01-31, '2030-01-31 14:00' or 2030-01-31T13:00Z, not '" + text + "'");
    }
}
