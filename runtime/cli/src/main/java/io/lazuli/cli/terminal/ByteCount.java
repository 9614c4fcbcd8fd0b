package io.lazuli.cli.terminal;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers of bytes as people read them. */
public final class ByteCount {

    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};
    private static final String PREFIXES = "kmgtp";
    private static final Pattern SIZE = Pattern.compile("(\\d+(?:\\.\\d+)?) *(?:b?|([" + PREFIXES + "])(i?)b?)");

    private ByteCount() {}

    /** Of a text such as {@code 500GB} or {@code 1.5 TiB}. Empty unless it is a size of at least one byte. */
    public static OptionalLong parse(String text) {
        Matcher size = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return OptionalLong.empty();
        }
        BigDecimal unit = size.group(2) == null ? BigDecimal.ONE
                : BigDecimal.valueOf(size.group(3).isEmpty() ? 1_000 : 1_024).pow(PREFIXES.indexOf(size.group(2)) + 1);
        BigInteger count = new BigDecimal(size.group(1)).multiply(unit).toBigInteger();
        return count.signum() > 0 && count.bitLength() < Long.SIZE ? OptionalLong.of(count.longValue()) : OptionalLong.empty();
    }

    public static String of(double bytes) {
        int unit = 0;
        double value = bytes;
        while (value >= 1024 && unit < UNITS.length - 1) {
            value /= 1024;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", value, UNITS[unit]);
    }
}
