package io.lazuli.kernel.config;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Days as people write them: {@code 2026-12-25}, {@code 25.12.2026}, {@code 12/25/2026}, {@code 25/12/2026},
 * {@code 25 Dec 2026} or {@code December 25, 2026}. A year has four digits. With points the day stands before the month.
 */
public final class Dates {

    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})([-/.])(\\d\\d?)\\2(\\d\\d?)");
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d\\d?)([-/.]) ?(\\d\\d?)\\2 ?(\\d{4})");
    private static final Pattern DAY_AND_NAME = Pattern.compile("(\\d\\d?)\\.?[ -]([A-Z]{3,9})\\.?[ -](\\d{4})");
    private static final Pattern NAME_AND_DAY = Pattern.compile("([A-Z]{3,9})\\.? (\\d\\d?),? (\\d{4})");

    private Dates() {}

    /**
     * Empty if the text is no day.
     *
     * @throws AmbiguousTextException for a text such as {@code 01/02/2026}
     */
    public static Optional<LocalDate> day(String text) {
        String given = text.replaceAll("\\h+", " ").strip().toUpperCase(Locale.ROOT);
        Matcher parts = YEAR_FIRST.matcher(given);
        if (parts.matches()) {
            return of(parts.group(1), parts.group(3), parts.group(4));
        }
        if (parts.usePattern(DAY_AND_NAME).matches()) {
            return of(parts.group(3), parts.group(2), parts.group(1));
        }
        if (parts.usePattern(NAME_AND_DAY).matches()) {
            return of(parts.group(3), parts.group(1), parts.group(2));
        }
        if (!parts.usePattern(YEAR_LAST).matches()) {
            return Optional.empty();
        }
        Optional<LocalDate> dayFirst = of(parts.group(4), parts.group(3), parts.group(1));
        Optional<LocalDate> monthFirst =
                parts.group(2).equals(".") ? Optional.empty() : of(parts.group(4), parts.group(1), parts.group(3));
        if (dayFirst.isPresent() && monthFirst.isPresent() && !dayFirst.equals(monthFirst)) {
            throw new AmbiguousTextException(given, dayFirst.get().toString(), monthFirst.get().toString());
        }
        return dayFirst.or(() -> monthFirst);
    }

    /** Of {@code 2026-12}, {@code 12/2026} or {@code Dec 2026}. Empty if the text is no month. */
    public static Optional<YearMonth> month(String text) {
        String[] parts = text.strip().toUpperCase(Locale.ROOT).split("[-/.\\h]+", -1);
        int year = parts[0].matches("\\d{4}") ? 0 : 1;
        return parts.length == 2 && parts[year].matches("\\d{4}")
                ? of(parts[year], parts[1 - year], "1").map(YearMonth::from) : Optional.empty();
    }

    /** The month is a number, or the first three or more letters of its English name. */
    private static Optional<LocalDate> of(String year, String month, String day) {
        int number = month.matches("\\d\\d?") ? Integer.parseInt(month) : Arrays.stream(Month.values())
                .filter(known -> month.length() >= 3 && known.name().startsWith(month)).mapToInt(Month::getValue).sum();
        try {
            return Optional.of(LocalDate.of(Integer.parseInt(year), number, Integer.parseInt(day)));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
