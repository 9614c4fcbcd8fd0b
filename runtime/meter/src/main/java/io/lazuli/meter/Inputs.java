package io.lazuli.meter;

import io.lazuli.service.usage.Owner;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads values that users type. Each method throws a {@link MeterException} that shows the expected form. */
public final class Inputs {
    private static final Pattern DECIMAL = Pattern.compile("\\d{1,18}(\\.\\d{1,18})?");

    private Inputs() {}

    public static BigDecimal decimal(String text) {
        if (!DECIMAL.matcher(text).matches()) {
            throw MeterException.invalid("'" + text + "' is not a number such as 1500 or 0.25");
        }
        return new BigDecimal(text);
    }

    public static YearMonth month(String text) {
        return time(text, YearMonth::parse, "a month such as 2026-12");
    }

    public static LocalDate day(String text) {
        return time(text, LocalDate::parse, "a date such as 2026-12-31");
    }

    /** Years have four digits, so the text forms sort by time. */
    private static <T> T time(String text, Function<String, T> parser, String expected) {
        MeterException refusal = MeterException.invalid("'" + text + "' is not " + expected);
        if (!text.matches("2\\d{3}-.*")) {
            throw refusal;
        }
        try {
            return parser.apply(text);
        } catch (DateTimeException e) {
            throw refusal;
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
