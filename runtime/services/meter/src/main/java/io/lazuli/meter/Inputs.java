package io.lazuli.meter;

import io.lazuli.kernel.config.AmbiguousTextException;
import io.lazuli.kernel.config.Dates;
import io.lazuli.kernel.config.Numbers;
import io.lazuli.service.usage.Owner;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads values that users type. Each method throws a {@link MeterException} that shows the expected form. */
public final class Inputs {
    private static final Pattern DECIMAL = Pattern.compile("\\d{1,18}(\\.\\d{1,18})?");
    private static final String NUMBER = "a number such as 1500 or 0.25";

    private Inputs() {}

    /** In the one form that stored price sheets have. */
    public static BigDecimal plainDecimal(String text) {
        if (!DECIMAL.matcher(text).matches()) {
            throw MeterException.invalid("'" + text + "' is not " + NUMBER);
        }
        return new BigDecimal(text);
    }

    public static BigDecimal decimal(String text) {
        return read(text, Numbers::parse, number -> DECIMAL.matcher(number.toPlainString()).matches(), NUMBER);
    }

    public static YearMonth month(String text) {
        return read(text, Dates::month, month -> isOfOurTime(month.getYear()), "a month such as 2026-12");
    }

    public static LocalDate day(String text) {
        return read(text, Dates::day, day -> isOfOurTime(day.getYear()), "a date such as 2026-12-31");
    }

    /** Years have four digits, so the text forms sort by time. */
    private static boolean isOfOurTime(int year) {
        return year / 1_000 == 2;
    }

    private static <T> T read(String text, Function<String, Optional<T>> parser, Predicate<T> allowed, String expected) {
        try {
            return parser.apply(text).filter(allowed)
                    .orElseThrow(() -> MeterException.invalid("'" + text + "' is not " + expected));
        } catch (AmbiguousTextException e) {
            throw MeterException.invalid(e.getMessage());
        }
    }

    public static Owner owner(String text) {
        try {
            return Owner.parse(text);
        } catch (IllegalArgumentException e) {
            throw MeterException.invalid(e.getMessage());
        }
    }
}
