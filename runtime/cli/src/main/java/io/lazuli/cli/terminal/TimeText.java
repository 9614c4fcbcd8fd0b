package io.lazuli.cli.terminal;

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
public final class TimeText {

    private static final Pattern FORM = Pattern.compile(
            "(?i)(\\d{4}-\\d\\d-\\d\\d)(?:[T ] *(\\d\\d:\\d\\d(:\\d\\d(\\.\\d{1,9})?)?))?"
                    + " *(?:(Z|UTC)|([+-]\\d\\d(?::?\\d\\d)?))?");

    private TimeText() {}

    /** The last instant of the day, minute or second that the text names. Without an offset it is in {@code zone}. */
    public static Instant latestOf(String option, String text, ZoneId zone) {
        return read(option, text, zone, true);
    }

    /** The same for its first instant. */
    public static Instant earliestOf(String option, String text, ZoneId zone) {
        return read(option, text, zone, false);
    }

    private static Instant read(String option, String text, ZoneId zone, boolean latest) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            throw invalid(option, text);
        }
        try {
            ZoneId where = parts.group(5) != null ? ZoneOffset.UTC
                    : parts.group(6) != null ? ZoneOffset.of(parts.group(6)) : zone;
            LocalDate date = LocalDate.parse(parts.group(1));
            if (parts.group(2) == null) {
                return latest ? date.plusDays(1).atStartOfDay(where).toInstant().minusNanos(1)
                        : date.atStartOfDay(where).toInstant();
            }
            Duration length = parts.group(4) != null ? Duration.ofNanos(1) : Duration.ofSeconds(parts.group(3) != null ? 1 : 60);
            Instant first = date.atTime(LocalTime.parse(parts.group(2))).atZone(where).toInstant();
            return latest ? first.plus(length).minusNanos(1) : first;
        } catch (DateTimeException e) {
            throw invalid(option, text);
        }
    }

    private static CliException invalid(String option, String text) {
        return new CliException(
                option + " must be a time such as 2030-01-31, '2030-01-31 14:00' or 2030-01-31T13:00Z, not '" + text + "'");
    }
}
