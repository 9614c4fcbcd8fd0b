package io.lazuli.samples.teamsite.base;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Numbers and dates as pages show them. Templates call it as {@code @formats}. */
@Component
public final class Formats {

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMM uuuu", Locale.US);
    private static final List<String> UNITS = List.of("KB", "MB", "GB", "TB");

    public static String count(long number) {
        return String.format(Locale.US, "%,d", number);
    }

    /** Such as "1 row" or "2 rows". */
    public static String count(long number, String noun) {
        return count(number) + " " + noun + (number == 1 ? "" : "s");
    }

    /** Has no separators for thousands, since a number may be a year. */
    public static String number(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    public static String money(BigDecimal amount, Currency currency) {
        NumberFormat format = NumberFormat.getCurrencyInstance(Locale.US);
        format.setCurrency(currency);
        format.setMinimumFractionDigits(currency.getDefaultFractionDigits());
        format.setMaximumFractionDigits(currency.getDefaultFractionDigits());
        return format.format(amount);
    }

    public static String day(LocalDate day) {
        return DAY.format(day);
    }

    /** A kilobyte has 1,024 bytes. */
    public static String bytes(long bytes) {
        int unit = Math.min((63 - Long.numberOfLeadingZeros(Math.max(bytes, 1))) / 10, UNITS.size());
        double scaled = bytes / Math.pow(1_024, unit);
        return unit == 0 ? count(bytes, "byte")
                : String.format(Locale.US, scaled < 10 ? "%.1f %s" : "%.0f %s", scaled, UNITS.get(unit - 1)).replace(".0 ", " ");
    }

    /** The letters of an avatar. */
    public static String initials(String name) {
        return Stream.of(name.split(" ")).filter(word -> !word.isEmpty() && Character.isLetterOrDigit(word.codePointAt(0)))
                .limit(2).map(word -> Character.toString(word.codePointAt(0))).collect(Collectors.joining());
    }
}
