package io.lazuli.kernel.config;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers as people write them: {@code 1234.5}, {@code 1234,5}, {@code 1,234.5}, {@code 1.234,5} or {@code 1 234,5}. */
public final class Numbers {

    /** A regular expression that finds a number without its sign in a longer text. {@link #parse} may still refuse it. */
    public static final String EXPRESSION = "[.,]?\\d++(?:[.,'’_]\\d++|\\h\\d{3}(?!\\d))*+";
    /** Of a number, also with its unit, and of a date. */
    static final int MAX_CHARS = 64;

    private static final Pattern WITH_POINT = form(",", "\\.");
    private static final Pattern WITH_COMMA = form(".", ",");

    private Numbers() {}

    /** Groups have three digits. In India all but the last have two. */
    private static Pattern form(String groupMark, String decimalMark) {
        return Pattern.compile("\\h*(?<sign>[+-]?)(?=" + decimalMark + "?\\d)(?<whole>\\d*|[1-9]\\d{0,2}(?<mark>[" + groupMark
                + "'’_\\h])(?:\\d{3}\\k<mark>)*\\d{3}|[1-9]\\d?(?:,\\d\\d)+,\\d{3}(?!,))"
                + "(?:" + decimalMark + "(?<fraction>\\d+))?\\h*");
    }

    /**
     * Empty if the text is no number.
     *
     * @throws AmbiguousTextException for a text such as {@code 1.000} or {@code 1,500}
     */
    public static Optional<BigDecimal> parse(String text) {
        Optional<BigDecimal> withPoint = parse(text, '.');
        Optional<BigDecimal> withComma = parse(text, ',');
        if (withPoint.isPresent() && withComma.isPresent() && withPoint.get().compareTo(withComma.get()) != 0) {
            boolean hasPoint = text.contains(".");
            throw new AmbiguousTextException(text.strip(), format((hasPoint ? withComma : withPoint).get()),
                    format((hasPoint ? withPoint : withComma).get()));
        }
        return withPoint.or(() -> withComma);
    }

    /** For a text whose decimal mark, a point or a comma, is known. */
    public static Optional<BigDecimal> parse(String text, char decimalMark) {
        Matcher parts = (decimalMark == '.' ? WITH_POINT : WITH_COMMA).matcher(text);
        if (text.length() > MAX_CHARS || !parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new BigDecimal(parts.group("sign") + parts.group("whole").replaceAll("\\D", "")
                + (parts.group("fraction") == null ? "" : "." + parts.group("fraction"))));
    }

    /** Like {@link #parse(String)}, and also empty if the number has a fraction or is too large. */
    public static OptionalLong whole(String text) {
        return parse(text).filter(number -> number.stripTrailingZeros().scale() <= 0).map(Numbers::truncated)
                .orElse(OptionalLong.empty());
    }

    /** A text that has only one reading. */
    public static String format(BigDecimal number) {
        String text = number.stripTrailingZeros().toPlainString();
        return text.matches("-?[1-9]\\d{0,2}\\.\\d{3}") ? text + "0" : text;
    }

    static OptionalLong truncated(BigDecimal number) {
        return number.toBigInteger().bitLength() < Long.SIZE ? OptionalLong.of(number.longValue()) : OptionalLong.empty();
    }
}
