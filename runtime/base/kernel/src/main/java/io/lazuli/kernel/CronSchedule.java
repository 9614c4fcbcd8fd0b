package io.lazuli.kernel;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The five fields of a crontab line, in a time zone. Immutable.
 *
 * <p>When the zone's offset changes, a time that is skipped is due at the change, and a time that is repeated is due the first
 * time only. A schedule for all 24 hours follows the clock instead, so it keeps its interval.
 */
public final class CronSchedule {

    private static final int MAX_CHARS = 512;
    private static final int HOURS_PER_DAY = 24;
    private static final int SUNDAY = 7;
    private static final Pattern ITEM = Pattern.compile("(?:\\*|(\\w+)(?:-(\\w+))?)(?:/(\\d{1,4}))?");
    private static final Map<String, String> MACROS = Map.of(
            "@hourly", "0 * * * *", "@daily", "0 0 * * *", "@midnight", "0 0 * * *", "@weekly", "0 0 * * 0",
            "@monthly", "0 0 1 * *", "@yearly", "0 0 1 1 *", "@annually", "0 0 1 1 *");
    private static final Field MINUTE = new Field("minute", 0, 59, List.of());
    private static final Field HOUR = new Field("hour", 0, 23, List.of());
    private static final Field DAY = new Field("day of the month", 1, 31, List.of());
    private static final Field MONTH = new Field(
            "month", 1, 12, List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"));
    private static final Field WEEKDAY = new Field(
            "day of the week", 0, SUNDAY, List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat", "sun"));

    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet days;
    private final BitSet months;
    private final BitSet weekdays;
    /** If both fields for days are restricted, one of them must match. */
    private final boolean eitherDay;
    private final ZoneRules zone;

    private CronSchedule(String[] fields, ZoneId zone) {
        this.minutes = MINUTE.parse(fields[0]);
        this.hours = HOUR.parse(fields[1]);
        this.days = DAY.parse(fields[2]);
        this.months = MONTH.parse(fields[3]);
        this.weekdays = WEEKDAY.parse(fields[4]);
        this.eitherDay = !fields[2].startsWith("*") && !fields[4].startsWith("*");
        this.zone = zone.getRules();
        if (weekdays.get(0)) {
            weekdays.set(SUNDAY);
        }
        if (!eitherDay && months.stream().allMatch(month -> Month.of(month).maxLength() < days.nextSetBit(0))) {
            throw new IllegalArgumentException("is never due, because none of its months has a day " + days.nextSetBit(0));
        }
    }

    /**
     * Reads an expression such as {@code 0 3 * * mon-fri} or {@code @daily}.
     *
     * @throws IllegalArgumentException with what is wrong, for people
     */
    public static CronSchedule parse(String expression, ZoneId zone) {
        if (expression.length() > MAX_CHARS) {
            throw new IllegalArgumentException("can have at most " + MAX_CHARS + " characters");
        }
        String text = expression.strip().toLowerCase(Locale.ROOT).replace('?', '*');
        String[] fields = MACROS.getOrDefault(text, text).split("\\s+", -1);
        if (fields.length != 5) {
            throw new IllegalArgumentException("must have five fields (minute, hour, day of the month, month, day of the week) "
                    + "as in \"0 3 * * *\", or be @hourly, @daily, @weekly, @monthly or @yearly");
        }
        return new CronSchedule(fields, zone);
    }

    /** Whether it names one time of the day. */
    public boolean isAtMostDaily() {
        return minutes.cardinality() == 1 && hours.cardinality() == 1;
    }

    /** The first time that is due after the given one. Both are milliseconds since 1970. */
    public long nextMillis(long afterMillis) {
        boolean followsClock = hours.cardinality() == HOURS_PER_DAY;
        Instant after = Instant.ofEpochMilli(afterMillis);
        ZoneOffset offset = zone.getOffset(after);
        ZoneOffsetTransition change = zone.nextTransition(after);
        LocalDateTime from = LocalDateTime.ofInstant(after, offset).plusMinutes(1);
        while (true) {
            LocalDateTime match = firstMatch(from);
            if (change == null || match.isBefore(change.getDateTimeBefore())) {
                if (followsClock || zone.getValidOffsets(match).indexOf(offset) == 0) {
                    return match.toInstant(offset).toEpochMilli();
                }
                from = match.plusMinutes(1);
            } else if (!followsClock && match.isBefore(change.getDateTimeAfter())) {
                return change.getInstant().toEpochMilli();
            } else {
                from = change.getDateTimeAfter();
                offset = change.getOffsetAfter();
                change = zone.nextTransition(change.getInstant());
            }
        }
    }

    /** Ends, because the constructor has refused dates that do not exist, and every date falls on every weekday. */
    private LocalDateTime firstMatch(LocalDateTime from) {
        LocalDateTime time = from.truncatedTo(ChronoUnit.MINUTES);
        while (true) {
            if (!matches(time.toLocalDate())) {
                time = time.truncatedTo(ChronoUnit.DAYS).plusDays(1);
            } else if (!hours.get(time.getHour()) || minutes.nextSetBit(time.getMinute()) < 0) {
                time = time.truncatedTo(ChronoUnit.HOURS).plusHours(1);
            } else {
                return time.withMinute(minutes.nextSetBit(time.getMinute()));
            }
        }
    }

    private boolean matches(LocalDate date) {
        boolean day = days.get(date.getDayOfMonth());
        boolean weekday = weekdays.get(date.getDayOfWeek().getValue());
        return months.get(date.getMonthValue()) && (eitherDay ? day || weekday : day && weekday);
    }

    /** The names are those of the values from {@code min} on. */
    private record Field(String what, int min, int max, List<String> names) {

        BitSet parse(String text) {
            BitSet values = new BitSet();
            for (String item : text.split(",", -1)) {
                Matcher parts = ITEM.matcher(item);
                if (!parts.matches()) {
                    throw wrong(item, "write *, a value, a range such as 1-5 or a step such as */2");
                }
                int first = parts.group(1) == null ? min : value(parts.group(1), min);
                boolean single = parts.group(1) != null && parts.group(3) == null;
                int last = parts.group(2) != null ? value(parts.group(2), first) : single ? first : max;
                int step = parts.group(3) == null ? 1 : Integer.parseInt(parts.group(3));
                if (last < first) {
                    throw wrong(item, "a range goes upwards; write two, with a comma between them");
                }
                if (step < 1 || step > max + 1) {
                    throw wrong(item, "a step is 1 to " + (max + 1));
                }
                for (int value = first; value <= last; value += step) {
                    values.set(value);
                }
            }
            return values;
        }

        /** Sunday has two values. At the end of a range that begins after it, it is the later one. */
        private int value(String word, int rangeStart) {
            int named = rangeStart == min ? names.indexOf(word) : names.lastIndexOf(word);
            int value = word.matches("\\d{1,4}") ? Integer.parseInt(word) : min + named;
            if (value < min || value > max) {
                throw wrong(word, "it is " + min + " to " + max + (names.isEmpty() ? "" : " or a name such as " + names.get(1)));
            }
            return value;
        }

        private IllegalArgumentException wrong(String text, String rule) {
            return new IllegalArgumentException("has '" + text + "' as its " + what + "; " + rule);
        }
    }
}
