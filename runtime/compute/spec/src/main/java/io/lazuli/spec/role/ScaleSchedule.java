package io.lazuli.spec.role;

import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The minimum instance counts of a role by the local time of the week, such as {@code Mon-Fri 08:00-18:00 = 5; Sat,Sun = 2}. An
 * entry has days, hours or both. Hours that pass midnight belong to the day on which they begin.
 */
public record ScaleSchedule(List<Entry> entries) {
    public static final int MAX_ENTRIES = 32;

    private static final int MAX_ENTRY_CHARS = 128;
    private static final int MINUTES_PER_DAY = 24 * 60;
    private static final int MIN_DAY_CHARS = 2;
    private static final String TIME = "(\\d\\d?)(?:[:.](\\d\\d))? ?([ap]m)?";
    private static final Pattern ENTRY = Pattern.compile("([a-z][a-z ,-]*?)? ?(?:" + TIME + "-" + TIME + ")? ?= ?(\\d{1,6})");

    /**
     * @param text as it was written
     * @param fromMinute of the day, inclusive
     * @param toMinute exclusive; on the next day if it is not after {@code fromMinute}
     */
    public record Entry(String text, Set<DayOfWeek> days, int fromMinute, int toMinute, int instances) {
        boolean covers(LocalDateTime time) {
            int minute = time.getHour() * 60 + time.getMinute();
            boolean begunToday = days.contains(time.getDayOfWeek()) && minute >= fromMinute;
            return fromMinute < toMinute ? begunToday && minute < toMinute
                    : begunToday || (days.contains(time.getDayOfWeek().minus(1)) && minute < toMinute);
        }
    }

    /**
     * @param text at most {@value #MAX_ENTRIES} entries, separated by semicolons or lines
     * @throws IllegalArgumentException with the entry and what is wrong with it
     */
    public static ScaleSchedule parse(String text) {
        List<Entry> entries = new ArrayList<>();
        for (String part : text.split("[;\\v]", -1)) {
            String entry = part.replaceAll("\\h+", " ").strip();
            if (entry.length() > MAX_ENTRY_CHARS || (!entry.isEmpty() && entries.size() == MAX_ENTRIES)) {
                throw new IllegalArgumentException(
                        "can have at most " + MAX_ENTRIES + " entries of " + MAX_ENTRY_CHARS + " characters each");
            }
            if (!entry.isEmpty()) {
                entries.add(entry(entry));
            }
        }
        return new ScaleSchedule(List.copyOf(entries));
    }

    /** Of the entries that cover this time, the one with the greatest count. */
    public Optional<Entry> at(LocalDateTime time) {
        return entries.stream().filter(entry -> entry.covers(time)).max(Comparator.comparingInt(Entry::instances));
    }

    private static Entry entry(String text) {
        Matcher parts = ENTRY.matcher(text.toLowerCase(Locale.ROOT).replaceAll(" ?\\p{Pd} ?| to ", "-"));
        if (!parts.matches() || (parts.group(1) == null && parts.group(2) == null)) {
            throw wrong(text, "write days, hours and a count, as in Mon-Fri 08:00-18:00 = 5");
        }
        boolean allDay = parts.group(2) == null;
        if (!allDay && (parts.group(4) == null) != (parts.group(7) == null)) {
            throw wrong(text, "write am or pm at both times, or at neither");
        }
        int from = allDay ? 0 : minute(text, parts, 2);
        int to = allDay ? MINUTES_PER_DAY : minute(text, parts, 5);
        if (from == to || from == MINUTES_PER_DAY) {
            throw wrong(text, "a whole day is 00:00-24:00");
        }
        return new Entry(text, days(text, parts.group(1)), from, to, Integer.parseInt(parts.group(8)));
    }

    private static int minute(String entry, Matcher parts, int group) {
        int hour = Integer.parseInt(parts.group(group));
        int minute = parts.group(group + 1) == null ? 0 : Integer.parseInt(parts.group(group + 1));
        String half = parts.group(group + 2);
        if (minute > 59 || (half == null ? hour * 60 + minute > MINUTES_PER_DAY : hour < 1 || hour > 12)) {
            throw wrong(entry, "a time is 00:00 to 24:00, or 1 to 12 with am or pm");
        }
        return (half == null ? hour : hour % 12 + (half.equals("pm") ? 12 : 0)) * 60 + minute;
    }

    private static Set<DayOfWeek> days(String entry, String text) {
        if (text == null || text.strip().equals("daily")) {
            return Set.of(DayOfWeek.values());
        }
        Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
        for (String item : text.replaceAll("[ ,]+$", "").split("[ ,]+", -1)) {
            String[] ends = item.split("-", 2);
            DayOfWeek last = day(entry, ends[ends.length - 1]);
            for (DayOfWeek day = day(entry, ends[0]); day != last; day = day.plus(1)) {
                days.add(day);
            }
            days.add(last);
        }
        return Set.copyOf(days);
    }

    private static DayOfWeek day(String entry, String name) {
        return EnumSet.allOf(DayOfWeek.class).stream()
                .filter(day -> name.length() >= MIN_DAY_CHARS && day.name().startsWith(name.toUpperCase(Locale.ROOT))).findFirst()
                .orElseThrow(() -> wrong(entry, "'" + name + "' is no day; write Mon, Tue, Wed, Thu, Fri, Sat or Sun"));
    }

    private static IllegalArgumentException wrong(String entry, String advice) {
        return new IllegalArgumentException("has '" + entry + "': " + advice);
    }
}
