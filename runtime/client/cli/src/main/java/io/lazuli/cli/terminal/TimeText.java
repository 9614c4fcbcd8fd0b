package io.lazuli.cli.terminal;

import io.lazuli.kernel.config.AmbiguousTextException;
import io.lazuli.kernel.config.Dates;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.zone.ZoneOffsetTransition;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A time as a person types it: a date, perhaps a time of day, perhaps an offset. */
public final class TimeText {

    private static final Pattern FORM = Pattern.compile(
            "(?i)(?<day>.{8,24}?)(?:(?:T|,?\\h)\\h*(?<hour>\\d\\d?):(?<minute>\\d\\d)"
                    + "(?<second>:\\d\\d(?<fraction>[.,]\\d{1,9})?)?(?:\\h*(?<half>[AP])M)?)?"
                    + "\\h*(?:(?<utc>Z|UTC|GMT)|(?<offset>[+-]\\d\\d(?::?\\d\\d)?))?");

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
        try {
            // The end of 25-12-2026 looks like an offset.
            Optional<LocalDate> alone = Dates.day(text);
            if (alone.isPresent()) {
                return ofDay(alone.get(), zone, latest);
            }
            Matcher parts = FORM.matcher(text.strip());
            if (!parts.matches()) {
                throw invalid(option, text);
            }
            ZoneId where = parts.group("utc") != null ? ZoneOffset.UTC
                    : parts.group("offset") != null ? ZoneOffset.of(parts.group("offset")) : zone;
            LocalDate date = Dates.day(parts.group("day")).orElseThrow(() -> invalid(option, text));
            if (parts.group("hour") == null) {
                return ofDay(date, where, latest);
            }
            LocalDateTime time = date.atTime(timeOfDay(parts));
            ZoneOffsetTransition change = where.getRules().getTransition(time);
            if (change != null) {
                throw new CliException(option + ": the clocks of " + where + " change at '" + text + "'; write "
                        + time + change.getOffsetBefore() + " or " + time + change.getOffsetAfter());
            }
            Duration length = parts.group("fraction") != null ? Duration.ofNanos(1)
                    : Duration.ofSeconds(parts.group("second") != null ? 1 : 60);
            Instant first = time.atZone(where).toInstant();
            return latest ? first.plus(length).minusNanos(1) : first;
        } catch (AmbiguousTextException e) {
            throw new CliException(option + ": " + e.getMessage());
        } catch (DateTimeException e) {
            throw invalid(option, text);
        }
    }

    private static Instant ofDay(LocalDate day, ZoneId zone, boolean latest) {
        return latest ? day.plusDays(1).atStartOfDay(zone).toInstant().minusNanos(1) : day.atStartOfDay(zone).toInstant();
    }

    private static LocalTime timeOfDay(Matcher parts) {
        int hour = Integer.parseInt(parts.group("hour"));
        if (parts.group("half") != null) {
            hour = ChronoField.CLOCK_HOUR_OF_AMPM.checkValidIntValue(hour) % 12
                    + (parts.group("half").equalsIgnoreCase("p") ? 12 : 0);
        }
        String second = parts.group("second") == null ? "" : parts.group("second").replace(',', '.');
        return LocalTime.parse("00:" + parts.group("minute") + second).withHour(hour);
    }

    private static CliException invalid(String option, String text) {
        return new CliException(
                option + " must be a time such as 2030-01-31, '2030-01-31 14:00' or 2030-01-31T13:00Z, not '" + text + "'");
    }
}
