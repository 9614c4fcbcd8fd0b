package io.lazuli.cli.importing;

import java.time.YearMonth;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A way to write values that a type of PostgreSQL keeps without loss. */
enum CellForm {

    /** Beyond 15 digits it is an identifier, as it is with a leading zero or a plus. */
    INTEGER("bigint", "0|-?[1-9]\\d{0,14}"),
    POINT("numeric", number("\\.", ",")),
    COMMA("numeric", number(",", "\\.")),
    BOOLEAN("boolean", "(?i)true|false"),
    DATE("date", Parts.ISO),
    YEAR_FIRST("date", Parts.YEAR + "/" + Parts.MONTH + "/" + Parts.DAY),
    DAY_FIRST("date", Parts.DAY + "([./-])" + Parts.MONTH + "\\2" + Parts.YEAR),
    MONTH_FIRST("date", Parts.MONTH + "([./-])" + Parts.DAY + "\\2" + Parts.YEAR),
    TIMESTAMP("timestamp", Parts.ISO + "(" + Parts.TIME + ")?"),
    /** The type forgets any other offset. */
    INSTANT("timestamptz", Parts.ISO + Parts.TIME + "(Z|\\+00(:?00)?)");

    private static final class Parts {
        static final String YEAR = "(?<year>[1-9]\\d{3})";
        static final String MONTH = "(?<month>0?[1-9]|1[0-2])";
        static final String DAY = "(?<day>0?[1-9]|[12]\\d|3[01])";
        static final String ISO = YEAR + "-(?=\\d\\d-\\d\\d)" + MONTH + "-" + DAY;
        static final String TIME = "[T ]([01]\\d|2[0-3]):[0-5]\\d(:[0-5]\\d(\\.\\d{1,6})?)?";
    }

    final String type;
    private final Pattern pattern;

    CellForm(String type, String pattern) {
        this.type = type;
        this.pattern = Pattern.compile(pattern);
    }

    /** Four groups without a fraction would be an IP address. A spreadsheet writes 1.2E+15 for digits that it has lost. */
    private static String number(String mark, String group) {
        String fraction = mark + "\\d{1,100}";
        return "(?!-0$)-?((0|[1-9]\\d{0,14})(" + fraction + ")?|[1-9]\\d{0,2}(" + group + "\\d{3}){1,2}"
                + "|[1-9]\\d{0,2}([" + group + " '\u00A0\u202F]\\d{3}){1,4}" + fraction
                + "|\\d(" + fraction + ")?[eE]-\\d{1,3}|\\d" + fraction + "[eE]\\+?0?\\d)";
    }

    /** @param value without spaces around it */
    boolean fits(String value) {
        Matcher parts = pattern.matcher(value);
        return parts.matches() && (compareTo(DATE) < 0 || YearMonth.of(part(parts, "year"), part(parts, "month"))
                .isValidDay(part(parts, "day")));
    }

    /** A value that fits, as the server reads it whatever its settings are. */
    String forServer(String value) {
        return switch (this) {
            case POINT -> withoutGroups(value, ',');
            case COMMA -> withoutGroups(value, '.').replace(',', '.');
            case YEAR_FIRST, DAY_FIRST, MONTH_FIRST -> pattern.matcher(value).replaceFirst("${year}-${month}-${day}");
            case INTEGER, BOOLEAN, DATE, TIMESTAMP, INSTANT -> value;
        };
    }

    private static String withoutGroups(String value, char group) {
        StringBuilder digits = new StringBuilder();
        value.chars().filter(c -> c != group && c != '\'' && !Character.isSpaceChar(c)).forEach(digits::appendCodePoint);
        return digits.toString();
    }

    private static int part(Matcher parts, String name) {
        return Integer.parseInt(parts.group(name));
    }
}
