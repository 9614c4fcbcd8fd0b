package io.lazuli.cli.importing;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the first cell of a column that a type from {@code --type} changes. The server tells of none. */
final class CsvLosses {

    private static final int REAL_DIGITS = 6;
    private static final int DOUBLE_DIGITS = 15;
    private static final int MONEY_DECIMALS = 2;
    private static final int MAX_SECOND_DECIMALS = 6;
    private static final int MAX_NUMBER_LENGTH = 1_000;
    private static final Pattern NUMBER = Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d{1,3})?");
    /** Its first word, and the one or two numbers in its brackets. */
    private static final Pattern TYPE =
            Pattern.compile("\\s*(\\w+)[^(]*(?:\\(\\s*(\\d{1,4})\\s*(?:,\\s*(\\d{1,4})\\s*)?\\))?[^\\[]*");
    private static final Pattern TIME = Pattern.compile("(\\d\\d?:\\d\\d(?::\\d\\d)?)(?:\\.(\\d*?)0*+(?!\\d))?\\s*(.*)");
    private static final Pattern OFFSET = Pattern.compile("[+-](?!00(:?00)?$)\\d");

    private final String base;
    private final boolean hasZone;
    /** -1 where the type has none. */
    private final int precision;
    private final int scale;
    private Optional<String> first = Optional.empty();

    CsvLosses(String type) {
        String lower = type.toLowerCase(Locale.ROOT);
        Matcher parts = TYPE.matcher(lower);
        base = parts.matches() ? parts.group(1) : "";
        hasZone = base.endsWith("tz") || lower.contains("with time zone");
        precision = base.isEmpty() || parts.group(2) == null ? -1 : Integer.parseInt(parts.group(2));
        scale = base.isEmpty() || parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3));
    }

    /** @param value as the server gets it */
    void see(String value, long line) {
        if (first.isEmpty() && value != null) {
            first = loss(value.strip()).map(what -> what + ", first in line " + line);
        }
    }

    /** Such as "rounds numbers, first in line 3". */
    Optional<String> first() {
        return first;
    }

    private Optional<String> loss(String value) {
        return switch (base) {
            case "numeric", "decimal", "dec" -> ofNumber(value, number -> precision >= 0 && number.scale() > scale);
            case "money" -> ofNumber(value.replaceAll("[$,]", ""), number -> number.scale() > MONEY_DECIMALS);
            case "real", "float4" -> ofNumber(value, number -> number.precision() > REAL_DIGITS
                    && !spells(Float.toString(number.floatValue()), number));
            case "double", "float8", "float" -> ofNumber(value, number -> number.precision() > DOUBLE_DIGITS
                    && !spells(Double.toString(number.doubleValue()), number));
            case "smallint", "integer", "int", "bigint", "int2", "int4", "int8" -> ofNumber(value, number -> false);
            case "date", "time", "timetz", "timestamp", "timestamptz" -> ofTime(value);
            default -> Optional.empty();
        };
    }

    private static boolean spells(String binary, BigDecimal number) {
        return NUMBER.matcher(binary).matches() && new BigDecimal(binary).compareTo(number) == 0;
    }

    private static Optional<String> ofNumber(String value, Predicate<BigDecimal> isRounded) {
        if (value.length() > MAX_NUMBER_LENGTH || !NUMBER.matcher(value).matches()) {
            return Optional.empty();
        }
        return value.matches("0\\d.*") ? Optional.of("drops leading zeros")
                : Optional.of("rounds numbers").filter(any -> isRounded.test(new BigDecimal(value).stripTrailingZeros()));
    }

    private Optional<String> ofTime(String value) {
        Matcher time = TIME.matcher(value);
        if (!time.find()) {
            return Optional.empty();
        }
        if (base.equals("date")) {
            return Optional.of("drops the time of the day").filter(any -> !time.group(1).matches("[0:]+"));
        }
        if (!hasZone && OFFSET.matcher(time.group(3)).find()) {
            return Optional.of("ignores the offset from UTC");
        }
        return Optional.of("rounds seconds").filter(
                any -> Objects.toString(time.group(2), "").length() > (precision < 0 ? MAX_SECOND_DECIMALS : precision));
    }
}
